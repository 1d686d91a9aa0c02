/** What people read of a run on any target: the whole article, and the summary of a job. */

import { gateVerdict, type PropertyResult, type RunResult } from '../../engine/index.ts';
import { noteLines, skippedText } from '../basis.ts';
import { cycleSection, cyclesIn } from '../cycles.ts';
import { deviationSections } from '../deviations.ts';
import { remarkLines } from '../extent.ts';
import { html, toldTones } from '../html/markup.ts';
import { changedStatuses, oldBugSections } from '../oldBugs/sections.ts';
import { headlineOf } from '../outline/headline.ts';
import { LOSSES, lossLines } from '../outline/losses.ts';
import { keptGroups, otherSubjectLines, uncheckedGroups } from '../outline/promises.ts';
import { remediesOf } from '../remedies.ts';
import { situationSection } from '../situations.ts';
import { untriedRaceLines } from '../story/races.ts';
import { subjectSection } from '../subjects.ts';
import { toldVerdict, verdictText } from '../summary.ts';
import { capitalized, counted } from '../text.ts';
import { toleratedSection } from '../tolerated.ts';
import { verdictTones } from '../view.ts';
import {
  type Block,
  type Blocks,
  foldedBlocks,
  listSection,
  onPage,
  paragraphs,
  section,
  tableBlock,
} from './blocks.ts';
import type { Article, ReportDocument } from './document.ts';

/**
 * The findings, the promises that were kept or not checked, and every property. What is known comes last.
 * @param earlier how many counterexamples of earlier runs are kept in the same folder.
 */
export function articleOf(document: ReportDocument, earlier = 0): Article {
  const { result } = document;
  const { lead, findings, known, details, footer } = document.article();
  const gaps = [...remediesOf(result), ...untriedRaceLines(result), ...otherSubjectLines(result)];
  const promises = [
    section('Promises kept', { is: 'promises', state: 'kept', groups: keptGroups(result) }),
    section(
      'Not checked',
      { is: 'promises', state: 'open', groups: uncheckedGroups(result) },
      paragraphs(gaps.map(capitalized)),
    ),
    subjectSection(result),
  ];
  const rest = [
    listSection('Notes', noteLines(result)),
    cycleSection(cyclesIn(result)),
    listSection('Remarks', remarkLines(result)),
    situationSection(result),
    toleratedSection(result),
    deviationSections(result.deviations, result.runs),
    known,
    propertySection(result),
  ];
  const keptEarlier = `Runs before this one have found ${counted(earlier, 'other counterexample')}. They stay, also when the bug is gone, until you delete them from`;
  return withHead(document, lead, [
    findings,
    listSection(LOSSES, lossLines(result)),
    oldBugSections(result.baseline?.oldBugs),
    document.hasFirstScreen
      ? [onPage(() => html`<h2>Details</h2>`), foldedBlocks('The promises', promises, rest), details]
      : [promises, details, rest],
    earlier > 0 && section('Earlier runs', { is: 'link', lead: keptEarlier, path: 'earlier' }),
    footer,
  ]);
}

/** The summary of a job stands apart from the report, so it links to none of its files. */
export function summaryOf(document: ReportDocument): Article {
  const { result } = document;
  const parts = document.summary?.();
  if (parts === undefined) return articleOf(document);
  return withHead(document, parts.lead, [
    parts.findings,
    listSection(LOSSES, lossLines(result)),
    oldBugSections(result.baseline?.oldBugs, changedStatuses),
    subjectSection(result),
  ]);
}

function withHead({ result, wording }: ReportDocument, lead: Blocks, body: Blocks): Article {
  const extent = wording.isPartial && gateVerdict(result) === 'conforms' ? ' in part' : '';
  const title = `${verdictText(result)}${extent}: ${result.target}`;
  return { tone: verdictTones[gateVerdict(result)], title, headline: headlineOf(result, wording), lead, body };
}

/** The worst verdicts come first. */
function propertySection({ properties, interrupted }: RunResult): Block {
  const rows = Object.keys(toldTones)
    .flatMap((verdict) => properties.filter((each) => toldVerdict(each) === verdict))
    .map((each) => propertyCells(each, interrupted?.message));
  const table = tableBlock(
    'Properties',
    ['property', 'clauses', 'level', 'verdict', 'exercised', 'what it promises'],
    rows,
  );
  return section('Properties', foldedBlocks('Each property with its verdict', table));
}

/** A reason that stands above the table, or in a finding, is not repeated. */
function propertyCells(property: PropertyResult, told: string | undefined): readonly string[] {
  const { id, clauses, level, exercised, title, reason } = property;
  const why = reason === undefined || reason === told || property.verdict === 'fail' ? '' : ` (${reason})`;
  return [
    id,
    clauses.join(', '),
    level,
    toldVerdict(property),
    String(exercised),
    `${title}${why}${skippedText(property)}`,
  ];
}
