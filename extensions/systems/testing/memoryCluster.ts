/**
 * Simulates a replicated store in memory for the kit's own tests. Its switches turn on flaws, which the kit must find,
 * or unusual but correct behaviour, which the kit must not report.
 */

import type { Link } from '../history/events.ts';
import type { Answer, MachineFaults, Replicated } from '../stores/driver/store.ts';

/** Each breaks a promise. */
export type ClusterFlaw =
  | 'memory only'
  | 'followers keep nothing on disk'
  | 'counts connections'
  | 'acknowledges after a timeout'
  | 'replicates later'
  | 'lowers its quorum'
  | 'timeout is failure'
  | 'needs all nodes'
  | 'hangs without all nodes'
  | 'waits for frozen nodes'
  | 'reads need all nodes'
  | 'reads any node'
  | 'reads the last node'
  | 'former leader reads'
  | 'no failover'
  | 'elects a stale node'
  | 'keeps its own tail'
  | 'never catches up'
  | 'needs the log'
  | 'always copies in full'
  | 'empty node stays empty'
  | 'empty leader stays in office'
  | 'followers copy an empty leader'
  | 'never syncs'
  | 'counts nodes that are cut off'
  | 'ignores a full disk'
  | 'copies a damaged node'
  | 'shutdown drops the log';

/** None breaks a promise. */
export type Freedom =
  | 'fixed leader'
  | 'replaces only followers'
  | 'five nodes'
  | 'quorum of all'
  | 'slow start'
  | 'lagging copies'
  | 'hides its last write'
  | 'writes wait for a quorum'
  | 'rejects instead of answering'
  | 'silent until joined'
  | 'waits for its last members'
  | 'machine faults';

interface Member {
  readonly name: string;
  state: 'running' | 'frozen' | 'stopped';
  ids: readonly string[];
  /** The term of the latest write that it has. */
  term: number;
  hasJoined: boolean;
  needsFullCopy: boolean;
  isStuck: boolean;
  fullCopies: number;
  believesToLead: boolean;
  /** While its disk is full: what is on it. */
  stored?: readonly string[] | undefined;
}

/** The global timer, so that tests can fake it. */
export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** A call that hangs. */
export const never = (): Promise<never> => new Promise(() => {});

class MemoryCluster {
  readonly has: (trait: ClusterFlaw | Freedom) => boolean;
  readonly members: readonly Member[];
  readonly quorum: number;
  links: readonly Link[] = [];
  /** The leader that has stopped, until another is elected. */
  formerLeader: string | undefined;
  #leader: Member | undefined;
  #term = 0;
  #hasLostMajority = false;
  #replicatesFromMs = 0;

  constructor(has: (trait: ClusterFlaw | Freedom) => boolean) {
    this.has = has;
    this.members = [...(has('five nodes') ? 'abcde' : 'abc')].map((name) => ({
      ...{ name, state: 'running', ids: [], term: 0, fullCopies: 0 },
      ...{ hasJoined: false, needsFullCopy: false, isStuck: false, believesToLead: false },
    }));
    this.quorum = has('quorum of all') ? this.members.length : Math.ceil(this.members.length / 2);
  }

  member(name: string): Member {
    const found = this.members.find((each) => each.name === name);
    if (found === undefined) throw new Error(`no node ${name}`);
    return found;
  }

  that(state: Member['state']): readonly Member[] {
    return this.members.filter((each) => each.state === state);
  }

  get hasMajority(): boolean {
    return 2 * this.that('running').length > this.members.length;
  }

  /** The running members that can talk with this one and store what it sends, itself included. */
  peersOf({ name }: Member): readonly Member[] {
    const isCut = (other: Member) => this.links.some((link) => link.includes(name) && link.includes(other.name));
    const canStore = ({ stored }: Member) => stored === undefined || this.has('ignores a full disk');
    return this.that('running').filter((each) => canStore(each) && (each.name === name || !isCut(each)));
  }

  canLead(member: Member): boolean {
    const peers = this.peersOf(member);
    return peers.includes(member) && 2 * peers.length > this.members.length;
  }

  /** Elects a leader if need be, and lets it replicate. */
  leader(): Member | undefined {
    if (this.has('fixed leader') || this.has('no failover')) this.#leader = this.member('a');
    else if (this.#leader === undefined || !this.canLead(this.#leader)) this.#elect();
    if (this.#leader?.state !== 'running') return undefined;
    if (performance.now() < this.#replicatesFromMs) return this.#leader;
    for (const each of this.peersOf(this.#leader)) this.#copy(this.#leader, each);
    return this.#leader;
  }

  async write(id: string): Promise<Answer> {
    await pause(400);
    const leader = this.leader();
    const stopped = this.that('stopped').length;
    if (leader === undefined || (this.has('needs all nodes') && stopped > 0)) return 'failed';
    if (this.has('hangs without all nodes') && stopped > 0) return never();
    leader.ids = [...leader.ids, id];
    leader.term = this.#term;
    if (this.has('replicates later') && this.hasMajority) {
      this.#replicatesFromMs = performance.now() + 1000;
      return 'ok';
    }
    for (let tries = 0; tries < (this.has('writes wait for a quorum') ? 100 : 10); tries += 1) {
      if (this.leader() === leader && this.#isStored(leader, id, tries)) return 'ok';
      await pause(500);
    }
    if (this.has('rejects instead of answering')) throw new Error('timed out');
    if (this.has('acknowledges after a timeout')) return 'ok';
    return this.has('timeout is failure') ? 'failed' : 'unknown';
  }

  async read(): Promise<readonly string[]> {
    const leader = this.leader();
    const source = this.that('running').find((each) => {
      if (this.has('reads any node')) return true;
      if (this.has('reads the last node')) return each === this.members.at(-1);
      if (this.has('former leader reads')) return each.believesToLead;
      return each === leader && (this.canLead(each) || this.has('fixed leader'));
    });
    if (source === undefined) throw new Error('no leader');
    if (this.has('reads need all nodes') && this.that('stopped').length > 0) throw new Error('a node is down');
    return this.readNode(source);
  }

  async readNode(member: Member): Promise<readonly string[]> {
    this.leader();
    if (member.state === 'frozen') return never();
    if (member.state === 'stopped' || (this.has('silent until joined') && !member.hasJoined))
      throw new Error('refused');
    return member.ids.slice(0, this.has('hides its last write') && !this.leader() ? -1 : undefined);
  }

  stop(member: Member): void {
    if (this.has('memory only') || (this.has('followers keep nothing on disk') && !member.believesToLead))
      member.ids = [];
    if (member.stored && this.has('ignores a full disk')) member.ids = member.stored;
    if (member === this.#leader) {
      this.formerLeader = member.name;
      this.#leader = undefined;
    }
    Object.assign(member, { state: 'stopped', hasJoined: false, believesToLead: false });
    if (!this.hasMajority && this.has('waits for its last members'))
      [this.#leader, this.#hasLostMajority] = [undefined, true];
    member.needsFullCopy ||= this.has('always copies in full');
  }

  #elect(): void {
    if (
      this.has('waits for its last members') &&
      this.#hasLostMajority &&
      this.that('running').length < this.members.length
    )
      return;
    const ahead = (a: Member, b: Member): number => b.term - a.term || b.ids.length - a.ids.length;
    const isUpToDate = (member: Member): boolean => this.peersOf(member).every((peer) => ahead(member, peer) <= 0);
    const able = this.members.filter((each) => this.canLead(each)).toSorted(ahead);
    const winner = this.has('elects a stale node') ? able.at(-1) : able.find(isUpToDate);
    if (winner === undefined) return;
    [this.#leader, this.#hasLostMajority] = [winner, false];
    this.formerLeader = undefined;
    this.#term += 1;
  }

  #isStored(leader: Member, id: string, tries: number): boolean {
    const frozen = this.that('frozen').length;
    if (this.has('counts nodes that are cut off') && this.links.length > 0) return true;
    const holders = this.peersOf(leader).filter(({ ids }) => ids.lastIndexOf(id) >= 0).length;
    if (this.has('waits for frozen nodes') && frozen > 0) return false;
    if (this.has('lowers its quorum') && tries > 2) return holders + this.that('stopped').length >= this.quorum;
    return holders + (this.has('counts connections') ? frozen : 0) >= this.quorum;
  }

  #copy(leader: Member, to: Member): void {
    to.isStuck ||= this.has('never catches up') && !to.hasJoined && to.ids.length < leader.ids.length;
    Object.assign(to, { hasJoined: true, believesToLead: to === leader });
    if (to === leader || to.isStuck) return;
    to.fullCopies += Number(to.needsFullCopy);
    const ids = this.has('keeps its own tail') ? [...new Set([...to.ids, ...leader.ids])] : leader.ids;
    Object.assign(to, { ids, term: leader.term, needsFullCopy: false });
  }
}

function machineFaults(cluster: MemoryCluster): MachineFaults {
  const change = async (nodes: readonly string[], to: (member: Member) => Partial<Member> | false) => {
    for (const member of nodes.map((node) => cluster.member(node))) Object.assign(member, to(member));
    return 'it took effect';
  };
  return {
    async cutLinks(links) {
      cluster.links = links;
      return 'packets were dropped';
    },
    cutPower: (nodes) => change(nodes, () => cluster.has('never syncs') && { ids: [], state: 'stopped' }),
    fillDisk: (node, on) => change([node], ({ ids }) => ({ stored: on ? ids : undefined })),
    damageFile: (node) => change([node], () => cluster.has('copies a damaged node') && { ids: [], term: 1e9 }),
    stopGracefully: (node) =>
      change([node], () => cluster.has('shutdown drops the log') && { ids: [], term: 1e9, state: 'stopped' }),
  };
}

/** The driver of a new cluster with these traits. */
export function memoryCluster(...traits: readonly (ClusterFlaw | Freedom)[]): Replicated {
  const cluster = new MemoryCluster((trait) => traits.includes(trait));
  const starting = new Map<string, NodeJS.Timeout>();
  const applied = new Map<string, readonly string[]>();
  const set = (node: string, change: Partial<Member>) => Object.assign(cluster.member(node), change);
  const start = async (node: string) => {
    const run = () => starting.delete(node) && set(node, { state: 'running' });
    starting.set(node, setTimeout(run, cluster.has('slow start') ? 8000 : 10));
  };
  return {
    nodes: cluster.members.map(({ name }) => name),
    quorum: cluster.quorum,
    settleMs: 20_000,
    // None of these flaws needs a long outage, whose writes would take most of a test's time.
    outageMs: 500,
    ...(cluster.has('fixed leader') ? { fixedLeader: 'a' } : { leader: async () => cluster.leader()?.name }),
    ...(cluster.has('machine faults') && machineFaults(cluster)),
    write: (id) => cluster.write(id),
    read: () => pause(400).then(() => cluster.read()),
    async readNode(node) {
      const ids = await cluster.readNode(cluster.member(node));
      setTimeout(() => applied.set(node, ids), 3000);
      return cluster.has('lagging copies') ? (applied.get(node) ?? []) : ids;
    },
    start,
    async stop(node) {
      clearTimeout(starting.get(node));
      cluster.stop(cluster.member(node));
    },
    async freeze(node, on) {
      clearTimeout(starting.get(node));
      set(node, { state: on ? 'frozen' : 'running' });
    },
    async replace(node) {
      const wasLeader = node === cluster.formerLeader;
      if (wasLeader && cluster.has('replaces only followers')) throw new Error('there is no leader to copy from');
      const keepsOffice = wasLeader && cluster.has('empty leader stays in office');
      const isStuck = cluster.has('empty node stays empty');
      set(node, { ids: [], term: keepsOffice ? 1e9 : 0, needsFullCopy: true, isStuck });
      if (node === 'a' && cluster.has('fixed leader') && !cluster.has('followers copy an empty leader'))
        for (const { name } of cluster.members) set(name, { isStuck: true });
      if (keepsOffice) set(node, { state: 'running' });
      return start(node);
    },
    async compact() {
      for (const { name } of cluster.that('stopped'))
        set(name, { needsFullCopy: true, isStuck: cluster.has('needs the log') });
    },
    fullCopies: async (node) => cluster.member(node).fullCopies,
    close: async () => starting.forEach(clearTimeout),
  };
}
