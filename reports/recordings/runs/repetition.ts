import { isDeepStrictEqual } from 'node:util';
import type { Failure } from '../../../engine/index.ts';
import { type FailureKind, findingKey, type Repetition } from '../../../engine/index.ts';
import type { RecordedRun } from '../../../fixtures/runs/read.ts';
import type { Command } from '../../../model/scenario.ts';

/** A recorded run, and the failures that it shows to the judge of today. */
export interface JudgedRun {
  readonly run: RecordedRun;
  readonly failures: readonly Failure[];
  /** The properties that had something to judge. */
  readonly exercised: ReadonlySet<string>;
}

/**
 * How often a failure has shown again, in the runs that began after the first one with it had ended. Those count that show it, and
 * those that were its chance: they began with the same commands, and the property had something to judge.
 */
export function repetitionOf(finding: FailureKind, judged: readonly JudgedRun[]): Repetition {
  const shownBy = ({ failures }: JudgedRun): Failure | undefined =>
    failures.find((each) => findingKey(each) === findingKey(finding) && each.isKnown !== true);
  const [first] = judged.filter(shownBy).sort((one, other) => one.run.span[1] - other.run.span[1]);
  if (first === undefined) return { runs: 0, failures: 0 };
  const commands = startOf(first.run, (shownBy(first)?.index ?? 0) + 1);
  const isChance = ({ run, exercised }: JudgedRun): boolean =>
    exercised.has(finding.property) && isDeepStrictEqual(startOf(run, commands.length), commands);
  const later = judged.filter(({ run }) => run.span[0] > first.run.span[1]);
  const tries = later.filter((each) => shownBy(each) !== undefined || isChance(each));
  return { runs: tries.length, failures: tries.filter(shownBy).length };
}

function startOf({ events }: RecordedRun, length: number): readonly Command[] {
  return events.flatMap((event) => ('command' in event ? [event.command] : [])).slice(0, length);
}
