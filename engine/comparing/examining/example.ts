import { carriesOut } from '../../../adapters/adapter.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { ANSWER } from '../traces/answers.ts';
import { divergenceOf } from '../traces/divergence.ts';
import type { Pair } from '../traces/pair.ts';
import { digestOf } from '../traces/state.ts';
import { type Trace, timelineOf } from '../traces/trace.ts';
import { followedBy } from '../traces/waits.ts';
import type { Both, CanonicalRow, Conduct, Example, State } from '../types.ts';

const MOST_DIFFERENCES = 12;
/** The end of an example comes so long after its last step. */
const ENDING_SECONDS = 60;

/** The scenario, then a wait, and a query of each table. */
export function withEnding({ base, target }: Pair, scenario: Scenario): Scenario {
  const tables = new Set(scenario.commands.flatMap((command) => (command.do === 'createTable' ? command.table : [])));
  const ending: Command[] = [
    { do: 'advance', seconds: ENDING_SECONDS },
    ...[...tables].map((table): Command => ({ do: 'query', table })),
  ];
  return followedBy(
    scenario,
    ending.filter((command) => carriesOut(base.adapter, command) && carriesOut(target.adapter, command)),
  );
}

/**
 * What both builds did in a scenario.
 * @param whole the scenario with its ending, as far as the traces have one
 */
export function exampleOf(
  scenario: Scenario,
  whole: Scenario,
  traces: Both<Trace>,
  ignored: readonly string[],
): Example {
  const steps = scenario.commands.length;
  const { step = steps, differences = [] } = divergenceOf(scenario, traces, ignored) ?? {};
  const conduct = (trace: Trace): Conduct => ({
    timeline: timelineOf(trace, steps),
    ending: endingOf(trace, whole, steps),
    digest: digestOf(trace.at(steps)),
  });
  return {
    scenario,
    step,
    differences: differences.slice(0, MOST_DIFFERENCES),
    base: conduct(traces.base),
    target: conduct(traces.target),
  };
}

function endingOf(trace: Trace, { commands, topology }: Scenario, steps: number): string[] {
  const end = trace.at(Math.min(trace.steps, commands.length));
  const tables = rowsIn(end, 'table');
  if (topology.sharedData !== undefined) {
    const intact = rowsIn(end, 'folder').filter(({ cells }) => cells.State === 'intact');
    const snapshots = `intact in the bucket: ${intact.map(({ owners }) => owners[0]).join(', ') || 'no snapshot'}`;
    return [snapshots, ...tables.map(({ name, cells }) => `rows of ${name}: ${cells.Rows}`)];
  }
  if (tables.length === 0) return ['there is no table'];
  return tables.map(({ owners: [table = ''] }) => {
    const place = commands.findLastIndex((command) => command.do === 'query' && command.table === table);
    return `${table} has ${healthOf(end, table)}${place < steps ? '' : readOf(trace.at(place + 1))}`;
  });
}

function healthOf(state: State, table: string): string {
  const own = (subject: 'tablet' | 'replica') =>
    rowsIn(state, subject).filter(({ name }) => name.startsWith(`${subject} ${table}.`));
  const wanted = own('tablet').reduce((sum, { cells }) => sum + Number(cells.ReplicationNum), 0);
  return `${own('replica').filter(({ cells }) => cells.Status === 'OK' && !cells.IsBad).length} of ${wanted} replicas healthy`;
}

function readOf(state: State): string {
  const content = state.get(ANSWER)?.cells.Content;
  return content === undefined ? ', and a query fails' : `, and a query finds ${content}`;
}

function rowsIn(state: State, subject: CanonicalRow['subject']): CanonicalRow[] {
  return [...state.values()].filter((row) => row.subject === subject);
}
