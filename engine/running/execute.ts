import { type Adapter, type Batch, Breakdown, type Observation, UnreliableError } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { interruption } from '../search/budget.ts';
import { type EndMs, isOver, never } from '../search/pacing/timeLimit.ts';
import { type Failure, type Judge, newJudge } from './checker/judge.ts';
import type { TraceStep } from './findings.ts';
import { Ordering } from './interleaved/ordering.ts';
import { inspected, stepInSimulation, stepInVirtualTime, stepsInRealTime } from './steps.ts';
import { traceStepOf } from './traceStep.ts';
import { crashesOn } from './wallClock/crashes.ts';
import { withTasksInHand } from './wallClock/inHand.ts';

/** What one scenario showed. */
export interface Execution {
  readonly failures: readonly Failure[];
  /** By property id. */
  readonly exercised: ReadonlyMap<string, number>;
  /** Commands that were answered. */
  readonly executed: number;
  readonly trace: readonly TraceStep[];
  /** The internal limits of the kit that have kept steps from being judged, each in a sentence. */
  readonly limitsMet: ReadonlySet<string>;
  /** Why the run ended early; what came after could not be judged. */
  readonly interrupted?: { readonly fault: string; readonly message: string };
}

/** Told of each step as it is judged; `stop` ends the run. */
export type OnStep = (
  command: Command,
  outcome: Outcome,
  before: Observation,
  after: Observation,
) => 'stop' | undefined;

/** A running cluster takes about so long until it has another leader, and cannot be broken off meanwhile. */
const ELECTION_MS = 15_000;

/** A scenario, or one whose commands are chosen while it runs, each after `onStep` has heard of the one before. */
export type Runnable =
  Scenario | (Pick<Scenario, 'topology' | 'choices' | 'seed'> & { readonly script: Iterable<Command> });

const noChoices: readonly number[] = [];

/**
 * Runs a scenario on any adapter. The options after `onStep` are those of `runAsync`.
 *
 * @throws TargetError when the target breaks off. If that is a `Breakdown` in a command, the judge has it as a failure by then.
 */
export async function runOn(
  adapter: Adapter,
  scenario: Runnable,
  judge: Judge,
  onStep?: OnStep,
  endMs?: EndMs,
  isForeseen?: boolean,
  batch?: Batch,
): Promise<void> {
  return adapter.mode === 'sync'
    ? runGuarded(adapter, scenario, judge, onStep)
    : runAsync(adapter, scenario, judge, onStep, endMs, isForeseen, batch);
}

/** A rejection that synchronous code leaves unhandled shows only after the run, so it counts for the last command. */
async function runGuarded(
  adapter: Extract<Adapter, { mode: 'sync' }>,
  scenario: Runnable,
  judge: Judge,
  onStep?: OnStep,
): Promise<void> {
  if (adapter.guard === undefined) return runSync(adapter, scenario, judge, onStep);
  let begun = 0;
  function* counted(): Generator<Command> {
    for (const command of commandsOf(scenario)) {
      begun += 1;
      yield command;
    }
  }
  try {
    await adapter.guard(() => runSync(adapter, { ...scenario, script: counted() }, judge, onStep));
  } catch (error) {
    noteBreakdown(judge, error, begun);
    throw error;
  }
}

/** A system that breaks down before its first command could not be set up, which is no finding. */
function noteBreakdown(judge: Judge, error: unknown, begun: number): void {
  if (error instanceof Breakdown && begun > 0) judge.breakDown(error, begun - 1);
}

/** Runs a scenario on an adapter that answers at once; the judge keeps what it finds. */
export function runSync(
  adapter: Extract<Adapter, { mode: 'sync' }>,
  scenario: Runnable,
  judge: Judge,
  onStep?: OnStep,
): void {
  const session = adapter.open(scenario.topology);
  let before = session.observe();
  let nth = 0;
  for (const command of commandsOf(scenario)) {
    const outcome = session.apply(command, scenario.choices[nth] ?? noChoices);
    const after = session.observe();
    judge.feed(command, outcome, before, after);
    if (onStep?.(command, outcome, before, after) === 'stop') return;
    before = after;
    nth += 1;
  }
}

/**
 * Runs a scenario on an adapter behind a wire. Rejects with a TargetError when the conversation breaks.
 *
 * @param endMs when the scenario is broken off: the command that is under way then is the last one.
 * @param isForeseen whether the target may work ahead of the judge. Not where `onStep` stops the run.
 * @param batch those with which it shares the cluster.
 */
export async function runAsync(
  adapter: Extract<Adapter, { mode: 'async' }>,
  scenario: Runnable,
  judge: Judge,
  onStep?: OnStep,
  endMs: EndMs = never,
  isForeseen = false,
  batch?: Batch,
): Promise<void> {
  const whole = 'script' in scenario ? undefined : scenario;
  const opened = await adapter.open(scenario.topology, whole?.commands, batch, scenario.seed);
  const isStill = adapter.capabilities.has('virtualTime');
  const session = isStill ? opened : withTasksInHand(opened);
  const crashes = isStill ? undefined : crashesOn(adapter);
  const stillStep = adapter.stepping === undefined ? stepInVirtualTime : stepInSimulation;
  const take = crashes === undefined ? stillStep : stepsInRealTime(crashes);
  const isInspected = judge.inspect !== undefined && adapter.capabilities.has('inspection');
  const ordering = adapter.followsTiming === true ? new Ordering(judge) : undefined;
  if (isStill && isForeseen && whole) session.foresee?.(whole);
  let begun = 0;
  try {
    let before = await session.observe();
    let nth = 0;
    for (const given of commandsOf(scenario)) {
      if (isOver(!isStill && given.do === 'changeLeader' ? endMs - ELECTION_MS : endMs)) break;
      const command = isStill ? given : waitingUntil(endMs, given);
      begun = nth + 1;
      const taking = take(session, command, scenario.choices[nth] ?? noChoices, before, ordering?.judge ?? judge);
      const step = await (isInspected
        ? inspected(taking, session, judge, nth, nth + 1 === whole?.commands.length)
        : taking);
      if (step === undefined || onStep?.(command, step.outcome, step.before, step.after) === 'stop') break;
      before = step.after;
      nth += 1;
    }
    ordering?.finish();
    // A known deviation accuses nobody, so a running cluster need not vouch for it.
    const findings = judge.failures.filter(({ isKnown }) => isStill || isKnown !== true);
    await session.confirm?.(findings.map(({ property, kind }) => `${property} ${kind}`));
  } catch (error) {
    ordering?.finish();
    noteBreakdown(judge, error, begun);
    throw error;
  } finally {
    await session.close().catch(() => undefined);
    crashes?.leave();
  }
}

function commandsOf(scenario: Runnable): Iterable<Command> {
  return 'script' in scenario ? scenario.script : scenario.commands;
}

/** Nobody waits for what would come after the end. */
function waitingUntil(endMs: EndMs, command: Command): Command {
  if (command.do !== 'advance') return command;
  const leftSeconds = Math.ceil((endMs - performance.now()) / 1000);
  return leftSeconds < command.seconds ? { ...command, seconds: Math.max(1, leftSeconds) } : command;
}

/** Runs one scenario on any adapter and tells what it showed, with a trace. */
export async function executeScenario(
  adapter: Adapter,
  scenario: Scenario,
  properties: readonly Property[],
  profile: Profile,
): Promise<Execution> {
  const judge = newJudge(properties, profile);
  const trace: TraceStep[] = [];
  const onStep: OnStep = (command, outcome, before, after) => {
    trace.push(traceStepOf(command, outcome, before, after));
    return undefined;
  };
  let isReliable = true;
  const interrupted = await interruption(async () => {
    try {
      await runOn(adapter, scenario, judge, onStep);
    } catch (error) {
      isReliable = !(error instanceof UnreliableError);
      throw error;
    }
  });
  const exercised = new Map(properties.map((property, nth) => [property.id, judge.exercised[nth] ?? 0]));
  const execution = {
    failures: isReliable ? judge.failures : [],
    exercised,
    executed: trace.length,
    trace,
    limitsMet: judge.limitsMet,
  };
  return interrupted === undefined ? execution : { ...execution, interrupted };
}

/** Told of each step of a scenario once it is judged. */
export type Follow = (judge: Judge, before: Observation, after: Observation, command: Command) => void;
