import type { Witness } from '../../engine/index.ts';
import type { Profile } from '../../model/profile.ts';
import { type Answer, compareAnswers, compareListings } from './answers.ts';
import { type Comparison, compareRows, differs, essentials, type Matters } from './comparison.ts';
import { type Frame, framesOf } from './frames.ts';
import { type Naming, naming } from './names.ts';
import { onReference } from './reference.ts';
import { bearsOn, type Topic } from './relevance.ts';

/** How a scenario went on the target and on the reference. */
export interface Course {
  readonly seen: Witness;
  /** The same steps on the reference. Where time passed by itself, or replicas lie elsewhere, they tell nothing, and this is `seen` itself. */
  readonly expected: Witness;
  readonly frames: readonly ComparedFrame[];
  /** The first frame in which the two differ in something that bears on the finding. */
  readonly parting: ComparedFrame | undefined;
}

/** A moment, with everything in it compared: first how the command ended, then the rows. */
export interface ComparedFrame extends Frame {
  readonly comparisons: readonly Comparison[];
}

/**
 * Runs the steps of a witness on the reference, and compares.
 *
 * @param topic what is wrong. Rows that do not bear on it are never said to differ.
 */
export function courseOf(seen: Witness, profile: Profile, topic: Topic): Course {
  // The reference takes one command at a time, and cannot wait for the target's changes.
  const isTimed = seen.scenario.commands.some(({ timing }) => timing !== undefined);
  if (seen.timeline?.isRealTime || isTimed) return comparedWith(seen, seen, topic);
  const closest = onReference(seen, profile)
    .map((expected) => comparedWith(expected, seen, topic))
    .reduce((best, other) => (agreesLonger(other, best) ? other : best));
  return partsByPlacement(closest) ? comparedWith(seen, seen, topic) : closest;
}

/**
 * Whether the target has only put the replicas of a new table elsewhere. That is its right, and from then on the two cannot be compared.
 * In the last step, the placement is itself what the finding is about.
 */
function partsByPlacement({ seen, frames, parting }: Course): boolean {
  if (parting === undefined || parting === frames.at(-1)) return false;
  if (seen.scenario.commands[parting.step - 1]?.do !== 'createTable') return false;
  const replicas = parting.comparisons.filter(({ subject }) => subject === 'replica');
  const lacking = replicas.filter((row) => row.seen === undefined);
  const extra = replicas.filter((row) => row.expected === undefined);
  return lacking.length > 0 && lacking.length === extra.length;
}

function agreesLonger({ parting: one }: Course, { parting: other }: Course): boolean {
  if (one === undefined || other === undefined) return one === undefined;
  const width = ({ comparisons }: ComparedFrame): number => comparisons.filter(differs).length;
  return (one.step - other.step || one.atMs - other.atMs || width(other) - width(one)) > 0;
}

function comparedWith(expected: Witness, seen: Witness, topic: Topic): Course {
  const frames = framesOf(seen.timeline, expected.timeline);
  const sides = [sideOf(expected), sideOf(seen)] as const;
  const comparedBy = (matters: Matters): Course => {
    const compared = frames.map((frame) => {
      const answers = answersIn(frame, sides, matters, frame === frames.at(-1) ? topic.text : undefined);
      const rows = compareRows(frame.expected, frame.rows, matters).map((row) => withNames(row, sides));
      return {
        ...frame,
        comparisons: [...answers, ...withoutNoticing(rows)].map((row) =>
          bearsOn(row, topic) ? row : { ...row, differing: [] },
        ),
      };
    });
    return { seen, expected, frames: compared, parting: compared.find(({ comparisons }) => comparisons.some(differs)) };
  };
  const course = comparedBy(essentials);
  if (course.parting !== undefined) return course;
  // Times, sizes and wording differ between any two systems. They count where nothing else does and the property names them.
  return comparedBy((subject, column) =>
    topic.proving.some(([kind, ...columns]) => kind === subject && columns.includes(column)),
  );
}

/** How soon a system notices a crash or a restart is left open. Until both sides have, the status of its replicas tells nothing. */
function withoutNoticing(rows: readonly Comparison[]): readonly Comparison[] {
  const disputed = rows
    .filter(({ subject, differing }) => subject === 'backend' && differing.includes('State'))
    .flatMap(({ owners }) => owners);
  return rows.map((row) =>
    row.subject === 'replica' && row.owners.some((owner) => disputed.includes(owner))
      ? { ...row, differing: row.differing.filter((column) => column !== 'Status') }
      : row,
  );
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

/** Whether there is a run on the reference to show beside that on the target. */
export function isCompared(course: Course | undefined): boolean {
  return course === undefined || course.expected !== course.seen;
}
