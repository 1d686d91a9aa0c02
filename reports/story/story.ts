import { isDeepStrictEqual } from 'node:util';
import type { Counterexample, Harm, Witness } from '../../engine/index.ts';
import { FIXED_SOURCE } from '../../engine/index.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import { checkOf } from '../../properties/incidents.ts';
import { narrate } from '../narrate.ts';
import { counted } from '../text.ts';
import { type Citation, citationsFor } from './citations.ts';
import { type Course, courseOf } from './course.ts';
import { timeText } from './events.ts';
import { type Question, questionsOf } from './laws.ts';
import { naming } from './names.ts';
import { type Proof, proofOf } from './proof.ts';
import { type Topic, topicFor } from './relevance.ts';

/** A finding as every report tells it. All texts may hold what a target has said. */
export interface Story {
  readonly counterexample: Counterexample;
  /** What the property promises. */
  readonly expected: string;
  /** What happened instead, with names in the place of ids. */
  readonly seen: string;
  readonly citations: readonly Citation[];
  /** The few rows or answers that show it. */
  readonly proof: readonly Proof[];
  /** Only of a law. */
  readonly questions: readonly Question[];
  /** Only of a scenario whose rows were kept. */
  readonly course: Course | undefined;
  /** The same of the most harmful scenario. */
  readonly worst: Course | undefined;
}

/**
 * Tells a finding.
 *
 * @param expected the title of its property.
 * @param profile by which the reference runs; without one nothing is compared.
 */
export function storyOf(counterexample: Counterexample, expected: string, profile: Profile | undefined): Story {
  const { evidence, message, clauses, worst, kind, basis } = counterexample;
  const cited = citationsFor(clauses, basis);
  const citations = basis?.sentences === undefined ? nearestFirst(cited, `${expected} ${kind}`) : cited;
  const told = { counterexample, expected, citations };
  if (evidence.form === 'law') {
    const questions = profile === undefined ? [] : questionsOf(evidence.calls, profile);
    // Many messages end with the question as JSON, which is shown in a better form.
    const seen = questions.length === 0 ? message : message.replace(/: (?:\{"|\[|").*$/s, '');
    return {
      ...told,
      seen,
      proof: questions.map(({ answers }) => ({ ...answers, marked: answers.differing })),
      questions,
      course: undefined,
      worst: undefined,
    };
  }
  const seen = naming(evidence.timeline?.aliases ?? [])(withNarrated(message, evidence.scenario.commands.at(-1)));
  // No row proves an incident or a breakdown, and the reference knows nothing of its cause.
  if (checkOf(counterexample) !== undefined || isBreakdown(counterexample))
    return { ...told, seen, proof: [], questions: [], course: undefined, worst: undefined };
  const topic = topicOf({ counterexample, seen });
  const compared = (witness: Witness | undefined): Course | undefined =>
    witness?.timeline && profile && witness.trace.length > 0 ? courseOf(witness, profile, topic) : undefined;
  const course = compared(evidence);
  const proof = course === undefined ? [] : proofOf(course, topic);
  return { ...told, seen, proof, questions: [], course, worst: compared(worst) };
}

/** Some messages quote their command as JSON. */
function withNarrated(message: string, command: Command | undefined): string {
  return command === undefined ? message : message.replace(JSON.stringify(command), () => `"${narrate(command)}"`);
}

/** A property may cite several clauses: the one that shares most words with the finding comes first. */
function nearestFirst(citations: readonly Citation[], text: string): readonly Citation[] {
  const stems = text.match(/\b\w{4}/g) ?? [];
  const shared = ({ promise }: Citation): number => stems.filter((stem) => promise.includes(stem)).length;
  return citations.toSorted((left, right) => shared(right) - shared(left));
}

/** What rows are chosen by for a story. */
export function topicOf({ counterexample, seen }: Pick<Story, 'counterexample' | 'seen'>): Topic {
  return topicFor(counterexample.property, `${counterexample.kind}: ${seen}`);
}

/** Whether the slots that it is about were so before the first command: on a running cluster, an earlier scenario may have left them so. */
export function differsFromStart({ course, proof: [chief] }: Story): boolean {
  return chief?.subject === 'slots' && isDeepStrictEqual(course?.frames[0]?.rows.get(chief.name)?.cells, chief.seen);
}

/** How many commands show it; 0 for a law. */
export function lengthOf({ counterexample: { evidence } }: Story): number {
  return evidence.form === 'law' ? 0 : evidence.scenario.commands.length;
}

/** For example `3 acknowledged writes missed by a query, 40 s without writes`. */
export function harmText({ lostLoads, outageMs }: Harm): string {
  return [
    ...(lostLoads > 0 ? [`${counted(lostLoads, 'acknowledged write')} missed by a query`] : []),
    ...(outageMs > 0 ? [`${timeText(outageMs)} without writes`] : []),
  ].join(', ');
}

/** What is said of a scenario that stands as it was met. */
export const notShrunk = 'not shrunk: some steps may have no part in it';

/** How a scenario was found, and how often it showed again. */
export function originText({
  evidence,
  foundCommands,
  foundRun,
  foundSource,
  shrinkExecutions,
  repetition,
}: Counterexample): string {
  if (evidence.form === 'law') return 'Found by asking the target for one decision.';
  const again = foundSource === undefined ? 'an earlier run' : `the fixture ${foundSource}`;
  const early = foundSource === FIXED_SOURCE ? 'Found in a fixed scenario' : `Found again from ${again}`;
  const run = foundRun === 0 ? early : `Found in run ${foundRun}`;
  const shrunk = shrinkExecutions === 0 ? `, ${notShrunk}` : `, shrunk in ${counted(shrinkExecutions, 'execution')}`;
  const origin = `${counted(evidence.scenario.commands.length, 'command')}. ${run} with ${counted(foundCommands, 'command')}${shrunk}.`;
  if (repetition === undefined) return origin;
  const { runs, failures } = repetition;
  return `${origin} ${runs === 0 ? 'It could not be run again.' : `Run again ${counted(runs, 'time')}, it failed ${counted(failures, 'time')}.`}`;
}
