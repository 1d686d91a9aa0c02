/**
 * Records the history of a correct store in memory, and lets a test falsify its reads and answers to see whether the
 * checkers notice. No line is added or removed, so events still cite each other.
 */

import { sample } from '../../../properties/fastCheck.ts';
import { validated } from '../drivers/validate.ts';
import type { Call, HistoryEvent } from '../history/events.ts';
import { checkingFor } from '../runner/header.ts';
import { Instance } from '../runner/instance.ts';
import { SystemScenarios } from '../scenarios/arbitrary.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import type { StoreStep } from '../stores/goals/step.ts';
import { inFakeTime } from './fakeTime.ts';
import { memoryCluster } from './memoryCluster.ts';
import { withKeys } from './memoryKeys.ts';

/** An answered read, with all that it has returned. */
export interface Read {
  readonly of: 'ids' | 'keys';
  readonly node: string | undefined;
  readonly called: number;
  readonly items: Set<string>;
}

/** An answered write. `item` is what reads return after it. */
export interface AnsweredWrite {
  readonly method: string;
  readonly key: string;
  readonly item: string;
  readonly called: number;
  readonly answered: number;
  readonly answer: { readonly value?: unknown };
}

const copyOf = ({ of, node }: Read): string => `${of} ${node}`;

/** The history of one scenario. */
export class EditedHistory {
  private readonly events: readonly HistoryEvent[];
  /** The line at which the scenario begins. */
  readonly began: number;
  /** The lines of faults. */
  readonly faults: readonly number[];
  readonly #reads = new Map<HistoryEvent, Read>();
  readonly #writes: AnsweredWrite[] = [];

  constructor(events: readonly HistoryEvent[]) {
    this.events = events;
    this.began = events.findIndex(({ type }) => type === 'scenario') + 1;
    this.faults = events.flatMap(({ type }, nth) => (type === 'fault' ? nth + 1 : []));
    const last = new Map<string, Read>();
    for (const [nth, event] of events.entries()) {
      const call = event.type === 'answer' ? events[event.call - 1] : undefined;
      if (event.type !== 'answer' || call?.type !== 'call' || event.error !== undefined) continue;
      if (event.added === undefined) {
        this.#addWrite(call, { called: event.call, answered: nth + 1, answer: event });
        continue;
      }
      const of = call.method === 'readKeys' ? 'keys' : 'ids';
      const read: Read = { of, node: call.node, called: event.call, items: new Set(event.added) };
      for (const item of last.get(copyOf(read))?.items ?? []) if (!event.removed?.includes(item)) read.items.add(item);
      last.set(copyOf(read), read);
      this.#reads.set(event, read);
    }
  }

  /** @param promises further values of the driver. */
  copy(promises: object = {}): EditedHistory {
    return new EditedHistory(
      this.events.map((event) =>
        event.type === 'opened' ? { ...event, driver: { ...event.driver, ...promises } } : { ...event },
      ),
    );
  }

  /** Whether a write has ended a wait for service. Without it, the history would show a store that never serves. */
  endsWait({ called, answered }: AnsweredWrite): boolean {
    const next = this.events.slice(answered).find((event) => event.type === 'waited');
    return next?.for === 'service' && next.since < called;
  }

  reads(of: Read['of']): readonly Read[] {
    return [...this.#reads.values()].filter((read) => read.of === of);
  }

  /** Those that the scenario has made by these methods, in the order of their calls. */
  writes(...methods: readonly string[]): readonly AnsweredWrite[] {
    const made = this.#writes.filter(({ method, called }) => methods.includes(method) && called > this.began);
    return made.sort((one, other) => one.called - other.called);
  }

  /** Whether no further read of the same copy follows before the kit judges all copies. */
  isAmongLast(read: Read): boolean {
    const next = this.reads(read.of).find((each) => each.node === read.node && each.called > read.called);
    const between = this.events.slice(read.called, next?.called);
    return next === undefined || between.some((event) => event.type === 'waited' && event.for === 'contents');
  }

  /** How many nodes were stopped from the call of a write to its answer. */
  stoppedDuring({ called, answered }: AnsweredWrite): number {
    const stopped = new Set<string>();
    for (const [nth, event] of this.events.slice(0, answered).entries()) {
      if (event.type !== 'fault' || event.effect !== 'stopped') continue;
      for (const node of event.nodes) {
        if (event.edge === 'ends') stopped.delete(node);
        else if (nth < called) stopped.add(node);
      }
    }
    return stopped.size;
  }

  /** What the checkers find in it now, such as `DU-1 stale read`. */
  findings(): readonly string[] {
    const [header] = this.events;
    if (header?.type !== 'opened') throw new RangeError('the history has no header');
    const [checking, last] = [checkingFor(header), new Map<string, Read>()];
    const violations = this.events.flatMap((event) => {
      const read = this.#reads.get(event);
      if (read === undefined) return checking.take(event)?.violations ?? [];
      const [before = new Set<string>(), { items }] = [last.get(copyOf(read))?.items, read];
      last.set(copyOf(read), read);
      const added = [...items].filter((item) => !before.has(item));
      const removed = [...before].filter((item) => !items.has(item));
      return checking.take({ ...event, ...{ added, removed } })?.violations ?? [];
    });
    return violations.map(({ property, kind, isLate }) => `${property} ${kind}${isLate ? ' (must recur)' : ''}`);
  }

  #addWrite({ method, args = [] }: Call, rest: Pick<AnsweredWrite, 'called' | 'answered' | 'answer'>): void {
    this.#writes.push({ method, key: String(args[0]), item: args.join('='), ...rest });
  }
}

/** Makes sure of writes without a quorum, which a random scenario may lack. */
const outage: readonly StoreStep[] = [
  { do: 'heal' },
  { do: 'stop', nodes: ['follower1', 'follower2'] },
  { do: 'write', patient: true },
];

/** Records a random scenario on a sound cluster with keys. */
export function soundHistory(seed: number): Promise<EditedHistory> {
  const driver = withKeys(memoryCluster('fixed leader'));
  const [drawn] = sample(new SystemScenarios(validated(driver).kind, driver, 8), { seed, numRuns: 1 });
  // No read follows that step, so nothing could be planted after it.
  const steps = drawn?.steps.filter((step) => step.do !== 'empty-fixed-leader') ?? [];
  return inFakeTime(async () => {
    const events: HistoryEvent[] = [];
    const system = await Instance.open(
      () => driver,
      () => false,
    );
    const checked = propertiesOf(system.kind).flatMap(({ id }) => (id === 'SC-11' ? [] : id));
    await system.play(
      { system: system.kind.name, steps: [...steps, ...outage] },
      { checked, slack: 1, isOver: () => false, onEvent: (event) => events.push(event) },
    );
    await system.close();
    return new EditedHistory(events);
  });
}
