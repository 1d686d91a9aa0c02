import type { Finding } from '../../properties/campaign/index.ts';
import { counted } from '../text.ts';
import { differenceText } from './comparison.ts';
import { firstDifferences, occasionOf } from './parting.ts';
import { differsFromStart, lengthOf, type Story, topicOf } from './story.ts';

/** Findings that probably have one cause, the clearest first. */
export type Cause<Told extends Story = Story> = readonly [Told, ...Told[]];

/** In a longer scenario unrelated bugs may meet by chance. */
const SHORT = 12;

/** A cause is told with no more exceptions than two findings can have. */
const MOST_EXCEPTIONS = 6;

/** Groups findings by their probable cause. Known deviations come last, and never hide a new finding among them. */
export function causesOf<Told extends Story>(stories: readonly Told[]): Cause<Told>[] {
  const sorted = stories.toSorted(byClarity);
  const isKnown = (story: Story): boolean => story.counterexample.tolerated === true;
  return [...connected(sorted.filter((story) => !isKnown(story))), ...connected(sorted.filter(isKnown))];
}

/** For example `8 findings, probably one cause: …`. */
export function causeText(cause: Cause): string {
  const [clearest] = cause;
  return cause.length === 1
    ? clearest.seen
    : `${counted(cause.length, 'finding')}, probably one cause: ${guess(clearest)}`;
}

/** The finding that is told for a whole cause. It may have shown late, so it takes the exceptions of those that are only named. */
export function representativeOf<Told extends Story>(cause: Cause<Told>): Told {
  const [clearest] = cause;
  const exceptions = [...new Set(cause.flatMap(({ counterexample }) => counterexample.exceptions ?? []))];
  return {
    ...clearest,
    counterexample: { ...clearest.counterexample, exceptions: exceptions.slice(0, MOST_EXCEPTIONS) },
  };
}

/** Only where every moment was seen is the first difference likely to be the cause. */
function guess(story: Story): string {
  const { course } = story;
  const [first] = course === undefined ? [] : firstDifferences(course, topicOf(story));
  if (course?.parting === undefined || first === undefined || !course.seen.timeline?.isFine) return story.seen;
  return `${occasionOf(course, course.parting)}, ${differenceText(first)}`;
}

/** A wrong answer to one question is clearest; then the shortest scenario, the smallest, and the quickest to fail. */
function byClarity(left: Story, right: Story): number {
  const delay = ({ course }: Story): number =>
    course?.parting ? course.frames.length - course.frames.indexOf(course.parting) : 0;
  const size = ({ course }: Story): number => course?.frames.at(-1)?.rows.size ?? 0;
  return lengthOf(left) - lengthOf(right) || size(left) - size(right) || delay(left) - delay(right);
}

/** The groups of findings that are linked by common clues, in the order of their first members. */
function connected<Told extends Story>(stories: readonly Told[]): Cause<Told>[] {
  const parents = new Map<Story | string, Story | string>();
  const rootOf = (member: Story | string): Story | string => {
    const parent = parents.get(member);
    return parent === undefined ? member : rootOf(parent);
  };
  for (const story of stories) {
    for (const clue of cluesOf(story)) if (rootOf(clue) !== rootOf(story)) parents.set(rootOf(story), rootOf(clue));
  }
  const groups = new Map<Story | string, Cause<Told>>();
  for (const story of stories) {
    const group = groups.get(rootOf(story));
    groups.set(rootOf(story), group === undefined ? [story] : [...group, story]);
  }
  return [...groups.values()];
}

/** Two failures in one scenario may be chance. They are taken for one only where the same row proves both. */
function cluesOf(story: Story): string[] {
  const { counterexample, questions, proof } = story;
  const others = lengthOf(story) <= SHORT ? (counterexample.alsoShows ?? []) : [];
  const keyOf = ({ property, kind }: Finding): string => `${property} ${kind}`;
  const pairs = others.map((other) => [keyOf(counterexample), keyOf(other)].sort().join(' with '));
  return [
    ...pairs.flatMap((pair) => proof.map(({ name }) => `${pair} by ${name}`)),
    ...questions.map(({ law }) => `asks ${law}`),
    ...partingClues(story),
    ...(differsFromStart(story) ? [`starts with ${proof[0]?.name}`] : []),
  ];
}

/** On which occasion the target first differs, and in which columns of which kind of row. That a row is extra or missing says too little. */
function partingClues(story: Story): string[] {
  const { course } = story;
  if (course?.parting === undefined || !course.seen.timeline?.isFine) return [];
  const [first] = firstDifferences(course, topicOf(story));
  if (first?.expected === undefined || first.seen === undefined) return [];
  const { subject, differing, expected, seen } = first;
  const ways = differing.map((column) =>
    /^(State|Status|Outcome)$/.test(column) ? `${seen[column]} for ${expected[column]}` : column.split(' ')[0],
  );
  return [`parts on ${course.seen.scenario.commands[course.parting.step - 1]?.do} in ${subject} ${[...new Set(ways)]}`];
}
