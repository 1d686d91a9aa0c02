/**
 * Partitions on one private loopback. Each server runs with its own group id, and each connection is marked with the
 * servers at its two ends. So no port need be known, and clients, which have no such group, reach every server.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { counted } from '../../../reports/text.ts';
import { unlessGone } from '../processes/processTree.ts';
import { administer, administerSync, groups, missingPackages, obstacleTo } from './namespaces.ts';

const TABLE = 'inet tabletproof';
const APPLY = 'printf "%s\\n" "$@" | nft -f -';
const CALLER = 0x10000;

type Link = readonly [from: string, to: string];

/** A connection may reuse the ports of an unanswered one, so its first packet clears the mark. */
const emptyTable = [
  `add table ${TABLE}`,
  `delete table ${TABLE}`,
  `add table ${TABLE}`,
  `add chain ${TABLE} marks { type filter hook output priority 0; }`,
  `add chain ${TABLE} cuts { type filter hook input priority 0; }`,
  `add chain ${TABLE} kept { type filter hook input priority 1; }`,
  `add rule ${TABLE} marks tcp flags == syn ct mark set 0`,
];

/**
 * These hold for this namespace only. Untracked packets would pass a cut, and short connections would fill the table.
 * Since Linux 6.15, TCP can also be kept from backing off for as long as a cut has lasted.
 */
const TUNE = `cd /proc/sys/net
  echo 1 >netfilter/nf_conntrack_tcp_be_liberal || :
  echo 1 >netfilter/nf_conntrack_tcp_timeout_time_wait || :
  echo 1000 >ipv4/tcp_rto_max_ms && echo 255 >ipv4/tcp_retries2 || :`;

function marking(number: number): readonly string[] {
  const rule = `add rule ${TABLE} marks meta skgid ${groups.first + number}`;
  return [
    `${rule} meta l4proto udp meta mark set ${number}`,
    `${rule} ct direction original ct mark set ct mark or ${number * CALLER}`,
    `${rule} ct direction reply ct mark set ct mark or ${number}`,
  ];
}

function dropping(from: number, to: number, udpPorts: readonly number[], chain = 'cuts'): readonly string[] {
  return [
    `ct direction original ct mark ${from * CALLER + to}`,
    `ct direction reply ct mark ${to * CALLER + from}`,
    ...udpPorts.map((port) => `meta mark ${from} udp dport ${port}`),
  ].map((match) => `add rule ${TABLE} ${chain} ${match} counter drop`);
}

/** A server that never answers a datagram leaves no mark, so its ports are looked up. */
function udpPortsOf(processes: readonly number[]): readonly number[] {
  const rows = ['udp', 'udp6'].flatMap((table) =>
    unlessGone(() => readFileSync(`/proc/net/${table}`, 'utf8').trim().split('\n').slice(1)),
  );
  if (rows.length === 0) return [];
  const files = processes.flatMap((id) =>
    unlessGone(() => readdirSync(`/proc/${id}/fd`).map((fd) => `/proc/${id}/fd/${fd}`)),
  );
  const held = new Set(files.flatMap((file) => unlessGone(() => [readlinkSync(file)])));
  return rows
    .map((row) => row.trim().split(/ +/))
    .flatMap(({ 1: address = '', 9: inode }) =>
      held.has(`socket:[${inode}]`) ? Number(`0x${address.slice(-4)}`) : [],
    );
}

const TOOLS = { nft: 'nftables' };

/** The links between the servers in this namespace. A new one replaces the last. */
export class Network {
  private readonly processesOf: (server: string) => readonly number[];
  readonly #numbers = new Map<string, number>();
  #cut: readonly Link[] = [];
  /**
   * The healed links from servers that are down. The kernel still sends what a killed server has left in its sockets,
   * and would so hand the others writes that a lost machine takes with it.
   */
  #kept: readonly Link[] = [];

  /** What to install or allow for partitions, if anything. */
  static obstacle(): Promise<string | undefined> {
    const rules = [...emptyTable, ...marking(1), ...dropping(1, 2, [1])];
    return obstacleTo([APPLY, ...rules], TOOLS, 'load the kernel modules nf_tables and nft_ct');
  }

  /** Whether that obstacle is a missing program. */
  static lacksProgram(): boolean {
    return missingPackages(TOOLS).length > 0;
  }

  /** @param processesOf gives the ids of a server's running processes. */
  constructor(processesOf: (server: string) => readonly number[]) {
    this.processesOf = processesOf;
    administerSync(`${APPLY}; ${TUNE}`, ...emptyTable);
  }

  /** The group id with which a server must be started. */
  groupOf(server: string): number {
    return groups.first + this.#numberOf(server);
  }

  /** Drops the packets in exactly these directions. An empty list gives the proof of the cut that it ends. */
  async cut(links: readonly Link[]): Promise<string | undefined> {
    const ports = new Map(
      [...new Set(links.flat())].map((server) => [server, udpPortsOf(this.#markedProcesses(server))]),
    );
    const rules = links.flatMap(([from, to]) =>
      dropping(this.#numberOf(from), this.#numberOf(to), ports.get(to) ?? []),
    );
    const script = links.length === 0 ? `nft list chain ${TABLE} cuts; ${APPLY}` : APPLY;
    this.#kept = [...this.#kept, ...this.#cut.filter(([from]) => this.processesOf(from).length === 0)];
    this.#cut = links;
    const listing = await administer(script, `flush chain ${TABLE} cuts`, ...rules, ...this.#keptRules());
    const dropped = [...listing.matchAll(/packets (\d+)/g)].reduce((sum, [, count]) => sum + Number(count), 0);
    return dropped === 0 ? undefined : `the firewall dropped ${counted(dropped, 'packet')}`;
  }

  /** Must be called before a server is started again. */
  release(server: string): void {
    if (!this.#kept.some(([from]) => from === server)) return;
    this.#kept = this.#kept.filter(([from]) => from !== server);
    administerSync(APPLY, ...this.#keptRules());
  }

  #keptRules(): readonly string[] {
    const rules = this.#kept.flatMap(([from, to]) => dropping(this.#numberOf(from), this.#numberOf(to), [], 'kept'));
    return [`flush chain ${TABLE} kept`, ...rules];
  }

  /** A server that escaped the cut would be accused of acknowledging writes without a quorum. */
  #markedProcesses(server: string): readonly number[] {
    const ids = this.processesOf(server);
    const statuses = ids.flatMap((id) => unlessGone(() => [readFileSync(`/proc/${id}/status`, 'utf8')]));
    if (statuses.every((status) => new RegExp(`^Gid:.*\\t${this.groupOf(server)}$`, 'm').test(status))) return ids;
    throw new Error(
      `${server} has changed its group id, by which its packets are known; use the option unprivileged instead`,
    );
  }

  #numberOf(server: string): number {
    const number = this.#numbers.get(server) ?? this.#numbers.size + 1;
    if (number >= groups.count) throw new Error(`partitions allow at most ${groups.count - 1} servers`);
    if (!this.#numbers.has(server)) administerSync(APPLY, ...marking(number));
    this.#numbers.set(server, number);
    return number;
  }
}
