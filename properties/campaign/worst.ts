import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import { newJudge } from '../judging/index.ts';
import { type OnStep, runAsync, runSync } from './execute.ts';
import { placesFrom } from './shrinker/candidates.ts';
import { referenceAt } from './shrinker/reference.ts';
import { without } from './shrinker/scenarios.ts';
import { isOver, never } from './timeLimit.ts';
import { witness } from './timeline/witness.ts';
import type { Counterexample, Found, Harm, MinimizeOptions, TraceStep } from './types.ts';

/** The worst case gets this share of the executions of the shortest: each of its own is thirty times as long. */
const SHARE = 1 / 500;

type Answered = Omit<TraceStep, 'changes'>;

/** Adds the scenario as it was drawn, if it does more harm than the shortest. It is shortened as far as failure and harm stay. */
export async function withWorst(
  counterexample: Counterexample,
  found: Found,
  options: MinimizeOptions,
): Promise<Counterexample> {
  const { evidence } = counterexample;
  if (evidence.form === 'law' || isOver(options.endMs ?? never)) return counterexample;
  const harm = await harmIfFailing(found.scenario, found, options);
  if (harm === undefined || compareHarm(harm, harmOf(evidence.scenario, evidence.trace)) <= 0) return counterexample;
  const scenario = await shortened(harm, found, options);
  const { trace, timeline, interrupted } = await witness(options.adapter, scenario, newJudge([], options.profile));
  return interrupted
    ? counterexample
    : { ...counterexample, worst: { scenario, trace, timeline, harm: harmOf(scenario, trace) } };
}

/** Lost data is worse than any outage. */
function compareHarm(one: Harm, other: Harm): number {
  return one.lostLoads - other.lostLoads || one.outageMs - other.outageMs;
}

async function shortened(harm: Harm, found: Found, options: MinimizeOptions): Promise<Scenario> {
  let best = found.scenario;
  let left = options.executions * SHARE;
  for (let size = best.commands.length >> 1; size >= 1; size >>= 1) {
    for (
      let end = best.commands.length;
      end > 0 && left > 0 && !isOver(options.endMs ?? never);
      end -= size, left -= 1
    ) {
      const candidate = without(best, placesFrom(Math.max(0, end - size), end));
      const other = await harmIfFailing(candidate, found, options);
      if (other !== undefined && compareHarm(other, harm) >= 0) best = candidate;
    }
  }
  return best;
}

async function harmIfFailing(
  scenario: Scenario,
  { failure }: Found,
  options: MinimizeOptions,
): Promise<Harm | undefined> {
  const { adapter, properties, profile, endMs } = options;
  const judge = newJudge(
    properties.filter(({ id }) => id === failure.property),
    profile,
  );
  const steps: Answered[] = [];
  const onStep: OnStep = (command, outcome, _before, { nowMs }) => void steps.push({ command, outcome, nowMs });
  if (adapter.mode === 'sync') runSync(adapter, scenario, judge, onStep);
  else await runAsync(adapter, scenario, judge, onStep, endMs);
  return judge.failures.some(({ kind }) => kind === failure.kind) ? harmOf(scenario, steps) : undefined;
}

/** What the answers of a target have cost its clients, measured against those of the reference. */
export function harmOf(scenario: Scenario, steps: readonly Answered[]): Harm {
  const reference = referenceAt(scenario);
  const expected = steps.map(({ command }, nth) => {
    const outcome = reference?.outcomeOf(command, scenario.choices[nth] ?? []);
    reference?.keep();
    return outcome;
  });
  return { lostLoads: lostLoads(steps, expected), outageMs: longestOutage(steps, expected) };
}

function lostLoads(steps: readonly Answered[], expected: readonly (Outcome | undefined)[]): number {
  const acknowledged = new Set<string>();
  const lost = new Set<string>();
  for (const [nth, { command, outcome }] of steps.entries()) {
    if ('load' in command && outcome.kind === 'loaded' && outcome.status === 'VISIBLE') acknowledged.add(command.load);
    for (const load of missed(command, outcome, expected[nth])) if (acknowledged.has(load)) lost.add(load);
  }
  return lost.size;
}

/** A single replica may lag; a query may not. */
function missed(command: Command, outcome: Outcome, expected: Outcome | undefined): readonly string[] {
  if (command.do === 'readReplica' || outcome.kind !== 'answered' || expected?.kind !== 'answered') return [];
  return expected.contents.flatMap(({ partition, bucket, loads }) => {
    const seen = outcome.contents.find((tablet) => tablet.partition === partition && tablet.bucket === bucket);
    return loads.filter((load) => !seen?.loads.includes(load));
  });
}

/** From the first to the last of the loads in a row that a table has refused, and the reference has not. */
function longestOutage(steps: readonly Answered[], expected: readonly (Outcome | undefined)[]): number {
  const since = new Map<string, number>();
  let longest = 0;
  for (const [nth, { command, outcome, nowMs }] of steps.entries()) {
    if (command.do !== 'load' && command.do !== 'writeTable') continue;
    if (outcome.kind === 'refused' && expected[nth]?.kind === 'loaded') {
      const startMs = since.get(command.table) ?? nowMs;
      since.set(command.table, startMs);
      longest = Math.max(longest, nowMs - startMs);
    } else since.delete(command.table);
  }
  return longest;
}
