/** The ways in which commands that were under way together can be told as steps that follow each other. */
import type { Interleaving, Observation } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Call, Company } from '../../../properties/questions/index.ts';

/** One step as a judge is fed with it. */
export interface Fed {
  readonly command: Command;
  readonly outcome: Outcome;
  readonly before: Observation;
  readonly after: Observation;
  readonly company?: Company;
}

/**
 * Each order in which no command takes effect before one that had answered when it began, that of the answers first. Within an order,
 * each way to share out what has changed among the steps.
 *
 * @param steps in the order of the scenario. The last has seen the state after all of them.
 */
export function explanationsOf(steps: readonly Fed[], { happenings, looks }: Interleaving<Observation>): Fed[][] {
  const before = steps[0]?.before;
  const after = steps.at(-1)?.after;
  if (before === undefined || after === undefined) return [[]];
  const momentOf = (nth: number, what: 'begins' | 'answers'): number =>
    happenings.findIndex(({ is, call }) => is === what && call === nth);
  const calls = steps
    .map(({ command, outcome }, nth) => ({
      nth,
      command,
      outcome,
      began: momentOf(nth, 'begins'),
      answered: momentOf(nth, 'answers'),
    }))
    .sort((one, other) => one.answered - other.answered);
  const states = [before, ...looks, after];
  // A command has taken effect when it answers, so the step before it cannot reach further. Without looks there is no such choice.
  const isInTime = (order: readonly Call[], cuts: readonly number[]): boolean =>
    looks.length === 0 ||
    order.every(
      ({ answered }, place) => (states[cuts[place - 1] ?? 0]?.nowMs ?? 0) <= (happenings[answered]?.atMs ?? 0),
    );
  const orders = [...ordersOf(calls)];
  return [...cutsOf(calls.length, 0, states.length - 1)].flatMap((cuts) =>
    orders
      .filter((order) => isInTime(order, cuts))
      .map((order) =>
        order.map((call, place): Fed => {
          const from = states[cuts[place - 1] ?? 0] ?? before;
          const to = states[cuts[place] ?? 0] ?? after;
          const company = { call, earlier: order.slice(0, place), later: order.slice(place + 1), before, after };
          return { ...call, before: from, after: to === from ? { ...to, touched: [], ended: [] } : to, company };
        }),
      ),
  );
}

function* ordersOf(calls: readonly Call[]): Generator<readonly Call[]> {
  if (calls.length === 0) yield [];
  for (const first of calls) {
    if (calls.some(({ answered }) => answered < first.began)) continue;
    for (const rest of ordersOf(calls.filter((call) => call !== first))) yield [first, ...rest];
  }
}

/** For each of so many steps, the state in which it ends. They never go back, and the last ends in the last state. */
function* cutsOf(steps: number, least: number, last: number): Generator<readonly number[]> {
  if (steps <= 1) return yield [last];
  for (let cut = least; cut <= last; cut += 1) for (const rest of cutsOf(steps - 1, cut, last)) yield [cut, ...rest];
}
