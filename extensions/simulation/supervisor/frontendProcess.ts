import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import type { Login } from '../backends/streamLoads.ts';
import { asmJars, buildAgent, LINE_DESCRIPTOR, SYSTEM_LIBRARIES } from './agent.ts';
import { configure, frontendIn, furnish, plainJava, START_SCRIPT } from './home.ts';
import { javaHome } from './java.ts';
import type { Boot } from './orders.ts';
import type { Ports } from './ports.ts';

const PROBE_MS = 30_000;

/** Kills the program as soon as its input is closed, which the kernel does also when the supervisor is killed. */
const TETHER = `exec 4<&0; (exec ${LINE_DESCRIPTOR}<&-; read -r _ <&4; kill -9 $$ 2>/dev/null) & exec bash "$@" 4<&-`;

/** The process of a frontend, in a home that outlasts it. */
export class FrontendProcess {
  /** How it has ended by itself since it was started last. */
  howEnded: string | undefined;
  readonly #home: string;
  readonly #ports: Ports;
  readonly #log: number;
  readonly #onEnd: (how: string) => void;
  #child: ChildProcess | undefined;
  #isFurnished = false;

  /**
   * @param log an open file that gets all that it prints
   * @param onEnd called when it ends by itself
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
    const folder = folderOf(boot);
    const java = plainJava(this.#home, javaHome(process.env));
    // Its connectors would otherwise ask a cloud for credentials.
    const env = { ...process.env, JAVA_HOME: java, AWS_EC2_METADATA_DISABLED: 'true' };
    if (!this.#isFurnished) furnish(this.#home, folder);
    this.#isFurnished = true;
    configure(this.#home, folder, boot, this.#ports);
    rmSync(join(this.#home, 'bin', 'fe.pid'), { force: true });
    this.howEnded = undefined;
    if (boot.isFresh === true) this.#forget();
    const script = [join(this.#home, START_SCRIPT), '--logconsole', ...this.#restoring(boot)];
    const line = boot.agentSocket === undefined ? undefined : await connected(boot.agentSocket);
    const child = spawn('sh', ['-c', TETHER, 'sh', ...script], {
      cwd: this.#home,
      env,
      stdio: ['pipe', this.#log, this.#log, line ?? 'ignore'],
    });
    line?.destroy();
    this.#child = child.on('exit', (code, signal) => {
      if (this.#child !== child) return;
      this.#child = undefined;
      this.howEnded = signal ?? `exit code ${code}`;
      if (boot.mayEnd !== true) this.#onEnd(this.howEnded);
    });
    await once(child, 'spawn');
  }

  /**
   * Puts the agent that steps it into its home, and gives the path.
   * @throws Error when its Java cannot compile that
   */
  buildAgent(boot: Boot, cache: string): string {
    return buildAgent(
      javaHome(process.env),
      this.#home,
      cache,
      asmJars([join(folderOf(boot), 'lib'), SYSTEM_LIBRARIES]),
    );
  }

  /** Ends it as `kill -9` does, and waits until it is gone. */
  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  }

  /** What it says of its restore; null when it does not answer. */
  async restoreState({ user, password }: Login): Promise<'restoring' | 'finished' | null> {
    const url = `http://127.0.0.1:${this.#ports.http}/api/v2/get_cluster_snapshot_restore_state`;
    const headers = { authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}` };
    const text = await fetch(url, { headers, signal: AbortSignal.timeout(PROBE_MS) })
      .then((reply) => reply.text())
      .catch(() => '');
    return (['restoring', 'finished'] as const).find((state) => text.includes(`"${state}"`)) ?? null;
  }

  #forget(): void {
    rmSync(join(this.#home, 'meta'), { recursive: true, force: true });
    mkdirSync(join(this.#home, 'meta'));
  }

  /** @returns the options that make it read the file */
  #restoring({ restoreFile }: Boot): readonly string[] {
    if (restoreFile === undefined) return [];
    const path = join(this.#home, 'conf', 'cluster_snapshot.yaml');
    // It is a link to the user's file at first.
    rmSync(path, { force: true });
    writeFileSync(path, restoreFile);
    return ['--cluster_snapshot'];
  }
}

function folderOf({ folder, otherFolders = [] }: Boot): string {
  return frontendIn([folder, ...otherFolders].find(existsSync) ?? folder);
}

async function connected(path: string): Promise<Socket> {
  const socket = connect(path);
  await once(socket, 'connect');
  return socket;
}
