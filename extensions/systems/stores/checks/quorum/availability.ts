/**
 * Checks in the history of a replicated store that writes succeed (WQ-12) and reads are answered (RD-1) while a quorum
 * of nodes runs. The file also has the fixed scenarios that test this.
 */

import type { CheckContext, Follower, Violation } from '../../../history/checker.ts';
import type { Waited } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import { adviceFor } from '../../../scenarios/advice.ts';
import type { Exemption } from '../../../scenarios/check.ts';
import type { Replicated } from '../../driver/store.ts';
import {
  awaitAnswer,
  findWorstLoss,
  followersOf,
  freeze,
  heal,
  type StoreCheck,
  type StoreGoal,
  scenario,
  start,
  stop,
  write,
  writers,
} from '../../goals/shorthands.ts';
import { situations } from '../../goals/situations.ts';
import { Data } from '../../state/data.ts';
import { nameOf, someOf } from '../../state/dataset.ts';
import { Membership } from '../../state/membership.ts';
import { Outages } from '../../state/outages.ts';
import { cutOff, isDynamic, isLeaderless, mayNeedOperator, outlook, toleratedOutages } from '../../state/quorum.ts';

function hintFor(driver: Replicated, outages: Outages): string {
  if (mayNeedOperator(driver, outages))
    return `; if an operator must restore its quorum, ${adviceFor(['restoreQuorum'], driver)}`;
  if (outages.isFaultless || driver.fixedLeader !== undefined) return '';
  if (isLeaderless(driver)) return '; if the system has no failover, declare its fixed leader';
  const wasOutvoted = outages.disturbed.size > toleratedOutages(driver, outages.members.length);
  return wasOutvoted ? '; if its quorum is a majority of the last membership, declare dynamicQuorum' : '';
}

/** Judges each wait for a `write` or a `read` under faults, and for `service` without them. */
class Availability {
  private readonly driver: Replicated;
  private readonly context: CheckContext;
  /** For each wait of this scenario that may have been stuck on nodes which hang, those nodes. */
  readonly #stalls = { write: [] as (readonly string[])[], read: [] as (readonly string[])[] };
  /** The line of the last read of the application that was refused, and not merely left hanging. */
  #refusedRead = 0;
  /** The lines of the answered read that was sent last. The answer to an older read may come after its answer. */
  #newestRead = { called: 0, answered: 0 };
  /** The node that has last got an empty disk. */
  #emptied: string | undefined;
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #membership: Membership;

  constructor(driver: Replicated, context: CheckContext) {
    this.driver = driver;
    this.context = context;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#membership = context.view(Membership);
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'scenario') for (const stalls of Object.values(this.#stalls)) stalls.length = 0;
    if (event.type === 'answer' && call?.method === 'read' && event.error !== undefined) this.#refusedRead = line;
    if (event.type === 'call' && event.method === 'replace') this.#emptied = event.node;
    const own = this.#data.ids.copy();
    if (own.called > this.#newestRead.called) this.#newestRead = { called: own.called, answered: own.answered };
    if (event.type !== 'waited' || outlook(this.driver, this.#outages) !== 'must') return;
    if (event.for === 'read') this.#judgeRead(event);
    else if (event.for === 'values') this.#judgeValues(event);
    else if (['write', 'service overdue', 'service'].includes(event.for)) this.#judgeWrite(event);
  };

  #judgeWrite(wait: Waited): void {
    const { driver, context } = this;
    context.checked('WQ-12');
    if (this.#data.hasWrittenSince(wait.since) || this.#mayBeStuck('write', wait)) return;
    const advice = this.#data.thrownBy('write') + (this.#emptiedAdvice ?? hintFor(driver, this.#outages));
    const refusal = { property: 'WQ-12', message: `no write is acknowledged ${this.#although(wait)}${advice}` };
    if (wait.for === 'service' && !mayNeedOperator(driver, this.#outages))
      context.fail({ ...refusal, kind: 'never serves again', isOutage: true });
    else context.suspect({ ...refusal, kind: 'no write with a quorum', ...this.#late(wait) });
  }

  #judgeRead(wait: Waited): void {
    const { context } = this;
    const { called, answered } = this.#newestRead;
    context.checked('RD-1');
    if (called > wait.since) {
      context.saw(situations.readInOutage, ...this.#faultLines, answered);
      return;
    }
    const onlyHangs = this.#refusedRead < wait.since && this.#unreachable.length > 0;
    if (onlyHangs || this.#mayBeStuck('read', wait)) return;
    const message = `no read is answered ${this.#although(wait)}${this.#data.thrownBy('read')}`;
    context.suspect({ property: 'RD-1', kind: 'no read with a quorum', message, ...this.#late(wait) });
  }

  #judgeValues(wait: Waited): void {
    const { fetches } = this.#data;
    const refused = fetches.failing(wait.since).flatMap(({ state, write }) => (state === 'unreadable' ? write : []));
    const names = [...refused, ...fetches.unanswered(wait.since)].map(nameOf);
    if (!wait.isLate || names.length === 0) return;
    const message = `ids are listed, but the values of ${someOf(names)} cannot be fetched ${this.#although(wait)}${this.#data.thrownBy('readValue')}`;
    this.context.suspect({ property: 'RD-1', kind: 'no value with a quorum', message, ...this.#late(wait) });
  }

  /**
   * A client may be stuck on a node that is frozen or cut off, which says nothing about the system. It is not stuck if it
   * sends its writes to a leader that it can name, or if it has also stalled while only other nodes were out of reach.
   */
  #mayBeStuck(call: 'write' | 'read', { since }: Waited): boolean {
    const { driver } = this;
    const unreachable = this.#unreachable;
    if (unreachable.length === 0 || driver.fixedLeader !== undefined) return false;
    if (driver.leader !== undefined) {
      const { node, line } = this.#membership.named;
      const isOut = [...unreachable, ...this.#outages.nodes('stopped')].some((each) => each === node);
      if (line < since || !node || isOut) return true;
      if (call === 'write' && this.#outages.cuts.length === 0) return false;
    }
    const stalls = this.#stalls[call];
    const hasStalledElsewhere = stalls.some((nodes) => nodes.every((node) => !unreachable.includes(node)));
    stalls.push(unreachable);
    return !hasStalledElsewhere;
  }

  /** Without a look at its copy, the kit cannot know whether a node with an empty disk has rejoined. */
  get #emptiedAdvice(): string | undefined {
    if (this.#emptied === undefined || this.driver.readNode !== undefined) return undefined;
    return `; ${this.#emptied} was started with an empty disk before, and may not have rejoined. If an operator must take such a node back, name SC-11 in notPromised, or make that a part of its replacement`;
  }

  get #unreachable(): readonly string[] {
    return [...this.#outages.nodes('frozen'), ...cutOff(this.driver, this.#outages)];
  }

  get #faultLines(): readonly number[] {
    return [...this.#outages.all, ...this.#outages.links].map(({ line }) => line);
  }

  #although({ ms }: Waited): string {
    const outages = this.#outages;
    const state = outages.isFaultless ? 'all nodes were started' : `only ${outages.condition('is')}`;
    return `in ${seconds(ms)}, although ${state}`;
  }

  #late({ since }: Waited): Pick<Violation, 'isLate' | 'lines'> {
    return { isLate: true, lines: [...this.#faultLines, since] };
  }
}

/** As many followers as the design can spare crash, and then as many others. */
export function followersCrash(driver: Replicated): StoreGoal<Replicated>['scenarios'] {
  const followers = followersOf(driver);
  const first = followers.slice(0, toleratedOutages(driver));
  const last = followers.slice(-toleratedOutages(driver));
  // A node counts for a dynamic quorum only once it has rejoined.
  const back = isDynamic(driver) ? heal : start(...first);
  return scenario(
    'crash-followers-in-turn',
    'followers crash in turn',
    writers,
    stop(...first),
    write,
    back,
    stop(...last),
    write,
  );
}

function goals(driver: Replicated): readonly StoreGoal<Replicated>[] {
  const spare = toleratedOutages(driver);
  if (spare === 0) return [];
  const crashes = followersCrash(driver);
  const oneCrashes = scenario('crash-one', 'one node crashes', writers, stop('follower1'), write);
  const freezes = [
    ...scenario(
      'freeze-first-followers',
      'the first followers freeze',
      writers,
      freeze(...followersOf(driver).slice(0, spare)),
      write,
    ),
    ...scenario(
      'freeze-last-followers',
      'the last followers freeze',
      writers,
      freeze(...followersOf(driver).slice(-spare)),
      write,
    ),
  ];
  const written = { properties: ['WQ-12'], situation: situations.writtenInOutage };
  // Without a leader, the table has a scenario for each node.
  const measured = isLeaderless(driver) ? [] : [awaitAnswer, findWorstLoss];
  const failover = {
    properties: ['WQ-12', 'DU-1'],
    situation: situations.failedOver,
    scenarios: scenario('crash-leader', 'the leader crashes under load', writers, stop('leader'), write, ...measured),
  };
  return [
    { ...written, scenarios: crashes },
    {
      properties: ['RD-1'],
      situation: situations.readInOutage,
      scenarios: isLeaderless(driver) && spare > 1 ? oneCrashes : crashes,
    },
    // A driver that looks for the leader may get stuck on one of the frozen nodes, so either scenario will do.
    ...(driver.freeze && !isLeaderless(driver) ? [{ ...written, scenarios: freezes }] : []),
    ...(driver.fixedLeader === undefined ? [failover] : []),
  ];
}

/** Reads are demanded only after a write has succeeded under the same fault. */
function readExemption(driver: Replicated): Exemption | undefined {
  if (toleratedOutages(driver) === 0) return { status: 'not applicable', reason: 'its quorum needs every node' };
  if (isLeaderless(driver) && driver.quorum === 1)
    return { status: 'not applicable', reason: 'its reads need every node' };
  if (driver.staleReads) return { status: 'not applicable', reason: 'its reads may all go to one follower' };
  const waiver = driver.notPromised?.['WQ-12'];
  return waiver === undefined ? undefined : { status: 'not promised', reason: waiver };
}

/** The store serves while a quorum runs. */
export const availability: StoreCheck<Replicated> = {
  properties: [
    { id: 'WQ-12', subjects: ['quorum'], title: 'writes succeed while a quorum of nodes runs' },
    { id: 'RD-1', subjects: ['quorum'], title: 'reads are answered while a quorum of nodes runs' },
  ],
  checker: (driver) => (context) => new Availability(driver, context).follow,
  goals,
  exemption: (driver, property) => (property === 'RD-1' ? readExemption(driver) : undefined),
};
