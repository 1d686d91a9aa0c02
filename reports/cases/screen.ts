/** Tells the findings of a search in a terminal: as a first screen, or with `--verbose` in full. */

import { join } from 'node:path';
import { type Block, type Blocks, paragraphs, section, tableBlock } from '../document/blocks.ts';
import type { Printing, ScreenParts } from '../document/document.ts';
import { LONGEST_TEXT, plain } from '../text.ts';
import { diagramLines } from './diagram.ts';
import { briefOf, changesComeFirst, gapLines } from './firstScreen.ts';
import { incidentTables } from './incidents.ts';
import type { CaseReport, ReportedFinding } from './report.ts';
import { changeSection, claimLines, errorLines, findingText, limitLists, noteText, stepLines } from './text.ts';

/** The page and the JSON have all errors. */
const MOST_ERRORS = 5;

/** About one for each fault, since the first scenarios have different faults. */
const MOST_FACTS = 8;

/** A target without histories has no table, and so no first screen. */
export function screenParts(report: CaseReport, { quiet, verbose, page, shardLine }: Printing): ScreenParts {
  const isBrief = !verbose && report.totals !== undefined;
  const facts = [report.extent, ...report.facts].map((line) => plain(line, LONGEST_TEXT));
  // A run that was refused before its first step has tried nothing, and a list of that would bury the reason.
  const { interrupted, steps } = report.record.result;
  const isRefused = !verbose && interrupted !== undefined && steps === 0;
  return {
    findings: isBrief ? firstScreen(report) : wholeFindings(report, verbose === true),
    details: [
      unbrokenList('What the histories show', claimLines(report), verbose ? undefined : MOST_FACTS),
      !isRefused && limitLists(report).map((list) => unbrokenList(...list)),
      unbrokenList('Errors of calls', errorLines(report), MOST_ERRORS),
    ],
    closing: [
      !quiet && [
        isBrief ? paragraphs(gapLines(report)) : { is: 'lines', lines: facts },
        page !== undefined && { is: 'lines', lines: [`report: ${join(report.out, page)}`] },
      ],
      { is: 'verdict', text: shardLine ?? report.verdictLine },
    ],
  };
}

function briefFinding(report: CaseReport, finding: ReportedFinding): Block {
  const { title, seen } = briefOf(report, finding);
  const { scenario } = finding;
  const isFirst = finding === report.findings[0];
  const isTolerated = finding.status === 'known' || finding.status === 'old';
  const told: Blocks = [
    title === undefined ? { is: 'text', text: seen } : { is: 'list', items: [seen] },
    scenario.diagram && { is: 'list', items: stepLines(scenario) },
    // One diagram fills most of a screen.
    isFirst && { is: 'code', language: 'text', lines: diagramLines(scenario.diagram) },
    // A command stays on one line, so that it can be pasted.
    { is: 'list', items: [scenario.proofCommand ?? finding.command], isUnbroken: true },
    isFirst && finding.debugging !== undefined && { is: 'list', items: [finding.debugging], isUnbroken: true },
  ];
  return {
    is: 'group',
    blocks: [title !== undefined && { is: 'text', text: title, style: 'strong' }, !isTolerated && told],
  };
}

function firstScreen(report: CaseReport): Blocks {
  const harms = [
    incidentTables(report.record, 'folded').map((table) => ({ ...tableBlock('Incidents', ...table), isFitted: true })),
    report.findings.map((finding) => briefFinding(report, finding)),
  ];
  return changesComeFirst(report) ? [changeSection(report), harms] : [harms, changeSection(report)];
}

function wholeFindings(report: CaseReport, isVerbose: boolean): Blocks {
  const textOf = (finding: ReportedFinding): string => {
    if (isVerbose || ['violation', 'unconfirmed', 'untried'].includes(finding.status)) return findingText(finding);
    return finding.status === 'note' ? noteText(finding) : plain(finding.heading);
  };
  return [
    incidentTables(report.record, 'whole').map((table) => tableBlock('Incidents', ...table)),
    report.findings.map((finding): Block => ({ is: 'lines', lines: textOf(finding).split('\n') })),
    changeSection(report),
  ];
}

function unbrokenList(title: string, lines: readonly string[], most = lines.length): Block {
  const rest = lines.length > most ? [`and ${lines.length - most} more in the report`] : [];
  return section(title, { is: 'list', items: [...lines.slice(0, most), ...rest], isUnbroken: true });
}
