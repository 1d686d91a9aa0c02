import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Disk } from '../../../host/disks/disk.ts';
import { configureHome, diskIn, makeHome, mountFaultyDisks, mountPlainDisks, removeHome } from './home.ts';
import { NodeLogs } from './logs.ts';
import type { Network } from './network.ts';
import type { Ending, Given, NodeSpec, ScriptRun, SupervisorFiles } from './orders.ts';

/** The last lines of a process arrive after the news of its end. */
const LAST_LINES_MS = 100;
/** A backend without optimisation needs minutes to print the stack of its crash, which would look like a hang. */
const STACK_MS = 15_000;

/** The processes of the nodes. */
export class Processes {
  readonly logs: NodeLogs;
  readonly #supervisorFiles: SupervisorFiles;
  readonly #network: Network;
  readonly #onDeath: (host: string, death: Ending) => void;
  readonly #nodes = new Map<string, NodeSpec>();
  readonly #faultyDisks = new Map<string, readonly Disk[]>();
  readonly #running = new Map<string, ChildProcess>();

  /** @param onDeath called for a node that ends although nobody has killed it */
  constructor(supervisorFiles: SupervisorFiles, network: Network, onDeath: (host: string, death: Ending) => void) {
    this.logs = new NodeLogs(supervisorFiles.logFiles);
    this.#supervisorFiles = supervisorFiles;
    this.#network = network;
    this.#onDeath = onDeath;
  }

  /** Starts a node by the script of its release, with the data that it had. */
  async start(node: NodeSpec): Promise<void> {
    const { host, kind, name, flags } = node;
    const home = this.#homeOf(node);
    if (!this.#nodes.has(host)) await this.#install(home, node);
    this.#nodes.set(host, node);
    await this.#network.add(host);
    configureHome(home, node);
    const script = ['bash', join(home, 'bin', `start_${kind}.sh`), '--logconsole', ...flags];
    const [program = '', ...words] = [...this.#network.on(host), ...script];
    // It leads a group of its own, so that a signal reaches all that the script has begun.
    const child = spawn(program, words, { cwd: home, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    let crash: string | undefined;
    this.logs.follow(node, [child.stdout, child.stderr], (signal) => {
      crash = signal;
      setTimeout(() => child.kill('SIGKILL'), STACK_MS);
    });
    this.#running.set(host, child);
    child.on('exit', (code, signal) => {
      if (this.#running.get(host) !== child) return;
      this.#running.delete(host);
      const ended = `${name} (${host}) ${endText(code, crash ?? signal)}`;
      const isCrash = (crash ?? signal) !== 'SIGKILL';
      setTimeout(() => this.#onDeath(host, { why: `${ended}. ${this.logs.lastWords(host)}`, isCrash }), LAST_LINES_MS);
    });
  }

  /** Kills a node if it runs, and waits until it is gone. */
  async kill(host: string): Promise<void> {
    const child = this.#running.get(host);
    if (child === undefined) return;
    this.signal(host, 'SIGKILL');
    this.#running.delete(host);
    await once(child, 'exit');
  }

  /** Sends a signal to all processes of a node. */
  signal(host: string, signal: NodeJS.Signals): void {
    const pid = this.#running.get(host)?.pid;
    if (pid !== undefined) process.kill(-pid, signal);
  }

  /** Kills a node, and deletes its data. */
  async remove(host: string): Promise<void> {
    const node = this.#nodes.get(host);
    await this.kill(host);
    this.#nodes.delete(host);
    const faulty = this.#faultyDisks.get(host) ?? [];
    this.#faultyDisks.delete(host);
    if (node !== undefined) await removeHome(this.#homeOf(node), node, faulty);
  }

  /** Hands the nodes over to a script. */
  async runScript({ text, variables, limitMs }: Given<'runScript'>): Promise<ScriptRun> {
    const { mountPoint } = this.#supervisorFiles;
    const at = (name: string): string => join(mountPoint, name);
    this.#running.clear();
    const remoteShell = `#!/bin/sh\ncd ${at('nodes')}/$1 && exec ${this.#network.on('$1').join(' ')} sh -c "$2"\n`;
    writeFileSync(at('rsh'), remoteShell, { mode: 0o755 });
    writeFileSync(at('script'), text);
    const env = { ...process.env, RSH: at('rsh'), STARROCKS: '.', ...variables };
    const child = spawn('bash', ['-c', 'exec bash script >output 2>&1'], {
      cwd: mountPoint,
      env,
      timeout: limitMs,
      stdio: 'ignore',
    });
    await once(child, 'exit');
    return { exitCode: child.exitCode, output: readFileSync(at('output'), 'utf8') };
  }

  /** The folders of a node's disks. */
  disks(host: string): readonly string[] {
    const node = this.#nodes.get(host);
    return node?.disks.map((_, nth) => diskIn(this.#homeOf(node), nth)) ?? [];
  }

  /** The disks of a node that can lose power and run full; without a host, those of all nodes. */
  faultyDisks(host?: string): readonly Disk[] {
    return [...this.#faultyDisks].flatMap(([each, disks]) => (each === (host ?? each) ? disks : []));
  }

  async #install(home: string, node: NodeSpec): Promise<void> {
    const { folder, hasDiskFaults } = this.#supervisorFiles;
    makeHome(home, join(folder, node.kind), node);
    if (hasDiskFaults === true) this.#faultyDisks.set(node.host, mountFaultyDisks(home, node));
    else await mountPlainDisks(home, node);
  }

  #homeOf({ host, kind }: NodeSpec): string {
    return join(this.#supervisorFiles.mountPoint, 'nodes', host, kind);
  }
}

function endText(code: number | null, signal: string | null): string {
  if (signal === 'SIGKILL') return 'was killed, perhaps because the machine has run out of memory';
  return signal === null ? `has ended with exit code ${code}` : `has ended with ${signal}`;
}
