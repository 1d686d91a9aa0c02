/** How the tests of `conformance` end. The records of the campaign decide that, as they decide the exit code of `certify`. */

import { type CampaignResult, type FailureKind, type PropertyResult, runRecords } from '../../engine/index.ts';
import { fold, WHOLE_RUN, waived } from '../../engine/search/index.ts';
import { properties } from '../../properties/catalog.ts';
import { subjectDefinitions } from '../../properties/subjects.ts';
import { noteLines } from '../basis.ts';
import { type FiledStory, type Findings, newCauses } from '../findings.ts';
import { additionsFor } from '../remedies.ts';
import type { Cause } from '../story/causes.ts';
import { failureTitle } from '../story/kinds.ts';
import { storyText } from '../story/plainText.ts';
import { warningsOf } from '../summary.ts';
import { plain } from '../text.ts';

/** How a property ended, as a test says it. One that `waits` is skipped, since another test fails for the cause. */
export type Ending =
  { readonly kind: 'pass' } | { readonly kind: 'note' | 'skip' | 'waits' | 'fail'; readonly why: string };

function isBeyondSystem({ tolerated, unable, unshown }: PropertyResult): boolean {
  return !tolerated && (unable ?? unshown) !== undefined;
}

/**
 * The main promises that the system gives no chance, if their subject was chosen or is all that the run is about.
 * @param isPart whether other files judge the rest of the properties.
 */
function lackingMainPromises({ properties: judged }: CampaignResult, isPart: boolean): readonly PropertyResult[] {
  const subjects = Object.values(subjectDefinitions).filter(({ main }) => judged.some(({ id }) => main.includes(id)));
  const only = subjects.length === 1 && !isPart ? subjects.flatMap(({ main }) => main) : [];
  return judged.filter((each) => (each.isMain || only.includes(each.id)) && isBeyondSystem(each));
}

/** Tests differ from `certify` in one waiver: a system need not have the commands for any but its main promises. */
function foldedForTests(result: CampaignResult, isPart: boolean) {
  const main = lackingMainPromises(result, isPart);
  const excused = result.properties.filter((each) => isBeyondSystem(each) && !main.includes(each)).map(({ id }) => id);
  return fold(runRecords(result).map((record) => (excused.includes(record.promise) ? waived(record) : record)));
}

/** How the test of a property ends. A waived record skips it, and any other that is no pass fails it or the test of its cause. */
export function endingOf(id: string, judged: Findings, isPart = false): Ending {
  const { result } = judged;
  const property = result.properties.find((each) => each.id === id);
  const { verdict, promises } = foldedForTests(result, isPart);
  const record = promises.get(id);
  if (property === undefined || record === undefined)
    return { kind: 'skip', why: 'not checked: the system cannot run the suite of this property' };
  if (record.is === 'violated' && !record.isWaived)
    return { kind: 'fail', why: findingsText(judged, (failure) => failure.property === id) };
  const known = property.tolerated === true ? whyKnown(property, judged) : '';
  if (known !== '') return { kind: 'skip', why: `known: ${known}` };
  if (result.bailed && verdict === 'fail') return { kind: 'waits', why: 'the search ended at the first failure' };
  if (record.is === 'checked') return endingOfPass(property);
  const reason = plain(record.text ?? 'no reason was given');
  if (record.isWaived) return { kind: 'skip', why: `not checked: ${reason}` };
  // A bug often keeps scenarios from their goals, and a further failure would look like a further bug.
  if (verdict === 'fail') return { kind: 'waits', why: `not checked, and another property is violated: ${reason}` };
  if (record.reasonId === 'interrupted' || isBeyondSystem(property))
    return { kind: 'waits', why: `not checked, for which the first test fails: ${reason}` };
  return { kind: 'fail', why: `${property.verdict}: ${reason}` };
}

function endingOfPass(property: PropertyResult): Ending {
  if (property.unconfirmed === true) return { kind: 'skip', why: `unconfirmed: ${plain(property.reason ?? '')}` };
  if (property.notes === undefined) return { kind: 'pass' };
  // A note takes nothing from a promise of the documentation. A property that is only about a habit has not held, though.
  const isHabit = properties.find(({ id }) => id === property.id)?.basis?.is === 'convention';
  return { kind: isHabit ? 'skip' : 'note', why: noteLines({ properties: [property] }).join('\n') };
}

/**
 * Why a campaign says nothing about its system, where the test of no property tells that.
 * @param isPart whether other files judge the rest of the properties.
 */
export function whyNoVerdict(result: CampaignResult, isPart: boolean): string | undefined {
  if (result.interrupted !== undefined) return plain(`the system broke off: ${result.interrupted.message}`);
  const { verdict, promises } = foldedForTests(result, isPart);
  if (verdict === 'pass' || verdict === 'fail') return undefined;
  if (promises.get(WHOLE_RUN)?.reasonId === 'unfinished') return plain(warningsOf(result).join('; '));
  const main = lackingMainPromises(result, isPart);
  if (main.length > 0)
    return [
      ...main.map(({ id, title }) => `a main promise was not checked: ${id}, ${title}`),
      ...additionsFor(main),
    ].join('\n');
  const hasEvidence = promises.values().some(({ is, isWaived }) => is === 'checked' && !isWaived);
  return hasEvidence ? undefined : 'none of the properties that a pass needs had anything to check';
}

function whyKnown({ id }: PropertyResult, { result: { deviations } }: Findings): string {
  const known = (deviations?.known ?? []).filter(({ property, seen }) => property === id && seen);
  const notJudged = (deviations?.notJudged ?? []).filter(({ property }) => property === id);
  return [...known, ...notJudged].map(({ reason }) => plain(reason)).join('; ');
}

/** Tells each cause that has such a failure. The tests of one cause get the same text, which vitest then prints only once. */
export function findingsText(judged: Findings, isMeant: (failure: FailureKind) => boolean): string {
  return newCauses(judged)
    .filter((cause) => cause.some(({ counterexample }) => isMeant(counterexample)))
    .map((cause) => causeText(cause, judged.result.bailed === true))
    .join('\n\n');
}

function causeText([told, ...others]: Cause<FiledStory>, hasBailed: boolean): string {
  const titles = others.map(({ counterexample }) => plain(failureTitle(counterexample))).join(', ');
  return [
    plain(failureTitle(told.counterexample)),
    storyText(told),
    ...(others.length === 0 ? [] : [`Also failed, probably by the same cause: ${titles}`]),
    ...(hasBailed ? ['To search for more failures, give conformance() the option bail: false'] : []),
  ].join('\n');
}
