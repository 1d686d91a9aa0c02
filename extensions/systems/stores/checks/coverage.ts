/**
 * Notes which situations the history of a store shows, such as a crash of the leader after an acknowledged
 * write. This checker reports no violation: its notes decide whether the properties of other checks were tested enough
 * to pass.
 */

import type { CheckContext, Follower } from '../../history/checker.ts';
import type { Store } from '../driver/store.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { answeredBeside, FORMER_LEADER, situations } from '../goals/situations.ts';
import { Data } from '../state/data.ts';
import { nameOf, type Readout, someOf, type Write } from '../state/dataset.ts';
import { Membership } from '../state/membership.ts';
import { Outages } from '../state/outages.ts';
import { canReachQuorum, possibleHolders } from '../state/quorum.ts';

/** What one scenario has done so far. Each number is a line. */
function fresh(began: number) {
  return {
    began,
    /** The first write that could not reach a quorum. */
    hopeless: 0,
    /** The nodes that have missed an acknowledged write, and how. */
    leftBehind: new Map<string, string>(),
    /** The running nodes that certainly lack an acknowledged write, until the next fault ends. */
    stale: new Map<string, number>(),
    /** A node that was left behind and runs again was asked for its copy. */
    askedStale: 0,
    missed: new Map<'deletion' | 'overwrite', number>(),
  };
}

class Coverage {
  private readonly driver: Store;
  private readonly context: CheckContext;
  #now = fresh(0);
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #membership: Membership;

  constructor(driver: Store, context: CheckContext) {
    this.driver = driver;
    this.context = context;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#membership = context.view(Membership);
  }

  readonly follow: Follower = (event, line, call) => {
    const [{ written, read }, now, { context }] = [this.#data, this.#now, this];
    if (written) this.#written(written);
    else if (read) this.#read(read.copy, read.added);
    else if (event.type === 'scenario') this.#now = fresh(line);
    else if (event.type === 'call') this.#called(event.method, line);
    else if (event.type === 'fault' && event.edge === 'ends') now.stale.clear();
    else if (event.type === 'fault') this.#crashed();
    else if (event.type === 'step' && now.hopeless > 0) context.saw(situations.unacknowledged, now.hopeless);
    else if (event.type === 'waited' && event.for === 'stale node') this.#askedStaleNodes(event.since, line);
    else if (event.type === 'answer' && call?.method === 'compact' && !event.error && now.leftBehind.size > 0)
      context.saw(situations.compacted, ...this.#outages.all.map((each) => each.line));
  };

  #called(method: string, line: number): void {
    if (method === 'write' && !canReachQuorum(this.driver, this.#outages)) this.#now.hopeless ||= line;
    if (method === 'removeNode') this.context.saw(situations.left);
    if (method === 'read' && this.#now.askedStale > 0) this.context.saw(situations.staleNode, this.#now.askedStale);
  }

  #crashed(): void {
    const [stopped, { newest }] = [this.#outages.nodes('stopped'), this.#data];
    if (newest === undefined || newest.called < this.#now.began) return;
    if (stopped.length === this.#membership.nodes.length) this.context.saw(situations.crashedAfterWrite, newest.due);
    if (stopped.some((node) => node === this.#membership.leader))
      this.context.saw(situations.leaderCrashed, newest.due);
  }

  #written(write: Write): void {
    const [{ driver, context }, outages] = [this, this.#outages];
    if (write.answer === 'failed') context.saw(situations.refused, write.called);
    if (outages.isFaultless) return;
    if (!canReachQuorum(driver, outages, write.called)) context.saw(situations.gaveUp, write.called);
    if (write.answer !== 'ok') return;
    const holders = possibleHolders(driver, outages, write.called);
    for (const node of outages.members) if (!holders.includes(node)) this.#missed(node, write);
  }

  #missed(node: string, write: Write): void {
    const [{ context }, { leftBehind, stale, missed }] = [this, this.#now];
    const down = this.#outages.downSince().find((each) => each.node === node);
    const fault = (down ?? this.#outages.cuts[0])?.line ?? write.called;
    leftBehind.set(node, down?.effect ?? 'cut off');
    if (down === undefined && !stale.has(node) && write === this.#data.newest) stale.set(node, write.due);
    context.saw(situations.writtenInOutage, fault, write.called);
    if (node === this.#membership.leader) context.saw(situations.failedOver, fault, write.called);
    if (write.previous?.item !== undefined && write.previous.due < fault)
      missed.set(write.item ? 'overwrite' : 'deletion', write.due);
    if (missed.size === 2) context.saw(situations.deletedInOutage, fault, ...missed.values());
  }

  #read(copy: Readout, added: readonly Write[]): void {
    const [{ driver, context }, outages] = [this, this.#outages];
    if (copy.dataset !== this.#data.ids) return;
    const { newest } = this.#data;
    if (newest && newest.item === undefined && copy.held.size === 0) context.saw(situations.emptied, newest.due);
    const alone = copy.node !== undefined && added.find(({ called }) => !canReachQuorum(driver, outages, called));
    if (alone) context.saw(situations.writtenAlone, alone.called);
    for (const [node, line] of copy.node === undefined ? this.#now.stale : []) {
      if (line > copy.called || outages.nodes('stopped', 'frozen').includes(node)) continue;
      context.saw(answeredBeside(node), line);
      if (node === this.#membership.leader) context.saw(answeredBeside(FORMER_LEADER), line);
    }
  }

  /** A node that gives no answer after a start may still be starting. One that was only frozen refuses stale reads. */
  #askedStaleNodes(since: number, line: number): void {
    for (const [node, how] of this.#now.leftBehind) {
      if (this.#outages.nodes('stopped', 'frozen').includes(node)) continue;
      const copy = this.#data.ids.copy(node);
      const lacking = copy.called > since ? copy.misses() : undefined;
      this.context.note(node, lacking ? `lacks ${someOf(lacking.map(nameOf)) || 'nothing'}` : 'does not answer');
      if (lacking ? lacking.length > 0 : how === 'frozen') this.#now.askedStale = line;
    }
  }
}

/** Sees the situations of `situations.ts` that concern writes and reads. */
export const coverage: StoreCheck = {
  properties: [],
  checker: (driver) => (context) => new Coverage(driver, context).follow,
};
