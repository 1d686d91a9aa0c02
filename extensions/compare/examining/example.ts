import { Aliases } from '../../../engine/running/timeline/aliases.ts';
import type { Alias } from '../../../engine/running/timeline/types.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import { clip } from '../../../reports/text.ts';
import { consequencesFor } from '../recovery/consequences.ts';
import { acknowledgedIn } from '../recovery/damage.ts';
import type { Recovery } from '../recovery/recovery.ts';
import { ANSWER } from '../traces/answers.ts';
import { aspectOf, differencesOf, EXISTS } from '../traces/differences.ts';
import { divergenceOf, isPaused, statesAt, stepsBeforePause } from '../traces/divergence.ts';
import { digestOf } from '../traces/state.ts';
import { type Trace, timelineOf } from '../traces/trace.ts';
import type { Both, CanonicalRow, Conduct, Difference, Example, State } from '../types.ts';
import { shownOnlyBy } from './counterparts.ts';

const MOST_DIFFERENCES = 12;
const MOST_CONSEQUENCES = 6;
const MESSAGE_LENGTH = 120;

/** The columns that count tablets, or what has them. */
const COUNT = /^(Tablet|Replica|Index|Partition|Table)(Num|Count)$/;

/** What both builds did in a scenario, and in the recovery after it if they were given one. */
export function exampleOf(scenario: Scenario, traces: Both<Trace> | Recovery, ignored: readonly string[]): Example {
  const whole = 'seconds' in traces ? traces.scenario : scenario;
  const steps = scenario.commands.length;
  const { step = steps, differences = [], kind } = divergenceOf(scenario, traces, ignored) ?? {};
  const conduct = (trace: Trace): Conduct => ({
    timeline: timelineOf(trace, steps),
    ending: endingOf(trace, whole, steps),
    digest: digestOf(trace.at(steps), kind),
    aliases: aliasesIn(trace),
  });
  const order = COUNT.test(differences[0]?.column ?? '') ? orderFrom(step, whole, traces) : undefined;
  return {
    scenario,
    step,
    differences: oneOfEachFirst(differences).slice(0, MOST_DIFFERENCES),
    ...(order && { order }),
    ...('seconds' in traces && {
      recoverySeconds: traces.seconds,
      consequences: consequencesFor('target', traces).slice(0, MOST_CONSEQUENCES),
    }),
    methods: methodsIn(traces.target, step),
    exceptions: shownOnlyBy('target', whole, traces).flatMap(({ check, stacks = [] }) =>
      check === 'exception' ? stacks : [],
    ),
    base: conduct(traces.base),
    target: conduct(traces.target),
  };
}

/** A tablet that no view lists shows only in counts, until a backend is told to create or drop it. */
function orderFrom(first: number, scenario: Scenario, traces: Both<Trace>): Difference | undefined {
  const last = Math.min(stepsBeforePause(scenario), traces.base.steps, traces.target.steps);
  for (let step = first; step <= last; step += 1) {
    const order = differencesOf(statesAt(traces, step)).find(
      ({ subject, name, column }) =>
        subject === 'order' && / to (create|drop|delete) /.test(name) && [EXISTS, 'Sent'].includes(column),
    );
    if (order !== undefined) return order;
  }
  return undefined;
}

/** Many rows that differ alike must not crowd out one that tells something else. */
function oneOfEachFirst(differences: readonly Difference[]): Difference[] {
  return [...new Set([...distinctBy(differences, aspectOf), ...differences])];
}

/** What first ran after the builds had parted is no cause. */
function methodsIn({ reached = [] }: Trace, parted: number): string[] {
  const before = reached.filter(({ step }) => step <= parted).sort((one, other) => other.step - one.step);
  return [...new Set(before.map(({ method }) => method))];
}

function aliasesIn({ looks }: Trace): readonly Alias[] {
  const names = new Aliases();
  for (const { seen } of looks) names.learn(seen);
  return names.all;
}

/** Empty where the views do not tell: they may stay unread after a pause, and never have the tables that statements create. */
function endingOf(trace: Trace, scenario: Scenario, steps: number): string[] {
  const { commands, topology } = scenario;
  if (isPaused(scenario)) return [];
  const end = trace.at(Math.min(trace.steps, commands.length));
  const tables = rowsIn(end, 'table');
  if (topology.sharedData !== undefined) {
    const intact = rowsIn(end, 'folder').filter(({ cells }) => cells.State === 'intact');
    const snapshots = `intact in the bucket: ${intact.map(({ owners }) => owners[0]).join(', ') || 'no snapshot'}`;
    return [snapshots, ...tables.map(({ name, cells }) => `rows of ${name}: ${cells.Rows}`)];
  }
  if (tables.length === 0) return commands.some((each) => each.do === 'statement') ? [] : ['no table is listed'];
  return tables.map(({ owners: [table = ''] }) => {
    const place = commands.findLastIndex((command) => command.do === 'query' && command.table === table);
    return `${table} has ${healthOf(end, table)}${place < steps ? '' : readOf(trace, place + 1, table)}`;
  });
}

function healthOf(state: State, table: string): string {
  const own = (subject: 'tablet' | 'replica') =>
    rowsIn(state, subject).filter(({ name }) => name.startsWith(`${subject} ${table}.`));
  const wanted = own('tablet').reduce((sum, { cells }) => sum + Number(cells.ReplicationNum), 0);
  return `${own('replica').filter(({ cells }) => cells.Status === 'OK' && !cells.IsBad).length} of ${wanted} replicas healthy`;
}

/** Tells a table without loads from one whose loads do not show. */
function readOf({ looks, at }: Trace, step: number, table: string): string {
  const outcome = looks[step]?.after?.outcome;
  // A run that has ended before its last query says nothing about that query.
  if (outcome === undefined) return '';
  if (outcome.kind !== 'answered')
    return `, and a query fails${'message' in outcome ? `: ${clip(outcome.message, MESSAGE_LENGTH)}` : ''}`;
  const own = looks.flatMap(({ after }) =>
    after && 'load' in after.command && 'table' in after.command && after.command.table === table
      ? after.command.load
      : [],
  );
  const shown = outcome.contents.flatMap(({ loads }) => loads);
  const unseen = [...acknowledgedIn(looks).keys()].filter((load) => own.includes(load) && !shown.includes(load));
  if (shown.length + unseen.length === 0) return ', and is empty, as no load was committed';
  const found = shown.length === 0 ? 'no rows' : at(step).get(ANSWER)?.cells.Content;
  return `, and a query finds ${found}${unseen.length === 0 ? '' : ` (committed but not shown: ${unseen.join(' ')})`}`;
}

function rowsIn(state: State, subject: CanonicalRow['subject']): CanonicalRow[] {
  return [...state.values()].filter((row) => row.subject === subject);
}
