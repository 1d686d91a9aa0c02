/**
 * Provides `Machine`, which tracks the folders and servers that a driver creates with the helper `Processes`, so that
 * the kit can inject faults into them. Where those faults need it, it gives each node a network and a disk of its own.
 */

import type { ChildProcess } from 'node:child_process';
import { basename } from 'node:path';
import { dataFiles } from './disks/damage.ts';
import { RecentWrites, type WritableFile, writableFiles } from './disks/dataPlace.ts';
import { Disk } from './disks/disk.ts';
import { imageIfSmall } from './fileSystem/folder.ts';
import type { Image } from './fileSystem/index.ts';
import { Network } from './network/network.ts';
import type { Host, HostedProcesses, Launching, Nemesis, Program } from './processes/host.ts';
import { isRunning } from './processes/output.ts';
import { treeOf } from './processes/processTree.ts';

/** What needs namespaces. */
export type Equipment = 'network' | 'disks';

/** Programs that only stand for one that runs elsewhere. */
const remoteControls = ['docker', 'docker-compose', 'podman', 'nerdctl', 'kubectl', 'ssh'];

/** What faults need of a disk, real or simulated. */
export type NodeDisk = Pick<Disk, 'sync' | 'cutPower' | 'fill' | 'free' | 'wipe' | 'close'>;

/** A node, or a further server or folder of the driver. */
export interface Member {
  readonly processes: HostedProcesses;
  readonly folder: string;
  readonly disk: NodeDisk | undefined;
  /** When its programs ran. Files from other times are the driver's. */
  readonly periods: { readonly fromMs: number; toMs: number }[];
  server?: ChildProcess;
  /** The latest program of a node that has no server. */
  command?: ChildProcess;
  /** The server as it was last started, or else that program. */
  program?: Program;
  /** The folder before the server's first start, unless a tool had already filled it. */
  firstImage?: Image | undefined;
  isNew: boolean;
}

/** A further server, such as `a-sentinel`, belongs to the node that its name mentions. */
export function nodeOf(server: string, nodes: readonly string[]): string {
  if (server.startsWith('client')) return server;
  const mentioned = nodes.filter((node) => `-${server}-`.includes(`-${node}-`));
  return mentioned.toSorted((one, other) => other.length - one.length)[0] ?? server;
}

/** One for each open system. Without equipment it only watches, and changes nothing. */
export class Machine implements Host {
  private readonly equipment: readonly Equipment[];
  private readonly onAsk: (nemesis: Nemesis) => void;
  /** What the driver uses that lies beyond this machine's processes. */
  outside: string | undefined;
  /** While it is set, it gives the command behind which a program is started. */
  wrapperFor: ((name: string, program: Program) => readonly string[] | undefined) | undefined;
  readonly network: Network | undefined;
  readonly recentWrites = new RecentWrites();
  readonly #members = new Map<string, Member>();
  #isAsked = false;

  constructor(equipment: readonly Equipment[], onAsk: (nemesis: Nemesis) => void = () => {}) {
    this.equipment = equipment;
    this.onAsk = onAsk;
    this.network = equipment.includes('network') ? new Network((name) => this.#processesOf(name)) : undefined;
  }

  /** The names under which servers were started. */
  get servers(): readonly string[] {
    return [...this.#members].flatMap(([name, { server }]) => (server ? name : []));
  }

  /** Whether the driver asks for faults although it starts no server. Its nodes are then folders in which commands run. */
  get isServerless(): boolean {
    return this.#isAsked && this.servers.length === 0;
  }

  /** Whether the programs of a node run under its own name. */
  runs(node: string): boolean {
    return this.isServerless || this.servers.includes(node);
  }

  ask(nemesis: Nemesis): void {
    this.#isAsked = true;
    this.onAsk(nemesis);
  }

  leave(means: string): void {
    if (this.equipment.length > 0)
      throw new Error(`${means} cannot be used in the namespaces of these faults; use --nemesis none`);
    this.outside = means;
  }

  addFolder(processes: HostedProcesses, name: string, folder: string): void {
    if (this.#members.has(name)) return;
    this.#members.set(name, { processes, folder, disk: this.diskFor(folder), periods: [], isNew: true });
  }

  launch(name: string, program: Program, spawn: (launching: Launching) => ChildProcess): ChildProcess {
    const { isServer } = program;
    if (remoteControls.includes(basename(program.name))) this.leave(basename(program.name));
    const member = this.member(name);
    const isFirst = isServer ? member.server === undefined : member.program === undefined;
    if (isFirst) member.firstImage = imageIfSmall(member.folder);
    // Drivers do not sync the files that they prepare. A later sync would save what a crashed server has not.
    if (isServer && member.isNew) member.disk?.sync();
    const period = { fromMs: Date.now() + 1, toMs: Number.POSITIVE_INFINITY };
    // Commands beside a running server are clients, of which there may be thousands.
    if (isServer || !isRunning(member.server)) member.periods.push(period);
    if (isServer) this.network?.release(name);
    const child = spawn({
      group: isServer ? this.network?.groupOf(name) : undefined,
      wrapper: this.wrapperFor?.(name, program),
    });
    if (isServer) Object.assign(member, { server: child, program, isNew: false });
    else if (member.server === undefined) Object.assign(member, { command: child, program });
    return child.on('exit', () => {
      period.toMs = Date.now() + 1;
    });
  }

  wipe(name: string): Promise<void> | undefined {
    const member = this.#members.get(name);
    if (member) member.isNew = true;
    return member?.disk?.wipe();
  }

  async release(processes: HostedProcesses): Promise<void> {
    const own = [...this.#members].filter(([, member]) => member.processes === processes);
    for (const [name] of own) this.#members.delete(name);
    await Promise.all(own.map(([, { disk }]) => disk?.close()));
  }

  /** Without such files the node keeps its data elsewhere, and a fault of its disk proves nothing. */
  dataOf(node: string): readonly string[] {
    const { folder, periods } = this.member(node);
    return dataFiles(folder, (ms) => periods.some(({ fromMs, toMs }) => fromMs <= ms && ms <= toMs));
  }

  /** What the running server of a node has open for writing. */
  writableFilesOf(node: string): readonly WritableFile[] {
    return writableFiles(this.#processesOf(node));
  }

  protected diskFor(folder: string): NodeDisk | undefined {
    return this.equipment.includes('disks') ? new Disk(folder) : undefined;
  }

  #processesOf(name: string): readonly number[] {
    const { command, server = command } = this.member(name);
    return server?.pid && isRunning(server) ? treeOf(server.pid).map(({ id }) => id) : [];
  }

  /** @throws Error if the driver has not used this name. */
  member(name: string): Member {
    const member = this.#members.get(name);
    if (member === undefined) throw new Error(`Processes has started no server named ${name}`);
    return member;
  }
}
