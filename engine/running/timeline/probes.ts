import type { Observation, SyncAdapter } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { rowsOf, type Sample } from './timeline.ts';

/** Each probe runs the scenario again, so that only short ones are probed, and each wait only so often. */
export const PROBED_UP_TO = 16;
const PROBES_A_WAIT = 100;

interface Probe {
  readonly second: number;
  readonly seen: Observation;
  readonly rows: string;
}

/**
 * What happens within a command that waits. The seconds at which something changes are found by bisection: the scenario is run again
 * with a shorter wait. Splitting the wait instead would hand its decisions to other events.
 *
 * @param end the sample after that command.
 */
export function probesBefore(end: Sample, adapter: SyncAdapter, scenario: Scenario): Sample[] {
  const { step } = end;
  const command = scenario.commands[step - 1];
  if (command?.do !== 'advance' || command.seconds < 2) return [];
  const probe = (second: number): Probe => probeOf(second, seenAfter(adapter, scenario, step - 1, second));
  const spans: [Probe, Probe][] = [[probe(0), probeOf(command.seconds, end.seen)]];
  const changes: Probe[] = [];
  let probes = 0;
  // The earliest first: where probes run out, times are vague, and that must not look like the first difference from the reference.
  for (let span = spans.shift(); span !== undefined; span = spans.shift()) {
    const [from, to] = span;
    if (from.rows === to.rows) continue;
    if (to.second - from.second < 2 || probes >= PROBES_A_WAIT) changes.push(to);
    else {
      const middle = probe(Math.floor((from.second + to.second) / 2));
      probes += 1;
      spans.unshift([from, middle], [middle, to]);
    }
  }
  return changes.filter(({ second }) => second < command.seconds).map(({ seen }) => ({ step, seen, isProbe: true }));
}

function probeOf(second: number, seen: Observation): Probe {
  return { second, seen, rows: JSON.stringify([...rowsOf(seen).values()]) };
}

function seenAfter(
  adapter: SyncAdapter,
  { topology, commands, choices }: Scenario,
  place: number,
  seconds: number,
): Observation {
  const session = adapter.open(topology);
  for (const [nth, command] of commands.slice(0, place).entries()) session.apply(command, choices[nth] ?? []);
  // Takes the tasks that ended before the wait out of the next look.
  session.observe();
  if (seconds > 0) session.apply({ do: 'advance', seconds }, choices[place] ?? []);
  return session.observe();
}
