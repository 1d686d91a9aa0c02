import { type Counterexample, findingKey, harmRank } from '../../engine/index.ts';
import { checkOf } from '../../properties/incidents.ts';
import { counted } from '../text.ts';
import { differenceText } from './comparison.ts';
import { kindText } from './kinds.ts';
import { firstDifferences, occasionOf } from './parting.ts';
import { differsFromStart, lengthOf, type Story, topicOf } from './story.ts';

/** Findings that probably have one cause, the clearest first. */
export type Cause<Told extends Story = Story> = readonly [Told, ...Told[]];

/** In a longer scenario unrelated bugs may meet by chance. */
const SHORT = 20;

/** A cause is told with no more exceptions than two findings can have. */
const MOST_EXCEPTIONS = 6;

/**
 * Groups findings by their probable cause, the most harmful first. Known deviations come last, and never hide a new finding among them.
 *
 * @param hasBailed whether the search has ended at its first failure.
 */
export function causesOf<Told extends Story>(stories: readonly Told[], hasBailed = false): Cause<Told>[] {
  const sorted = stories.toSorted(byClarity);
  const isKnown = (story: Story): boolean => story.counterexample.tolerated === true;
  const rank = (cause: Cause): number => Math.min(...cause.map(({ counterexample }) => harmRank(counterexample)));
  const fresh = connected(sorted.filter((story) => !isKnown(story))).toSorted((one, other) => rank(one) - rank(other));
  return [...(hasBailed ? aroundShrunk(fresh) : fresh), ...connected(sorted.filter(isKnown))];
}

/** Where only the first failure was shrunk, what has failed beside it is named with it. */
function aroundShrunk<Told extends Story>(causes: readonly Cause<Told>[]): readonly Cause<Told>[] {
  const stories = causes.flat();
  const [shrunk, ...further] = stories.filter(({ counterexample }) => counterexample.shrinkExecutions > 0);
  if (shrunk === undefined || further.length > 0) return causes;
  return [[shrunk, ...stories.filter((story) => story !== shrunk)]];
}

/** The heading of a cause whose clearest finding follows in full, for example `1 probable cause, 4 failures in 3 properties`. */
export function causeHeading(cause: Cause): string {
  const { size } = new Set(cause.map(({ counterexample }) => counterexample.property));
  const properties = size === 1 ? '1 property' : `${size} properties`;
  return cause.length === 1 ? '1 failure' : `1 probable cause, ${counted(cause.length, 'failure')} in ${properties}`;
}

/** A cause in one sentence, for where its findings are only named. */
export function causeText(cause: Cause): string {
  const [clearest] = cause;
  return cause.length === 1 ? clearest.seen : `${causeHeading(cause)}: ${guess(clearest)}`;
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
  if (course?.parting === undefined || first === undefined || !course.seen.timeline?.isFine)
    return story.questions.length > 0 ? story.seen : kindText(story.counterexample);
  return `${occasionOf(course, course.parting)}, ${differenceText(first)}`;
}

/** A stack is clearest, or a wrong answer to one question; then the shortest scenario, the smallest, and the quickest to fail. */
function byClarity(left: Story, right: Story): number {
  const delay = ({ course }: Story): number =>
    course?.parting ? course.frames.length - course.frames.indexOf(course.parting) : 0;
  const size = ({ course }: Story): number => course?.frames.at(-1)?.rows.size ?? 0;
  const stack = ({ counterexample }: Story): number => Number(counterexample.stacks !== undefined);
  return (
    stack(right) - stack(left) ||
    lengthOf(left) - lengthOf(right) ||
    size(left) - size(right) ||
    delay(left) - delay(right)
  );
}

/** The groups of findings that are linked by common clues, in the order of their first members. */
function connected<Told extends Story>(stories: readonly Told[]): Cause<Told>[] {
  const parents = new Map<Story | string, Story | string>();
  const rootOf = (member: Story | string): Story | string => {
    const parent = parents.get(member);
    return parent === undefined ? member : rootOf(parent);
  };
  for (const story of stories) {
    for (const clue of cluesOf(story, stories))
      if (rootOf(clue) !== rootOf(story)) parents.set(rootOf(story), rootOf(clue));
  }
  const groups = new Map<Story | string, Cause<Told>>();
  for (const story of stories) {
    const group = groups.get(rootOf(story));
    groups.set(rootOf(story), group === undefined ? [story] : [...group, story]);
  }
  return [...groups.values()];
}

/** What findings of one cause are likely to have in common. */
function cluesOf(story: Story, all: readonly Story[]): string[] {
  const { questions, proof } = story;
  return [
    ...companyClues(story, all),
    ...incidentClues(story, all),
    ...decisionClues(story, all),
    ...questions.map(({ law }) => `asks ${law}`),
    ...partingClues(story),
    ...(differsFromStart(story) ? [`starts with ${proof[0]?.name}`] : []),
  ];
}

/**
 * A short scenario has little but what its failure needs. If it shows another finding too, that is likely to be on the way to it,
 * unless the two are about different kinds of rows. Notes link nothing: a system may have one in every scenario.
 */
function companyClues(story: Story, all: readonly Story[]): string[] {
  const { counterexample, proof } = story;
  const found = new Set(all.map((each) => each.counterexample.property));
  const others = lengthOf(story) <= SHORT ? (counterexample.alsoShows ?? []) : [];
  const shown = [counterexample, ...others].filter(({ property }) => found.has(property));
  // In real time scenarios are hardly shrunk, and a release shows several bugs in one, so only the very same row links two findings.
  if (counterexample.evidence.form === 'scenario' && counterexample.evidence.timeline?.isRealTime)
    return others.flatMap((other) =>
      proof.map(({ name }) => `${[counterexample, other].map(findingKey).sort().join(' with ')} by ${name}`),
    );
  const subjects = proof.map(({ subject }) => subject);
  // One property judges the answers to many statements, so an answer links only failures of one kind.
  return shown.flatMap((each) =>
    subjects.map((subject) => `shows ${subject === 'answer' ? findingKey(each) : each.property} by ${subject}`),
  );
}

/** An incident in the short scenario of another finding is likely to be its cause. */
function incidentClues(story: Story, all: readonly Story[]): string[] {
  const { counterexample } = story;
  const incidents = all
    .map((each) => each.counterexample)
    .filter((each) => checkOf(each) !== undefined)
    .map(findingKey);
  const shown = [counterexample, ...(lengthOf(story) <= SHORT ? (counterexample.alsoShows ?? []) : [])];
  return shown.map(findingKey).filter((key) => incidents.includes(key));
}

/** A decision that is wrong when it is asked for is wrong in scenarios too. */
function decisionClues({ counterexample }: Story, all: readonly Story[]): string[] {
  const laws = all.map((each) => each.counterexample).filter(({ evidence }) => evidence.form === 'law');
  const isAbout = (law: Counterexample): boolean => law.clauses.every((id) => counterexample.clauses.includes(id));
  const causes = laws.includes(counterexample) ? [counterexample] : laws.filter(isAbout).slice(0, 1);
  return causes.map((law) => `decided by ${findingKey(law)}`);
}

/** On which occasion the target first differs, and in which columns of which kind of row. That a row is extra or missing says too little. */
function partingClues(story: Story): string[] {
  const { course } = story;
  if (course?.parting === undefined) return [];
  const occasion = course.seen.scenario.commands[course.parting.step - 1]?.do;
  // Within a wait that was not seen second by second, the first difference may be a late effect of anything.
  if (!course.seen.timeline?.isFine && (occasion === 'advance' || course.seen.timeline?.isRealTime)) return [];
  const [first] = firstDifferences(course, topicOf(story));
  if (first?.expected === undefined || first.seen === undefined) return [];
  const { subject, differing, expected, seen } = first;
  const ways = differing.map((column) =>
    /^(State|Status|Outcome)$/.test(column) ? `${seen[column]} for ${expected[column]}` : column.split(' ')[0],
  );
  return [`parts on ${occasion} in ${subject} ${[...new Set(ways)]}`];
}
