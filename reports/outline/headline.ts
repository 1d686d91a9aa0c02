/**
 * The sentence with which every report begins. It says what was tested and what held or broke, in words that need no
 * knowledge of the kit. Ids and counts of verdicts come after it.
 */

import { gateVerdict, type PropertyResult, type RunResult, scopesOf, subjectResults } from '../../engine/index.ts';
import { declarationsOf } from '../../model/design.ts';
import { isPartial, warningsOf } from '../summary.ts';
import { counted, plain } from '../text.ts';
import { toleratedLosses } from './losses.ts';
import { keptIn } from './promises.ts';
import { listed } from './sentences.ts';
import { subjectTitle } from './subjectTitle.ts';

/** What a workload can say better than the result does. */
export interface Wording {
  /** What was tested, as its owner would call it. */
  readonly name?: string | undefined;
  /** What it was put through, in place of its subjects. It follows "kept all 9 promises that were checked". */
  readonly trial?: string | undefined;
  /** Further sentences about a pass. */
  readonly caveat?: string | undefined;
  /** Further sentences about any verdict, on what it does not cover. */
  readonly leftOut?: string | undefined;
  /** Whether a part of what the user has named was not checked. */
  readonly isPartial?: boolean | undefined;
  /** What is wrong, in place of the promise that broke. */
  readonly harms?: string | undefined;
  /** The id of the property with the clearest finding. */
  readonly clearest?: string | undefined;
  readonly whyUnknown?: string | undefined;
}

/** That sentence, and the departures that the target has declared. It may quote the target, so each format escapes it. */
export function headlineOf(result: RunResult, wording: Wording): string {
  const { design } = result;
  const departures =
    design && ` It was checked by its own design, not by that of StarRocks: ${declarationsOf(design).join(', ')}.`;
  return `${verdictSentence(result, wording)}${wording.leftOut ?? ''}${departures ?? ''}`;
}

function verdictSentence(result: RunResult, wording: Wording): string {
  switch (gateVerdict(result)) {
    case 'conforms':
      return conformingHeadline(result, wording);
    case 'violates': {
      const opening = result.baseline === undefined ? 'Violation' : 'Worse than the baseline';
      return `${opening}: ${wording.harms ?? `${nameOf(result, wording)} ${brokenText(result, wording)}`}`;
    }
    case 'unknown':
      return `No verdict on ${nameOf(result, wording)}: ${wording.whyUnknown?.replace(/\.$/, '') ?? whyNoVerdict(result)}.`;
  }
}

/** What was tested. */
export function nameOf({ target }: RunResult, { name = target }: Wording): string {
  return name === 'memory' ? 'the built-in reference model' : plain(name, 500);
}

function conformingHeadline(result: RunResult, wording: Wording): string {
  const { trial, caveat = '' } = wording;
  const name = nameOf(result, wording);
  const kept = keptIn(result);
  const about = trial === undefined ? aboutText(testedSubjects(result)) : '';
  const hasLosses = toleratedLosses(result).length > 0;
  if (result.baseline !== undefined) {
    return `No worse than the baseline: ${name} broke no promise${about} that ${plain(result.baseline.target, 200)} keeps.${hasLosses ? ' Both lose data.' : ''}`;
  }
  const conforms = wording.isPartial ? 'Conforms in part' : 'Conforms';
  const known = result.properties.filter(({ verdict }) => verdict === 'fail').length;
  if (known > 0) {
    const failed = `${known} more failed, but only in ways that are listed as known deviations`;
    return `${conforms}, except for known bugs${hasLosses ? ', some of which lose data' : ''}: ${name} kept ${counted(kept.length, 'promise')}${about}. ${failed}.`;
  }
  const all =
    kept.length === 1
      ? `the one promise that was checked, "${kept[0]?.title}"`
      : `${kept.length === 2 ? 'both' : `all ${kept.length}`} promises that were checked${about}`;
  const sentence = `${name} kept ${all}${trial ?? ''}.${caveat}`;
  return isPartial(result)
    ? `Conforms in part: ${sentence} That is too little to certify a whole subject.`
    : `${conforms}: ${sentence}`;
}

/** Such as `broke a promise about write quorum: "..." (DU-1).` It quotes one promise, and counts the others. */
function brokenText(result: RunResult, { clearest }: Wording): string {
  const failed = result.properties.filter(({ verdict, tolerated }) => verdict === 'fail' && tolerated !== true);
  const broken = failed.find(({ id }) => id === clearest) ?? failed[0];
  if (broken === undefined) return 'broke a promise.';
  const more = failed.length > 1 ? ` ${counted(failed.length - 1, 'more promise')} broke too.` : '';
  return `broke a promise${aboutText(subjectsOf(broken, result).slice(0, 1))}: "${broken.title}" (${broken.id}).${more}`;
}

function whyNoVerdict(result: RunResult): string {
  if (result.interrupted !== undefined) return 'the target stopped answering as it should before the run was over';
  if (result.session !== undefined) return 'nothing in this session breaks a promise, but a session certifies nothing';
  const open = result.properties.filter(
    ({ level, verdict, tolerated }) => level === 'must' && tolerated !== true && verdict !== 'pass',
  );
  const held = `${counted(keptIn(result).length, 'promise')}${aboutText(testedSubjects(result))} held`;
  if (open.length > 0) return `${held}, but ${counted(open.length, 'required promise')} could not be checked`;
  return warningsOf(result).length > 0 ? `${held}, but the run was not conclusive` : 'no required promise was checked';
}

function testedSubjects(result: RunResult): readonly string[] {
  return subjectResults(result)
    .filter(({ verdict }) => verdict !== 'not checked')
    .map(({ subject }) => subjectTitle(subject, result));
}

function subjectsOf({ id }: PropertyResult, result: RunResult): readonly string[] {
  return scopesOf(result).flatMap(({ subject, own }) => (own.includes(id) ? subjectTitle(subject, result) : []));
}

/** Such as ` about write quorum`, with a space before it; empty without subjects. */
function aboutText(subjects: readonly string[]): string {
  return subjects.length === 0 ? '' : ` about ${listed(subjects)}`;
}
