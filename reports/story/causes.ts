import type { Finding } from '../../properties/campaign/index.ts';
import { counted } from '../text.ts';
import { CONTENT, differenceText, differs } from './comparison.ts';
import { firstDifferences, occasionOf } from './parting.ts';
import { differsFromStart, lengthOf, type Story, topicOf } from './story.ts';

/** Findings that probably have one cause, the clearest first. */
export type Cause<Told extends Story = Story> = readonly [Told, ...Told[]];

/** In a longer scenario unrelated bugs may meet by chance. */
const SHORT = 12;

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
  const lawClauses = new Set(stories.flatMap((story) => (lengthOf(story) === 0 ? story.counterexample.clauses : [])));
  const parents = new Map<Story | string, Story | string>();
  const rootOf = (member: Story | string): Story | string => {
    const parent = parents.get(member);
    return parent === undefined ? member : rootOf(parent);
  };
  for (const story of stories) {
    for (const clue of cluesOf(story, lawClauses))
      if (rootOf(clue) !== rootOf(story)) parents.set(rootOf(story), rootOf(clue));
  }
  const groups = new Map<Story | string, Cause<Told>>();
  for (const story of stories) {
    const group = groups.get(rootOf(story));
    groups.set(rootOf(story), group === undefined ? [story] : [...group, story]);
  }
  return [...groups.values()];
}

function cluesOf(story: Story, lawClauses: ReadonlySet<string>): string[] {
  const { counterexample, questions } = story;
  const together: readonly Finding[] = [
    counterexample,
    ...(lengthOf(story) <= SHORT ? (counterexample.alsoShows ?? []) : []),
  ];
  return [
    ...together.map(({ property, kind }) => `shows ${property} ${kind}`),
    ...questions.map(({ law }) => `asks ${law}`),
    ...counterexample.clauses.filter((clause) => lawClauses.has(clause)).map((clause) => `decides ${clause}`),
    ...partingClues(story),
    ...(differsFromStart(story) ? [`starts with ${story.proof[0]?.name}`] : []),
  ];
}

/** On which kind of command the target first differs, in which columns, and with which wrong states. */
function partingClues({ course }: Story): string[] {
  if (course?.parting === undefined || !course.seen.timeline?.isFine) return [];
  const { step, comparisons } = course.parting;
  const ways = comparisons.filter(differs).map(({ subject, expected, seen, differing }) => {
    if (expected === undefined || seen === undefined) return `${subject} ${seen === undefined ? 'missing' : 'extra'}`;
    return `${subject} ${differing.map((column) => column.split(' ')[0])}`;
  });
  const states = comparisons
    .filter(({ expected, seen, differing }) => expected && seen && differing.includes('State'))
    .map(({ subject, expected, seen }) => `${subject} is ${seen?.State} for ${expected?.State}`);
  const reads = comparisons.some(({ seen, differing }) =>
    differing.some((column) => column.startsWith(CONTENT) && seen?.[column]),
  );
  return [
    ...states,
    ...(reads ? ['reads other rows'] : []),
    `parts on ${course.seen.scenario.commands[step - 1]?.do} in ${[...new Set(ways)].sort()}`,
  ];
}
