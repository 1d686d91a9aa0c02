/**
 * Checks in the history of a replicated store that, once faults are over, every node catches up (SC-24), a node with an
 * empty disk gets a complete copy (SC-11), and all nodes hold the same data (CL-4). The file also has the fixed
 * scenarios that test this.
 */

import { durations } from '../../../../host/durations.ts';
import type { CheckContext, Checker, Violation } from '../../../history/checker.ts';
import type { HistoryEvent, Waited } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import type { Exemption } from '../../../scenarios/check.ts';
import type { Replicated } from '../../driver/store.ts';
import { wasInForce } from '../../goals/goals.ts';
import {
  followersOf,
  rolesOf,
  type StoreCheck,
  type StoreGoal,
  scenario,
  start,
  stop,
  write,
  writers,
} from '../../goals/shorthands.ts';
import { situations } from '../../goals/situations.ts';
import { lostIn } from '../../state/copies.ts';
import { Data } from '../../state/data.ts';
import { type Dataset, nameOf, type Readout, someOf } from '../../state/dataset.ts';
import { Outages } from '../../state/outages.ts';
import { cannotRefill, isDynamic, isLazy, toleratedOutages } from '../../state/quorum.ts';
import { Rounds } from '../../state/rounds.ts';
import { keys } from '../../workloads/keys.ts';
import { linesOf } from '../durability.ts';
import { followersCrash } from './availability.ts';

type Wait = Waited & HistoryEvent;

class Convergence {
  private readonly driver: Replicated;
  private readonly context: CheckContext;
  /** The nodes that got an empty disk since the last check, each with the line of that. */
  readonly replaced = new Map<string | undefined, number>();
  readonly #data: Data;
  readonly #rounds: Rounds;

  private readonly nodes: readonly string[];

  constructor(driver: Replicated, context: CheckContext) {
    this.driver = driver;
    this.context = context;
    this.nodes = context.view(Outages).members;
    this.#data = context.view(Data);
    this.#rounds = context.view(Rounds);
  }

  violations(wait: Wait): readonly Violation[] {
    const { sets } = this.#data;
    const mustCatchUp = this.nodes.filter((node) => !isLazy(this.driver) || this.replaced.has(node));
    const behind = sets.flatMap((set) => mustCatchUp.flatMap((node) => this.#behind(set.copy(node), wait)));
    return behind.length > 0 || isLazy(this.driver) ? behind : sets.flatMap((set) => this.#differing(set, wait));
  }

  /** A node that has the newest write but lacks an older one is not catching up: it has lost that one, or will never get it. */
  #behind(copy: Readout, wait: Wait): readonly Violation[] {
    const [data, { node, dataset }, waited] = [this.#data, copy, `(waited ${seconds(wait.ms)})`];
    const property = this.replaced.has(node) && this.context.isChecked('SC-11') ? 'SC-11' : 'SC-24';
    const late = { property, kind: 'node does not catch up', isLate: true };
    const thrown = data.thrownBy(dataset.workload.readMethod(node), node);
    if (copy.called <= wait.since)
      return [{ ...late, message: `all nodes were started, but ${node} does not answer ${waited}${thrown}` }];
    // No node can catch up on what the whole store has lost.
    const isLossDecided = this.context.isChecked('DU-1') || this.driver.notPromised?.['DU-1'] !== undefined;
    const lost = new Set(isLossDecided ? lostIn(data, dataset, wait.since, this.nodes.length) : []);
    const lacking = copy.lacks(wait.since).filter((write) => !lost.has(write));
    if (lacking.length === 0) return dataset === data.ids ? this.#withOtherBytes(copy, wait, property) : [];
    const [lack, lines] = [`${node} lacks ${someOf(lacking.map(nameOf))}`, [...linesOf(lacking), copy.answered]];
    if (!data.newest || !data.ids.copy(node).shows(data.newest) || !this.#isFinal([copy], wait))
      return [{ ...late, lines, message: `all nodes were started, but ${lack} ${waited}${thrown}` }];
    const kind = lacking.every(({ item }) => item === undefined)
      ? 'replica keeps a deleted key'
      : 'replica lost writes';
    const advice = this.driver.repair
      ? ''
      : '; that is a bug, unless the design leaves such gaps to a later repair (only then declare lazyRepair or add repair)';
    return [
      { property, kind, lines, message: `${lack}, although it has the later ${data.newest.key} ${waited}${advice}` },
    ];
  }

  /** A node may get the name of a write before its bytes, so they are missing for good only when the wait has ended. */
  #withOtherBytes(copy: Readout, wait: Wait, property: string): readonly Violation[] {
    const { node, held } = copy;
    const failing = this.#data.fetchesFrom(node).failing(wait.since);
    const lostToAll = new Set(this.#data.fetches.failing(wait.since).map(({ write }) => write));
    const fetches = failing.filter(({ write }) => held.has(write.key) && !lostToAll.has(write));
    const [first] = fetches;
    if (first === undefined) return [];
    const how =
      first.state === 'unreadable'
        ? `cannot be read${this.#data.thrownBy('readNodeValue', node)}`
        : `is ${first.state}`;
    const names = someOf(fetches.map(({ write }) => write.key));
    const message = `${node} lists ${names}, but its value of ${first.write.key} ${how} (waited ${seconds(wait.ms)})`;
    const isLate = first.state === 'unreadable' || !this.#isFinal([copy], wait);
    return [{ property, kind: 'replica lacks a value', message, isLate, lines: [first.write.called, first.answered] }];
  }

  /** A write with an unknown outcome may end up on all nodes or on none. */
  #differing(set: Dataset, wait: Wait): readonly Violation[] {
    const [write, copies] = [set.disputed(this.nodes), set.nodeCopies(wait.since)];
    if (write === undefined) return [];
    const holders = this.nodes.filter((node) => set.copy(node).held.get(write.key) === write);
    const message = `all nodes have caught up, but ${nameOf(write)} is only on ${holders.join(', ')} (waited ${seconds(wait.ms)})`;
    const lines = [write.called, ...copies.map(({ answered }) => answered)];
    return [{ property: 'CL-4', kind: 'copies differ', message, lines, isLate: !this.#isFinal(copies, wait) }];
  }

  /**
   * A scenario that has lost writes does not give the nodes all their time, if it fills a row of the table or runs under
   * `--bail`. A node that has fallen silent since its last answer may have changed.
   */
  #isFinal(copies: readonly Readout[], wait: Wait): boolean {
    const hasLost = (this.#rounds.isUnderWay && this.#rounds.hasLost) || this.#data.gap !== undefined;
    const wasCutShort = hasLost && !wait.isLate;
    const freshMs = durations.waits.freshReadMs(this.context.header.settleMs);
    return wait.for === 'contents' && !wasCutShort && copies.every(({ atMs }) => wait.atMs - atMs < freshMs);
  }
}

/** Judges the copies of the nodes at each wait for `contents`. */
function checker(driver: Replicated): Checker {
  return (context) => {
    const state = new Convergence(driver, context);
    return (event, line, call) => {
      if (event.type === 'call' && event.method === 'replace') state.replaced.set(event.node, line);
      if (event.type === 'answer' && call?.method === 'addNode') state.replaced.set(String(event.value), line);
      if (event.type !== 'waited' || !event.for.startsWith('contents') || driver.readNode === undefined) return;
      const violations = state.violations(event);
      context.suspect(...violations.filter(({ isLate }) => isLate));
      if (event.for !== 'contents') return;
      context.fail(...violations.filter(({ isLate }) => !isLate));
      for (const property of ['SC-24', 'CL-4', ...(state.replaced.size > 0 ? ['SC-11'] : [])])
        context.checked(property);
      if (state.replaced.size > 0 && violations.length === 0)
        context.saw(situations.refilled, ...state.replaced.values());
      state.replaced.clear();
    };
  };
}

/** A former leader may keep a write that the others never got. */
function abandonedWrite(driver: Replicated): StoreGoal<Replicated> {
  const followers = followersOf(driver);
  const steps = [writers, stop(...followers), write, stop(...rolesOf(driver)), start(...followers), write];
  return {
    properties: ['CL-4'],
    situation: situations.failedOver,
    proof: [situations.writtenAlone],
    // After a crash of all, a dynamic quorum may wait for every member.
    isOptional: isDynamic(driver),
    needs: ['readNode'],
    scenarios: scenario('crash-lone-leader', 'the leader writes alone and crashes', ...steps),
  };
}

/** Without `readNode`, only the application's reads tell whether these disks were filled. */
function lostInTurn(driver: Replicated): readonly StoreGoal<Replicated>[] {
  const [first = 'follower1', second = first] = followersOf(driver);
  const steps = [first, second, first].map((node) => ({ do: 'replace', node }) as const);
  const goal = { properties: ['DU-1', 'SC-11'], situation: wasInForce('crash'), isExtra: true };
  return [
    { ...goal, scenarios: scenario('lost-disks-in-turn-idle', 'disks are lost in turn, idle', write, ...steps) },
    {
      ...goal,
      scenarios: scenario('lost-disks-in-turn-load', 'disks are lost in turn, under load', writers, ...steps),
    },
  ];
}

/** The few writes of a simulated outage may all miss the old keys, so it has a second scenario with enough of them. */
function missedDeletion(missed: StoreGoal<Replicated>, { isSimulated }: Replicated): StoreGoal<Replicated> {
  const many = { do: 'write', count: 60 } as const;
  const longer = scenario(
    'follower-misses-keys',
    'a follower misses many writes',
    writers,
    many,
    stop('follower1'),
    many,
  );
  const scenarios = isSimulated ? [...missed.scenarios, ...longer] : missed.scenarios;
  return { ...missed, properties: ['SC-24'], situation: situations.deletedInOutage, scenarios };
}

function goals(driver: Replicated): readonly StoreGoal<Replicated>[] {
  const survivesOutage = toleratedOutages(driver) > 0;
  const outage = [writers, stop('follower1'), write];
  const missed: StoreGoal<Replicated> = {
    properties: ['SC-24', 'CL-4'],
    situation: survivesOutage ? situations.writtenInOutage : situations.unacknowledged,
    needs: ['readNode'],
    scenarios: survivesOutage
      ? followersCrash(driver)
      : scenario('follower-misses-writes', 'a follower misses writes', ...outage, write),
  };
  const compacted: StoreGoal<Replicated> = {
    properties: ['SC-24'],
    situation: situations.compacted,
    proof: [situations.outranLog],
    needs: ['readNode'],
    scenarios: scenario('log-discarded', 'the log is discarded during an outage', ...outage, { do: 'compact' }, write),
  };
  const emptied: StoreGoal<Replicated> = {
    properties: ['SC-11'],
    situation: situations.refilled,
    needs: ['readNode', 'replace'],
    scenarios: scenario('lost-disk', 'a disk is lost', writers, { do: 'replace', node: 'follower1' }),
  };
  const hasKeys = keys.needs.every((name) => driver[name]);
  const hasFailover = driver.fixedLeader === undefined && driver.dynamicQuorum !== true;
  return [
    missed,
    ...(survivesOutage && hasKeys ? [missedDeletion(missed, driver)] : []),
    ...(survivesOutage && hasFailover ? [abandonedWrite(driver)] : []),
    ...(survivesOutage && driver.compact ? [compacted] : []),
    emptied,
    ...(driver.replace && cannotRefill(driver) === undefined ? lostInTurn(driver) : []),
  ];
}

/** Why the properties about catching up do not apply to a driver. */
export function catchUpExemption(driver: Replicated): Exemption | undefined {
  if (driver.nodes.length === 1) return { status: 'not applicable', reason: 'it has only one node' };
  if (driver.lazyRepair) return { status: 'not promised', reason: 'the design repairs lazily' };
  return isLazy(driver) ? { status: 'not checked', reason: 'repair() does not work' } : undefined;
}

/** Once faults are over, every node has every write, and all hold the same. */
export const convergence: StoreCheck<Replicated> = {
  properties: [
    { id: 'SC-24', subjects: ['clones'], title: 'once faults are over, every node catches up' },
    { id: 'CL-4', subjects: ['clones'], title: 'once they have caught up, all nodes hold the same' },
    { id: 'SC-11', subjects: ['clones'], title: 'a node with an empty disk gets a complete copy' },
  ],
  checker,
  goals: (driver) => (driver.nodes.length > 1 ? goals(driver) : []),
  exemption(driver, property) {
    if (property !== 'SC-11' || driver.nodes.length === 1) return catchUpExemption(driver);
    const reason = cannotRefill(driver);
    return reason === undefined ? undefined : { status: 'not checked', reason };
  },
};
