import { createServer } from 'node:net';
import { hosts } from '../../backends/backends.ts';

const IN_LINUX = 'run the kit in a Linux container or virtual machine that has Node.js and a JDK 17';

/**
 * Makes sure that a container can run the Node.js of this machine.
 * @throws Error with the cure when it cannot
 */
export function expectLinux(image: string, platform = process.platform): void {
  if (platform === 'linux') return;
  const copy = `docker cp $(docker create ${image}):/opt/starrocks/fe .`;
  throw new Error(`a frontend is run from an image only on Linux: take its folder out with "${copy}", and ${IN_LINUX}`);
}

/**
 * Makes sure that the backends can have their addresses. The loopback of macOS has only 127.0.0.1.
 * @throws Error with the cure when they cannot
 */
export async function expectLoopback(hasAddress = isOwnAddress): Promise<void> {
  const aliases = `for n in $(seq 2 ${hosts.length + 1}); do sudo ifconfig lo0 alias 127.0.0.$n up; done`;
  for (const host of [...hosts.slice(0, 1), ...hosts.slice(-1)]) {
    if (!(await hasAddress(host)))
      throw new Error(
        `the loopback lacks ${host}, on which a backend must listen: on macOS run "${aliases}", or ${IN_LINUX}`,
      );
  }
}

function isOwnAddress(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().on('error', ({ code }: NodeJS.ErrnoException) => resolve(code !== 'EADDRNOTAVAIL'));
    server.listen(0, host, () => server.close(() => resolve(true)));
  });
}
