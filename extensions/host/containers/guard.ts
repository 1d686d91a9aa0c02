import { spawn } from 'node:child_process';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Watches over what must not outlive this process. */
export interface Guard {
  /** Nothing is left to be removed. */
  dismiss(): void;
}

/**
 * Removes the containers and networks with a label as soon as this process is gone, however it ended: a process of its own
 * notices that its input was closed, which the kernel does also after a kill -9.
 */
export function guardLabelled(label: string): Guard {
  // From the sources the process needs the same loader as this one.
  const extension = extname(fileURLToPath(import.meta.url));
  const loader = extension === '.ts' ? ['--import', 'tsx'] : [];
  const program = fileURLToPath(new URL(`./guardProcess${extension}`, import.meta.url));
  // Detached, since an interrupt from the keyboard goes to all processes of the terminal's group.
  const child = spawn(process.execPath, [...loader, program, label], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  child.on('error', () => undefined);
  child.unref();
  return { dismiss: () => void child.kill() };
}
