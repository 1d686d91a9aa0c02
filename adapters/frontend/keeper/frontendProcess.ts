import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { totalmem } from 'node:os';
import { join } from 'node:path';
import { configure, frontendIn, furnish, START_SCRIPT } from './home.ts';
import { javaHome } from './java.ts';
import type { Boot } from './orders.ts';
import type { Ports } from './ports.ts';

/** The frontend, the backends and the kit together take about this much. */
const NEEDED_BYTES = 2 * 2 ** 30;

/** Kills the program as soon as its input is closed, which the kernel does also when the keeper is killed. */
const TETHER = 'exec 3<&0; (read -r _ <&3; kill -9 $$) & exec bash "$@" 3<&-';

/** The process of a frontend, in a home that outlasts it. */
export class FrontendProcess {
  readonly #home: string;
  readonly #ports: Ports;
  readonly #log: number;
  readonly #onEnd: (how: string) => void;
  #child: ChildProcess | undefined;
  #isFurnished = false;

  /**
   * @param log an open file that gets all that it prints
   * @param onEnd told when it ends by itself
   */
  constructor(home: string, ports: Ports, log: number, onEnd: (how: string) => void) {
    this.#home = home;
    this.#ports = ports;
    this.#log = log;
    this.#onEnd = onEnd;
  }

  /**
   * Starts it, from its journal if it has run before. Does not wait until it answers.
   * @throws Error with the cause when it cannot be started
   */
  async start(boot: Boot): Promise<void> {
    await this.kill();
    const folder = frontendIn(boot.folder);
    // Its connectors would otherwise ask a cloud for credentials.
    const env = { ...process.env, JAVA_HOME: javaHome(process.env), AWS_EC2_METADATA_DISABLED: 'true' };
    expectMemory(Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY));
    if (!this.#isFurnished) furnish(this.#home, folder);
    this.#isFurnished = true;
    configure(this.#home, folder, boot, this.#ports);
    rmSync(join(this.#home, 'bin', 'fe.pid'), { force: true });
    const script = [join(this.#home, START_SCRIPT), '--logconsole'];
    const child = spawn('sh', ['-c', TETHER, 'sh', ...script], {
      cwd: this.#home,
      env,
      stdio: ['pipe', this.#log, this.#log],
    });
    this.#child = child.on('exit', (code, signal) => {
      if (this.#child !== child) return;
      this.#child = undefined;
      this.#onEnd(signal ?? `exit code ${code}`);
    });
    await once(child, 'spawn');
  }

  /** Ends it as `kill -9` does, and waits until it is gone. */
  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }
}

/**
 * Makes sure that a frontend has room.
 * @throws Error when it has not
 */
export function expectMemory(bytes: number): void {
  if (bytes >= NEEDED_BYTES) return;
  const gib = (count: number): string => `${(count / 2 ** 30).toFixed(1)} GiB`;
  throw new Error(`a frontend needs ${gib(NEEDED_BYTES)} of memory, and this machine or container has ${gib(bytes)}`);
}
