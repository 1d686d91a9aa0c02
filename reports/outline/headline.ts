import { type CampaignResult, gateVerdict, type PropertyResult, subjectResults } from '../../engine/index.ts';
import { isInSuites } from '../../properties/subjects.ts';
import { type Findings, newCauses } from '../findings.ts';
import { isPartial, warningsOf } from '../summary.ts';
import { counted, plain } from '../text.ts';
import { toleratedLosses } from './losses.ts';
import { keptIn } from './promises.ts';
import { aboutText, allKeptText, brokenText } from './sentences.ts';
import { subjectTitle } from './subjectTitle.ts';

// The sentence with which every report of the reference's properties begins. It says what was tested and what held or
// broke, in words that need no knowledge of the kit. Ids and counts of verdicts come after it.

/** The first sentence of a report. It may quote the target. */
export function headlineOf(findings: Findings): string {
  const { result } = findings;
  switch (gateVerdict(result)) {
    case 'conforms':
      return conformingHeadline(result);
    case 'violates':
      return violationHeadline(findings);
    case 'unknown':
      return `No verdict on ${nameOf(result)}: ${whyNoVerdict(result)}.`;
  }
}

function nameOf({ target }: CampaignResult): string {
  return target === 'memory' ? 'the built-in reference model' : plain(target, 200);
}

function conformingHeadline(result: CampaignResult): string {
  const name = nameOf(result);
  const kept = keptIn(result);
  const about = aboutText(testedSubjects(result));
  const hasLosses = toleratedLosses(result).length > 0;
  if (result.baseline !== undefined) {
    return `No worse than the baseline: ${name} broke no promise${about} that ${plain(result.baseline.target, 200)} keeps.${hasLosses ? ' Both lose data.' : ''}`;
  }
  const known = result.properties.filter(({ verdict }) => verdict === 'fail').length;
  if (known > 0) {
    const failed = `${known} more failed, but only in ways that are listed as known deviations`;
    return `Conforms, except for known bugs${hasLosses ? ', some of which lose data' : ''}: ${name} kept ${counted(kept.length, 'promise')}${about}. ${failed}.`;
  }
  const all = allKeptText(kept, about);
  if (!isPartial(result)) return `Conforms: ${name} kept ${all}.`;
  return `Conforms in part: ${name} kept ${all}. That is too little to certify a whole subject.`;
}

function violationHeadline(findings: Findings): string {
  const { result } = findings;
  const opening = result.baseline === undefined ? 'Violation' : 'Worse than the baseline';
  const failed = result.properties.filter(({ verdict, tolerated }) => verdict === 'fail' && tolerated !== true);
  const clearest = newCauses(findings)[0]?.[0].counterexample.property;
  const broken = failed.find(({ id }) => id === clearest) ?? failed[0];
  if (broken === undefined) return `${opening}: ${nameOf(result)} broke a promise.`;
  const about = aboutText(subjectsOf(broken, result).slice(0, 1));
  return `${opening}: ${nameOf(result)} ${brokenText(broken, failed.length - 1, about)}`;
}

function whyNoVerdict(result: CampaignResult): string {
  if (result.interrupted !== undefined) return 'the target stopped answering as it should before the run was over';
  if (result.session !== undefined) return 'nothing in this session breaks a promise, but a session certifies nothing';
  const open = result.properties.filter(
    ({ level, verdict, tolerated }) => level === 'must' && tolerated !== true && verdict !== 'pass',
  );
  const held = `${counted(keptIn(result).length, 'promise')}${aboutText(testedSubjects(result))} held`;
  if (open.length > 0) return `${held}, but ${counted(open.length, 'required promise')} could not be checked`;
  return warningsOf(result).length > 0 ? `${held}, but the run was not conclusive` : 'no required promise was checked';
}

function testedSubjects(result: CampaignResult): readonly string[] {
  return subjectResults(result)
    .filter(({ verdict }) => verdict !== 'not checked')
    .map(({ subject }) => subjectTitle(subject, result));
}

function subjectsOf(property: PropertyResult, result: CampaignResult): readonly string[] {
  return subjectResults(result)
    .filter(({ subject, verdict }) => verdict !== 'not checked' && isInSuites(property, [subject]))
    .map(({ subject }) => subjectTitle(subject, result));
}
