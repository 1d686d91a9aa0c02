/** Makes the document of a search on a target with its own kind of case. */

import { occurrencesBehind } from '../../engine/index.ts';
import { distinctOccurrences, propertiesBrokenBy } from '../../engine/search/index.ts';
import type { Drafted } from '../../fixtures/deviations/draft.ts';
import type { FolderContent } from '../../fixtures/files.ts';
import { jsonText } from '../../fixtures/write.ts';
import type { ReportDocument, ToldFinding } from '../document/document.ts';
import { reportView } from '../document/view.ts';
import { junitXml } from '../formats/junit.ts';
import { targetFile } from '../namedTarget.ts';
import { plain } from '../text.ts';
import type { ReportView, TraceView } from '../view.ts';
import { articleParts, findingMarkdown } from './body.ts';
import { includedChangeFiles, scriptsIn } from './changes.ts';
import { type HistoryPlaces, historiesIn } from './histories.ts';
import { caseJson } from './json.ts';
import type { CaseRecord } from './record.ts';
import type { CaseReport, ReportedFinding } from './report.ts';
import { screenParts } from './screen.ts';
import { findingText, LOST_FILE } from './text.ts';

/** @param histories those of the record that the folder has, when absent. */
export function caseDocument(report: CaseReport, histories?: HistoryPlaces): ReportDocument {
  const { record, result, out, complete, wording, verdictLine, findings } = report;
  const scheme = plain(record.target).replace(/:.*/, '');
  const document: ReportDocument = {
    ...{ result, out, complete, wording, verdictLine, warnings: [], scope: [scheme], suite: scheme },
    hasFirstScreen: report.totals !== undefined,
    sources: record.source === undefined ? undefined : [record.source],
    findings: () => findings.map(toldFinding),
    rules: () => result.properties.map(({ id, title }) => ({ id, title: plain(title) })),
    traces: () => findings.map(traceView),
    article: () => articleParts(report),
    screen: (printing) => screenParts(report, printing),
    json: () => caseJson(report),
    drafted: () => draftedOf(record),
    files: () => filesOf(report, reportView(document)),
    stored: () => storedOf(report, histories ?? historiesIn(out, record.histories)),
  };
  return document;
}

/** The files that such a report always has, besides those of every report. */
export const casePlaces: readonly string[] = ['report.html', 'junit.xml'];

function filesOf(report: CaseReport, view: ReportView): FolderContent {
  const changesFile = report.changes?.file;
  return new Map([
    ['report.html', view.page()],
    ['junit.xml', junitXml(view)],
    ...report.findings.flatMap((each) => [
      [`${each.folder}/fixture.json`, jsonText(each.scenario.fixture)] as const,
      [`${each.folder}/${targetFile}`, jsonText({ target: report.record.target })] as const,
      [`${each.folder}/trace.md`, findingMarkdown(report, each)] as const,
      ...(each.scenario.proof?.lost?.length
        ? [[`${each.folder}/${LOST_FILE}`, each.scenario.proof.lost.map((id) => `${plain(id)}\n`).join('')] as const]
        : []),
    ]),
    ...(changesFile ? [[changesFile.name, changesFile.text] as const] : []),
    ...scriptsIn(report.changes, report.out).map(({ name, text }) => [name, text] as const),
  ]);
}

function storedOf(report: CaseReport, histories: HistoryPlaces): HistoryPlaces {
  // The next run replaces the histories, but keeps the folders of findings.
  const ofFindings = report.findings.flatMap(({ folder, status, scenario: { proof } }) => {
    const path = status === 'violation' && proof && histories.get(proof.file);
    return path ? [[`${folder}/history.jsonl${path.endsWith('.gz') ? '.gz' : ''}`, path] as const] : [];
  });
  return new Map([...histories, ...ofFindings, ...includedChangeFiles(report.record.target, report.out)]);
}

function draftedOf({ target, result }: CaseRecord): Drafted {
  const violations = result.findings.filter(({ status }) => status === 'violation');
  const counterexamples = distinctOccurrences(occurrencesBehind(violations, result)).map(
    ({ facts, otherFaults: _, ...failure }) => ({
      ...failure,
      circumstances: [facts],
    }),
  );
  return { target, profile: 'documented-3.4', properties: [], counterexamples, interrupted: result.interrupted };
}

function toldFinding(finding: ReportedFinding): ToldFinding {
  const { property, kind } = finding.failure;
  const [title, text] = [plain(finding.heading), findingText(finding)];
  const common = {
    rule: property,
    title,
    text,
    breaks: propertiesBrokenBy(finding),
    path: finding.path,
    identity: { property, kind },
  };
  return finding.status === 'violation'
    ? { ...common, level: 'error', message: text, annotation: text }
    : { ...common, level: 'tolerated', message: title };
}

function traceView({ folder, heading, scenario }: ReportedFinding): TraceView {
  const steps = scenario.steps.map(([action = '', outcome], nth) => ({
    step: nth + 1,
    command: { do: action },
    outcome,
  }));
  return { folder, description: heading, states: [{ step: 0 }, ...steps] };
}
