/**
 * Starts a store on the crash state that has been written into its folders, reads from it, and stops it again. The
 * outcome says whether the store served, kept all acknowledged writes, and returned nothing that nobody wrote. On some
 * states the store must also take writes.
 */

import { spread } from '../../../../model/util/sampling.ts';
import { durations } from '../../../host/durations.ts';
import { withCauses } from '../../history/run.ts';
import { asReplicated } from '../driver/design.ts';
import { ids } from '../workloads/ids.ts';
import { fetchValue, hasValue } from '../workloads/values.ts';
import type { Workload } from '../workloads/workload.ts';
import { catchesUp } from './design.ts';
import { load } from './load.ts';
import { startAccepted } from './memory.ts';
import type { StartOutcome } from './observations.ts';
import { lackingIn, type Owed } from './owed.ts';
import type { WaitResult } from './servers.ts';
import type { Stage } from './stage.ts';

/** What a state must hold. */
export interface Demand {
  readonly owed: Owed;
  /** Whether anybody has written an id or another item. */
  wasSent(id: string): boolean;
  /** The node that stays down. */
  readonly absent?: string | undefined;
  /** How long the store may take to answer or to catch up. */
  readonly patienceMs: number;
  /** Each read is a start of its own, and gives all values. So no wait can bring a write back. */
  readonly isServerless?: boolean;
  /** A loss would be no news, and so is not worth a wait. */
  readonly isLossKnown?: boolean;
}

/** Of so many of the latest ids, the values are fetched too. A crash most likely tears those. */
const VALUES = 16;
/** So many older values follow, spread over all. A library has printed all of them anyway. */
const OLDER_VALUES = 16;
/** So many writes follow the first on a state. They put a key and delete it. */
const FURTHER_WRITES = 3;
const KEPT: StartOutcome = { is: 'kept' };

/** One start of the store. */
class Restart {
  private readonly stage: Stage;
  private readonly demand: Demand;
  hadStaleRead = false;
  readonly #running: readonly string[];
  /** What the latest try has seen. */
  #seen: StartOutcome = { is: 'silent' };
  #tries = 0;

  constructor(stage: Stage, demand: Demand) {
    this.stage = stage;
    this.demand = demand;
    this.#running = stage.servers.driver.nodes.filter((node) => node !== demand.absent);
  }

  /** A supervisor would start a server again, and some servers end after they have repaired their files. */
  async outcome(): Promise<StartOutcome> {
    const { servers } = this.stage;
    const restarted = new Set<string>();
    await startAccepted(servers, this.#running, this.demand.patienceMs);
    for (;;) {
      const waited = await this.#look();
      const exit = waited.is === 'exited' ? waited.exit : await servers.exitAmong(this.#running);
      if (exit === undefined) return this.#seen;
      if (restarted.has(exit.node)) return { is: 'refused', ...exit };
      restarted.add(exit.node);
      await servers.stop([exit.node]);
      await servers.start([exit.node]);
    }
  }

  async #look(): Promise<WaitResult> {
    const { driver } = this.stage.servers;
    const { absent } = this.demand;
    if (absent !== undefined && absent === asReplicated(driver)?.fixedLeader)
      return this.#until(() => this.#countCopies());
    const waited = await this.#readAsApplication();
    const hasNodes = driver.nodes.length > 1 && asReplicated(driver)?.readNode !== undefined;
    return this.#seen.is === 'kept' && hasNodes ? this.#readNodes() : waited;
  }

  /** A store may answer before all its nodes have joined. A write is gone only if reads go on lacking it. */
  async #readAsApplication(): Promise<WaitResult> {
    const { servers } = this.stage;
    const { driver, run } = servers;
    const isAnswered = this.#noting(
      () => this.#read(),
      ({ is }) => is !== 'silent',
    );
    const waited = await servers.waitForService(isAnswered, this.#running, this.demand.patienceMs);
    if (waited.is !== 'done' || (this.#seen.is !== 'lost' && this.#seen.is !== 'garbled')) return waited;
    const mayLag = 'staleReads' in driver && driver.staleReads === true;
    const { patienceMs, isServerless, isLossKnown } = this.demand;
    if (isLossKnown) return waited;
    const ms = mayLag || isServerless ? patienceMs : durations.crashPoints.lagMs(run.settleMs);
    const lost = this.#seen;
    const again = await (isServerless
      ? servers.waitUntil(isAnswered, this.#running, ms)
      : this.#until(() => this.#read(), ms));
    this.hadStaleRead = !mayLag && this.#hasSeen('kept');
    if (this.#hasSeen('silent')) this.#seen = lost;
    return again;
  }

  /** Some stores notice that a node is behind only at the next write. */
  async #readNodes(): Promise<WaitResult> {
    const { servers, writer } = this.stage;
    const mustHold = catchesUp(servers.driver);
    const nudgeMs = performance.now() + durations.crashPoints.nudgeMs(this.demand.patienceMs);
    let hasNudged = false;
    let waiting = this.#running;
    return this.#until(async () => {
      if (!hasNudged && performance.now() > nudgeMs) hasNudged = await writer.write();
      const reads = await Promise.all(waiting.map(async (node) => ({ ...(await this.#read(node)), node })));
      const open = reads.filter(({ is }) => is !== 'kept' && (mustHold || is !== 'lost'));
      waiting = open.map(({ node }) => node);
      const [first = KEPT] = open;
      return first.is === 'lost' ? { ...first, is: 'behind' } : first;
    });
  }

  /** Without the fixed leader, the followers must hold the rest of each write's quorum. */
  async #countCopies(): Promise<StartOutcome> {
    const reads = await Promise.all(this.#running.map(async (node) => ({ ...(await this.#read(node)), node })));
    const spare = this.#running.length - ((asReplicated(this.stage.servers.driver)?.quorum ?? 1) - 1);
    const silent = reads.filter(({ is }) => is === 'silent');
    const lacking = reads.flatMap(({ is, items }) => (is === 'lost' ? [new Set(items)] : []));
    const items = this.demand.owed.ids.filter(
      (id) => silent.length + lacking.filter((ofNode) => ofNode.has(id)).length > spare,
    );
    return items.length === 0 ? KEPT : (silent[0] ?? { is: 'lost', items });
  }

  async #read(node?: string): Promise<StartOutcome> {
    const { driver } = this.stage.servers;
    try {
      // A library serves reads that are asked for together by one run of its command. Of a node only the ids are read,
      // since it is polled until it has caught up, in each of hundreds of states.
      const [read, others] = await Promise.all([
        ids.read(driver, node),
        node === undefined ? this.#readOthers() : KEPT,
      ]);
      const held = new Set(read);
      const lacking = this.demand.owed.ids.filter((id) => !held.has(id));
      const invented = read.filter((id) => !this.demand.wasSent(id));
      if (invented.length > 0) return { is: 'invented', items: invented };
      if (lacking.length > 0) return { is: 'lost', items: lacking };
      if (others.is !== 'kept') return others;
      return node === undefined && driver.readValue
        ? await this.#readValues(read.filter((id) => hasValue(id, driver)))
        : KEPT;
    } catch (error) {
      return { is: 'silent', text: withCauses(error) };
    }
  }

  async #readOthers(): Promise<StartOutcome> {
    const used = new Set(this.demand.owed.others.map(({ workload }) => workload));
    const outcomes = await Promise.all([...used].map((workload) => this.#readWorkload(workload)));
    return outcomes.find(({ is }) => is !== 'kept') ?? KEPT;
  }

  async #readWorkload(workload: Workload): Promise<StartOutcome> {
    const { servers, writer } = this.stage;
    const read = await workload.read(servers.driver, undefined);
    const parts = read.filter((item) => workload.isPart?.(item));
    const invented = read.filter((item) => !parts.includes(item) && !this.demand.wasSent(item));
    if (invented.length > 0) return { is: 'invented', items: invented };
    const lacking = lackingIn(read, workload, this.demand.owed);
    if (lacking.length > 0) return { is: 'lost', items: lacking };
    // The transactions of other steps have their own check.
    const torn = parts.filter((part) => writer.hasSent(part.split(' ')[0] ?? '') && servers.run.isChecked('TX-1'));
    return torn.length > 0 ? { is: 'garbled', items: torn } : KEPT;
  }

  /** A write that was never acknowledged may be listed without a value, but not with another one. */
  async #readValues(listed: readonly string[]): Promise<StartOutcome> {
    const { driver } = this.stage.servers;
    const acknowledged = new Set(this.demand.owed.ids);
    const stateOf = (id: string) =>
      acknowledged.has(id) ? fetchValue(driver, id) : fetchValue(driver, id).catch(() => 'absent');
    const older = [...acknowledged].filter((id) => hasValue(id, driver));
    const latest = [...older.splice(-VALUES), ...listed.filter((id) => !acknowledged.has(id)).slice(-VALUES)];
    for (const batch of [latest, this.demand.isServerless ? older : spread(older).slice(0, OLDER_VALUES)]) {
      const states = await Promise.all(batch.map(stateOf));
      const garbled = batch.filter((_, nth) => states[nth] === 'wrong');
      const absent = batch.filter((id, nth) => states[nth] === 'absent' && acknowledged.has(id));
      if (garbled.length > 0) return { is: 'garbled', items: garbled };
      if (absent.length > 0) return { is: 'lost', items: absent, text: 'they are listed, but have no values' };
    }
    return KEPT;
  }

  #until(look: () => Promise<StartOutcome>, ms = this.demand.patienceMs): Promise<WaitResult> {
    const isDecided = ({ is }: StartOutcome): boolean => is === 'kept' || is === 'invented';
    return this.stage.servers.waitUntil(this.#noting(look, isDecided), this.#running, ms);
  }

  /** A try that was left behind may answer late, and must not replace what a later one has seen. */
  #noting(look: () => Promise<StartOutcome>, accepts: (outcome: StartOutcome) => boolean): () => Promise<boolean> {
    this.#seen = { is: 'silent' };
    return async () => {
      const own = ++this.#tries;
      const outcome = await look();
      if (own === this.#tries) this.#seen = outcome;
      return accepts(outcome);
    };
  }

  #hasSeen(is: StartOutcome['is']): boolean {
    return this.#seen.is === is;
  }
}

/** Starts the nodes, judges them, and stops them again. */
export async function tryState(stage: Stage, demand: Demand): Promise<StartOutcome> {
  const restart = new Restart(stage, demand);
  const outcome = await restart.outcome();
  await stage.servers.stop();
  const remark = 'just after some starts, a read lacked writes that a later read had';
  return outcome.is === 'kept' && restart.hadStaleRead ? { ...outcome, text: remark } : outcome;
}

/** Starts the nodes, and makes a few writes. A server that ends is started once more. The nodes are left running. */
export async function takeWrites(stage: Stage, patienceMs: number): Promise<StartOutcome> {
  const { servers, writer } = stage;
  const { nodes } = servers.driver;
  const restarted = new Set<string>();
  await servers.start();
  for (;;) {
    const waited = await servers.waitForService(writer.write, nodes, patienceMs);
    if (waited.is === 'done') break;
    const exit = waited.is === 'exited' ? waited.exit : await servers.exitAmong(nodes);
    if (exit === undefined) return { is: 'unwritable', ...(writer.problem !== undefined && { text: writer.problem }) };
    const { node } = exit;
    if (restarted.has(node)) return { is: 'unwritable', ...exit };
    restarted.add(node);
    await servers.stop([node]);
    await servers.start([node]);
  }
  await load(stage, { clients: 1, writes: FURTHER_WRITES, syncs: Number.POSITIVE_INFINITY });
  return KEPT;
}
