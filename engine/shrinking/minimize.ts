import { type Adapter, Breakdown, TargetError } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import type { Failure } from '../running/checker/judge.ts';
import { runOn } from '../running/execute.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { originOf, unshrunk } from '../running/findings.ts';
import { witness } from '../running/witness.ts';
import { cutAfter } from '../scenarios/edits.ts';
import { isOver, never } from '../search/pacing/timeLimit.ts';
import { shrink, withoutContext } from '../search/shrink.ts';
import { judgeOf, neededFor } from '../tolerating/knowingJudge.ts';
import { ScenarioArbitrary } from './arbitrary.ts';
import { budgetFor } from './budget.ts';
import type { MinimizeOptions } from './options.ts';

/** The last searches of the shrinker try a thousand candidates to save one command, which nobody at a keyboard wants to wait for. */
export const haste = { commands: 8, executionsInVain: 150 };

/** Shrinks what was found and tells it as a counterexample. */
export async function minimize(found: ScenarioFinding, options: MinimizeOptions): Promise<Counterexample> {
  const start = cutAfter(found.scenario, found.failure.index);
  const { scenario, executions, failure } = await shrinkScenario(start, found, narrowed(options, found));
  return { ...(await witnessed(scenario, found, options, failure)), shrinkExecutions: executions };
}

/** In memory, judging costs more than running: candidates are judged by the failed property alone, and only the last by all. */
function narrowed(options: MinimizeOptions, { failure }: ScenarioFinding): MinimizeOptions {
  if (options.adapter.mode === 'async') return options;
  const needed = neededFor(failure.property, options.known);
  return { ...options, properties: options.properties.filter(({ id }) => needed.has(id)) };
}

/**
 * Runs a failing scenario once more, to tell it step by step; behind a wire only while there is time for it.
 *
 * @param lastSeen how this scenario has failed, in case it is not run again.
 */
export async function witnessed(
  scenario: Scenario,
  found: ScenarioFinding,
  options: MinimizeOptions,
  lastSeen = found.failure,
): Promise<Counterexample> {
  const { adapter, properties, endMs = never } = options;
  // On the kit's own clock a run takes a moment, unless it ends in a hang. Without it a race would have no timeline.
  const isQuick = adapter.mode === 'sync' || (adapter.followsTiming === true && !isBreakdown(found.failure));
  const judge = judgeOf(options, properties);
  const { interrupted: _, ...seen } =
    options.isUntold === true || (!isQuick && isOver(endMs))
      ? { scenario, trace: [], interrupted: undefined }
      : await witness(adapter, scenario, judge);
  const failure = judge.failures.find((other) => isSame(other, found.failure)) ?? lastSeen;
  const others = judge.failures.filter((other) => other !== failure);
  for (const other of others) options.onOther?.({ ...originOf(found), failure: other, scenario });
  return {
    ...unshrunk({ ...found, failure }, properties),
    evidence: { form: 'scenario', ...seen },
    alsoShows: others.map(({ property, kind }) => ({ property, kind })),
  };
}

async function shrinkScenario(
  start: Scenario,
  found: ScenarioFinding,
  options: MinimizeOptions,
): Promise<{ scenario: Scenario; executions: number; failure: Failure }> {
  const { profile, ownCommands, adapter } = options;
  const drawn = { profile, suite: start.suite, length: start.commands.length, capabilities: adapter.capabilities };
  const arbitrary = new ScenarioArbitrary({
    ...drawn,
    ownCommands,
    keepsSense: true,
    followsTiming: adapter.followsTiming,
    isDense: adapter.stepping !== undefined,
  });
  const { most, isPromising, limitMs } = budgetFor(start, found, options);
  const endMs = Math.min(options.endMs ?? never, performance.now() + limitMs);
  let inVain = 0;
  let { failure } = found;
  const isWorthNoSearch = (length: number): boolean =>
    length <= haste.commands || options.hasShorter?.(length) === true;
  const isGoodEnough = ({ commands }: Scenario): boolean => {
    const { length } = commands;
    if (length <= (options.shortEnough ?? 0)) return true;
    // The user's own commands are made simpler last, so haste would leave them as they were drawn.
    if (commands.some((command) => command.do === 'advance' && command.own !== undefined)) return false;
    return options.isHasty === true && inVain >= haste.executionsInVain && isWorthNoSearch(length);
  };
  const shrunk = await shrink(withoutContext(start), {
    ...{ arbitrary, executions: options.executions, atOnce: most },
    isDone: (scenario) => isGoodEnough(scenario) || isOver(endMs),
    attempt: async (candidates) => {
      const tried = candidates.filter(({ value }) => isPromising(value));
      const failures = await Promise.all(tried.map(({ value }) => sameFailureIn(value, found, options)));
      const place = failures.findIndex((each) => each !== undefined);
      const better = tried[place];
      failure = failures[place] ?? failure;
      inVain = better === undefined ? inVain + tried.length : 0;
      if (better !== undefined) options.onBetter?.(better.value);
      return { executions: tried.length, better };
    },
  });
  return { ...shrunk, failure };
}

/** Whether the candidate fails as the original did: the same property in the same way. */
export async function failsAgain(
  candidate: Scenario,
  found: ScenarioFinding,
  options: MinimizeOptions,
): Promise<boolean> {
  return (await sameFailureIn(candidate, found, options)) !== undefined;
}

async function sameFailureIn(
  candidate: Scenario,
  found: ScenarioFinding,
  options: MinimizeOptions,
): Promise<Failure | undefined> {
  const judge = judgeOf(options, options.properties);
  const seen = (): Failure | undefined => judge.failures.find((failure) => isSame(failure, found.failure));
  const untilSeen = (): 'stop' | undefined => (seen() === undefined ? undefined : 'stop');
  try {
    await runOn(options.adapter, candidate, judge, untilSeen, options.endMs);
  } catch (error) {
    const isSpoilt = error instanceof TargetError && mayGoOnAfter(error.fault, options.adapter);
    if (!isSpoilt && !(error instanceof Breakdown)) throw error;
  }
  for (const other of judge.failures) {
    if (!isSame(other, found.failure)) options.onOther?.({ ...originOf(found), failure: other, scenario: candidate });
  }
  const failure = seen();
  return failure === undefined || options.isFalseAlarm?.(candidate) === true ? undefined : failure;
}

/** A wrong answer or an exception spoils one scenario only, where each gets a cluster of its own. Other faults mean that the target is gone. */
export function mayGoOnAfter(fault: string, { capabilities }: Adapter): boolean {
  return (fault === 'nonsense' || fault === 'unable') && capabilities.has('virtualTime');
}

/** Whether two failures are of one kind, and both excused or neither. */
export function isSame(left: Failure, right: Failure): boolean {
  return left.property === right.property && left.kind === right.kind && left.isKnown === right.isKnown;
}
