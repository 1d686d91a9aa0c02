/** What a terminal shows of a run on any target. */

import { join } from 'node:path';
import { gateVerdict, type PropertyResult, type RunResult } from '../../engine/index.ts';
import { lackText } from '../../properties/prerequisites.ts';
import { noteLines } from '../basis.ts';
import { cyclesIn } from '../cycles.ts';
import { sightOf } from '../deviations.ts';
import { earlierFolder } from '../earlier.ts';
import { remarkLines } from '../extent.ts';
import { numeric } from '../formats/alignedTable.ts';
import { changedStatuses, oldBugSections } from '../oldBugs/sections.ts';
import { headlineOf, nameOf } from '../outline/headline.ts';
import { LOSSES, lossLines } from '../outline/losses.ts';
import { isMainPromise, keptIn, keptTitle, otherSubjectLines, uncheckedGroups } from '../outline/promises.ts';
import { lackOf, remediesOf } from '../remedies.ts';
import { sessionLines, sessionOutcome } from '../session.ts';
import { situationLines } from '../situations.ts';
import { stackLines } from '../stacks.ts';
import { untriedRaceLines } from '../story/races.ts';
import { testedSubjectLines, wouldCatchLines } from '../subjects.ts';
import { isOpen, toldVerdict, warningsOf } from '../summary.ts';
import { counted, plain } from '../text.ts';
import { type Block, type Blocks, listSection, tableBlock } from './blocks.ts';
import type { Printing, ReportDocument } from './document.ts';

const columns = ['property', 'level', 'verdict', ...numeric('exercised'), 'clauses', 'promise'];

/** Without `--verbose`, so many properties are named that were not judged for one reason. */
const IDS_NAMED = 8;

/** A run without main promises names so many of the promises that were kept. */
const PROMISES_NAMED = 5;

/** The headline, then the violations or else what was kept and not checked, and last the verdict. */
export function screenOf(document: ReportDocument, printing: Printing): Blocks {
  const { result, wording, verdictLine, warnings } = document;
  const { verbose, quiet } = printing;
  const { findings, details, closing } = document.screen(printing);
  if (quiet && !verbose) return closing;
  const isToldBelow = gateVerdict(result) === 'unknown' && verdictLine === `unknown: ${wording.whyUnknown}`;
  const headline = isToldBelow ? `No verdict on ${nameOf(result, wording)}.` : headlineOf(result, wording);
  const isBrief = document.hasFirstScreen && !verbose;
  return [
    { is: 'text', text: headline, style: 'strong' },
    paragraph(sessionLines(result, verbose)),
    findings,
    listSection(LOSSES, lossLines(result)),
    oldBugSections(result.baseline?.oldBugs, verbose ? undefined : changedStatuses),
    !isBrief && [
      result.session === undefined ? coverageBlocks(result, printing) : paragraph(sessionOutcome(result)),
      details,
    ],
    verbose && [
      tableBlock('Properties', columns, result.properties.map(cells)),
      detailsOf(document, printing).map(paragraph),
    ],
    paragraph(warnings.map((warning) => plain(warning))),
    { is: 'group', blocks: closing },
  ];
}

/** The promises that were kept, what was not checked, and the verdict on each subject of the run. */
function coverageBlocks(result: RunResult, { verbose }: Printing): Blocks {
  const isViolated = gateVerdict(result) === 'violates';
  const unchecked = [
    ...(verbose ? [] : obstacleLines(result)),
    ...(gateVerdict(result) === 'conforms' ? uncheckedGroups(result).map(({ heading }) => heading) : []),
    ...remediesOf(result),
    ...untriedRaceLines(result),
    ...otherSubjectLines(result),
  ];
  return [
    !isViolated && listSection('Promises kept', keptLines(result)),
    verbose && { is: 'lines', lines: wouldCatchLines(result), indent: 11 },
    !isViolated && listSection('Not checked', unchecked),
    paragraph(testedSubjectLines(result)),
  ];
}

/** A terminal names the main promises, or a few others if the run has none. The report has all. */
function keptLines(result: RunResult): readonly string[] {
  const kept = keptIn(result);
  // A target with subjects of its own has only main promises.
  const main = result.scopes === undefined ? kept.filter(isMainPromise) : kept;
  const named = main.length > 0 ? main : kept.slice(0, PROMISES_NAMED);
  const rest = kept.length - named.length;
  return [
    ...named.map((property) => plain(`${keptTitle(property)} (${property.id})`)),
    ...(rest === 0 ? [] : [`and ${rest} more, which the report lists`]),
  ];
}

/** Lines that a terminal breaks, with the rest of each set in. */
export function paragraph(lines: readonly string[]): Block {
  return { is: 'lines', lines, indent: 2 };
}

/** All that a certificate only counts without `--verbose`. */
function detailsOf({ result, out }: ReportDocument, { earlier = 0 }: Printing): readonly (readonly string[])[] {
  const kept = `found by earlier runs: ${counted(earlier, 'counterexample')} in ${join(out, earlierFolder)}`;
  return [
    situationLines(result),
    noteLines(result),
    ...cyclesIn(result).map(({ stacks }) => stackLines(stacks, 'brief')),
    openLines(result, result.properties, true),
    optionalLines(result),
    knownLines(result),
    remarkLines(result),
    earlier === 0 ? [] : [kept],
  ];
}

/** Why a run without a finding has no certificate: the MUSTs that are open, or else that nothing was judged. */
function obstacleLines(result: RunResult): readonly string[] {
  const { properties, bailed } = result;
  if (gateVerdict(result) !== 'unknown') return [];
  const musts = properties.filter(({ level }) => level === 'must');
  // After a finding that was withdrawn, the property that says so matters, and not all that had no chance.
  if (bailed)
    return openLines(
      result,
      properties.filter((each) => each.verdict === 'unknown'),
      false,
    );
  if (musts.some(isOpen) || warningsOf(result).length > 0) return openLines(result, musts, false);
  const told = [...openLines(result, properties, false), ...knownLines(result), ...remarkLines(result)];
  return result.session === undefined ? told : [];
}

function cells(property: PropertyResult): readonly string[] {
  const { id, level, exercised, clauses, title } = property;
  return [id, level, toldVerdict(property), String(exercised), clauses.join(','), title];
}

/** What a subject does without. */
function optionalLines({ properties, deviations }: RunResult): readonly string[] {
  const isListed = ({ id }: PropertyResult) => deviations?.notJudged.some(({ property }) => property === id);
  const left = properties.filter((each) => toldVerdict(each) === 'not checked' && !isListed(each));
  return byReason(left.map(({ id, reason = '' }) => ({ id, why: `not checked: ${plain(reason)}` })));
}

/** What is known and was seen, what was not, and what is not judged. */
function knownLines({ deviations, runs }: RunResult): readonly string[] {
  if (deviations === undefined) return [];
  return [
    ...deviations.known.map((each) => {
      const { property, kinds, reason, link } = each;
      const described = link === undefined ? '' : ` [${link}]`;
      return plain(`${property} (${kinds.join(', ')}) is known, ${sightOf(each, runs)}: ${reason}${described}`);
    }),
    ...byReason(
      deviations.notJudged.map(({ property: id, unable, reason }) => ({
        id,
        why: plain(`not checked, the target cannot do ${unable.join(', ')}: ${reason}`),
      })),
    ),
  ];
}

/** What is open because the target broke off is told by the line that says so, and a session has words of its own. */
function openLines(
  { interrupted, session }: RunResult,
  among: readonly PropertyResult[],
  isVerbose: boolean,
): readonly string[] {
  if (session !== undefined) return [];
  const open = among.filter(
    (each) => isOpen(each) && (each.reason === undefined || each.reason !== interrupted?.message),
  );
  const reasonOf = ({ unable, unshown, reason, isMain }: PropertyResult): string =>
    (unable ?? unshown) === undefined || isVerbose || isMain
      ? (reason ?? 'no reason was given')
      : lackText(lackOf(open));
  return byReason(
    open.map((each) => ({ id: each.id, why: `${each.verdict}: ${plain(reasonOf(each))}` })),
    isVerbose,
  );
}

/** One line for each reason, with the properties of which it is true. Unless `namesAll`, more than a few are only counted. */
export function byReason(
  reasons: readonly { readonly id: string; readonly why: string }[],
  namesAll = true,
): readonly string[] {
  const ids = new Map<string, string[]>();
  for (const { id, why } of reasons) ids.set(why, [...(ids.get(why) ?? []), id]);
  return [...ids].map(([why, named]) =>
    namesAll || named.length <= IDS_NAMED
      ? `${named.join(', ')} ${named.length === 1 ? 'is' : 'are'} ${why}`
      : `${named.length} properties are ${why} (--verbose names them)`,
  );
}
