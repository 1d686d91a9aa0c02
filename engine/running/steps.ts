import {
  type AsyncSession,
  mayStayOpen,
  type Observation,
  TargetError,
  UnreliableError,
} from '../../adapters/adapter.ts';
import type { Command, CommandKind, Outcome } from '../../model/scenario.ts';
import { checkOf } from '../../properties/incidents.ts';
import { Faults } from '../../properties/questions/index.ts';
import { blocksForGood } from './checker/incidents.ts';
import type { Judge } from './checker/judge.ts';
import type { Crashes } from './wallClock/crashes.ts';
import { atOnce, hasIntervened, openIfLeft } from './wallClock/interventions.ts';

/** One command with what was seen before and after it. */
export interface TakenStep {
  readonly outcome: Outcome;
  readonly before: Observation;
  readonly after: Observation;
}

/**
 * Takes one step of a scenario on a target behind a wire, and has it judged; undefined when nobody can know what the command
 * has done, so that the scenario cannot go on.
 */
export type TakeStep = (
  session: AsyncSession,
  command: Command,
  choices: readonly number[],
  before: Observation,
  judge: Judge,
) => Promise<TakenStep | undefined>;

function isUnknowable({ do: kind }: Command, outcome: Outcome): boolean {
  return outcome.kind === 'indefinite' && !mayStayOpen.has(kind);
}

/** The target learns of a loss by a report. One that has come already is what follows the loss, not a part of it. */
const reportedLater: ReadonlySet<CommandKind> = new Set<CommandKind>(['loseReplica', 'failDisk']);

/** Whether a command by itself changes nothing that a view shows: it reads, or decides how later clones and writes fare. */
function leavesViews(command: Command): boolean {
  return Faults.isQuiet(command) || ['stallClones', 'failClones', 'failWrites'].includes(command.do);
}

/** A reader may have found a version that the look before it did not show, and a refusal is wrong only if neither look explains it. */
function needsLaterLook(command: Command, { kind }: Outcome, before: Observation, after: Observation): boolean {
  return kind === 'answered' ? before.tables !== after.tables : command.do === 'query';
}

/** Nothing happens but the command. */
export const stepInVirtualTime: TakeStep = async (session, command, choices, before, judge) => {
  const outcome = await session.apply(command, choices);
  if (isUnknowable(command, outcome)) return undefined;
  const after = await session.observe();
  feedParts(judge, command, outcome, before, after);
  return { outcome, before, after };
};

/** Has a step judged. A wait that was observed in parts counts as so many shorter waits. */
function feedParts(judge: Judge, command: Command, outcome: Outcome, before: Observation, after: Observation): void {
  const { parts = [after] } = after;
  for (const [nth, end] of parts.entries()) {
    const start = parts[nth - 1] ?? before;
    const isPart = command.do === 'advance' && end !== after;
    judge.feed(isPart ? { ...command, seconds: (end.nowMs - start.nowMs) / 1000 } : command, outcome, start, end);
  }
}

/** On a stepped system a load may wait for seconds. If a round of a daemon has changed something meanwhile, how it ended is not judged. */
export const stepInSimulation: TakeStep = async (session, command, choices, before, judge) => {
  const outcome = await session.apply(command, choices);
  if (command.do !== 'beginLoad' && isUnknowable(command, outcome)) return undefined;
  const after = await session.observe();
  if (command.do === 'advance' || after.nowMs === before.nowMs) feedParts(judge, command, outcome, before, after);
  else if (hasIntervened(command, before, after)) judge.feedBlurred(command, outcome, before, after);
  else judge.feed(command, outcome, before, atOnce(before, after));
  return { outcome, before, after };
};

/**
 * Time passes by itself: what it has brought is judged before the command, so that it is not taken for the command's doing.
 * Where something happens even then, between the command and the looks around it, how the command ended is not judged.
 *
 * @param crashes what the target may not know yet.
 */
export function stepsInRealTime(crashes: Crashes): TakeStep {
  return async (session, command, choices, earlier, judge) => {
    if (command.do === 'advance') {
      const step = await stepInVirtualTime(session, command, choices, earlier, judge);
      if (step !== undefined) crashes.enter(command, step.outcome, step.after);
      return step;
    }
    await session.prepare?.(command);
    const before = await session.observe();
    judge.pass(earlier, before);
    const outcome = await session.apply(command, choices);
    // Nobody commits a load whose beginning has failed, for whatever reason.
    if (command.do !== 'beginLoad' && isUnknowable(command, outcome)) return undefined;
    const seen = await session.observe();
    const judged = crashes.openIfUnnoticed(command, outcome, before);
    const isBlurred = hasIntervened(command, before, seen);
    if (
      reportedLater.has(command.do) ||
      (isBlurred && leavesViews(command) && !needsLaterLook(command, outcome, before, seen))
    ) {
      // What has changed is the work of time, and is judged as that.
      const unchanged = { ...before, touched: [], ended: [] };
      if (reportedLater.has(command.do)) judge.feed(command, outcome, before, unchanged);
      else judge.feedBlurred(command, openIfLeft(command, judged, seen), before, unchanged);
      judge.pass(unchanged, seen);
      crashes.enter(command, outcome, seen);
      return { outcome, before, after: seen };
    }
    const after = isBlurred ? seen : atOnce(before, seen);
    if (isBlurred) judge.feedBlurred(command, judged, before, after);
    else judge.feed(command, judged, before, after);
    crashes.enter(command, outcome, seen);
    return { outcome, before, after };
  };
}

/**
 * Waits for a step, and has the judge hear the checks inside the target. A target that fails to answer because of what they report has
 * not broken the conversation: only the scenario ends.
 */
export async function inspected(
  taking: ReturnType<TakeStep>,
  session: AsyncSession,
  judge: Judge,
  index: number,
  isLast: boolean,
): ReturnType<TakeStep> {
  const inspect = async (isEnd: boolean): Promise<void> => {
    if (session.inspect !== undefined) judge.inspect?.(await session.inspect(isEnd), index);
  };
  let step: TakenStep | undefined;
  try {
    step = await taking;
  } catch (error) {
    if (!(error instanceof TargetError) || error instanceof UnreliableError) throw error;
    await inspect(false).catch(() => Promise.reject(error));
    if (explainsSilence(judge, index)) return undefined;
    throw error;
  }
  await inspect(isLast || step === undefined);
  return step;
}

function explainsSilence({ incidents, failures }: Judge, index: number): boolean {
  return (
    incidents.some(blocksForGood) ||
    failures.some((each) => each.index === index && checkOf(each) === 'exception' && each.isKnown !== true)
  );
}
