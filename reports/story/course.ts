import type { Profile } from '../../model/profile.ts';
import type { Witness } from '../../properties/campaign/index.ts';
import { type Answer, compareAnswers, compareListings } from './answers.ts';
import { type Comparison, compareRows, differs, essentials, everything, type Matters } from './comparison.ts';
import { type Frame, framesOf } from './frames.ts';
import { type Naming, naming } from './names.ts';
import { onReference } from './reference.ts';
import { speaksOf } from './relevance.ts';

/** How a scenario went on the target and on the reference. */
export interface Course {
  readonly seen: Witness;
  readonly expected: Witness;
  readonly frames: readonly ComparedFrame[];
  /** The first frame in which the two differ. */
  readonly parting: ComparedFrame | undefined;
}

/** A moment, with everything in it compared: first how the command ended, then the rows. */
export interface ComparedFrame extends Frame {
  readonly comparisons: readonly Comparison[];
}

/**
 * Runs the steps of a witness on the reference, and compares.
 *
 * @param message what is wrong, which decides the columns that are shown of a listing.
 */
export function courseOf(seen: Witness, profile: Profile, message: string): Course {
  return onReference(seen, profile)
    .map((expected) => comparedWith(expected, seen, message))
    .reduce((best, other) => (agreesLonger(other, best) ? other : best));
}

function agreesLonger({ parting: one }: Course, { parting: other }: Course): boolean {
  if (one === undefined || other === undefined) return one === undefined;
  const width = ({ comparisons }: ComparedFrame): number => comparisons.filter(differs).length;
  return (one.step - other.step || one.atMs - other.atMs || width(other) - width(one)) > 0;
}

function comparedWith(expected: Witness, seen: Witness, message: string): Course {
  const frames = framesOf(seen.timeline, expected.timeline);
  const sides = [sideOf(expected), sideOf(seen)] as const;
  const comparedBy = (matters: Matters): Course => {
    const compared = frames.map((frame) => {
      const answers = answersIn(frame, sides, matters, frame === frames.at(-1) ? message : undefined);
      const rows = compareRows(frame.expected, frame.rows, matters).map((row) => withNames(row, sides));
      return { ...frame, comparisons: [...answers, ...rows] };
    });
    return { seen, expected, frames: compared, parting: compared.find(({ comparisons }) => comparisons.some(differs)) };
  };
  // A target behind a wire differs from the reference in many harmless ways: only what the finding speaks of counts.
  const course = comparedBy((subject, column) => {
    const isTopic = subject === 'answer' || speaksOf(message, subject);
    return subject === 'score' ? isTopic : essentials(subject, column) && (isTopic || seen.timeline?.isFine === true);
  });
  return course.parting === undefined ? comparedBy(everything) : course;
}

type Side = Witness & { readonly named: Naming };
type Sides = readonly [expected: Side, seen: Side];

function sideOf(witness: Witness): Side {
  return { ...witness, named: naming(witness.timeline?.aliases ?? []) };
}

/** Listings are full of incidental differences: their rows are compared only in the step that `message` is about. */
function answersIn({ step, isEnd }: Frame, sides: Sides, matters: Matters, message: string | undefined): Comparison[] {
  const [expected, seen] = sides.map(({ trace, named }): Answer | undefined => {
    const outcome = trace[step - 1]?.outcome;
    return outcome && { outcome, named };
  });
  if (!isEnd || expected === undefined || seen === undefined) return [];
  return [
    compareAnswers(expected, seen, matters),
    ...(message === undefined ? [] : compareListings(expected, seen, message)),
  ];
}

function withNames(row: Comparison, [expected, seen]: Sides): Comparison {
  const named = (cells: Comparison['seen'], side: Side): Comparison['seen'] =>
    cells?.Error === undefined ? cells : { ...cells, Error: side.named(cells.Error) };
  return { ...row, expected: named(row.expected, expected), seen: named(row.seen, seen) };
}
