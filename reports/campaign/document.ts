/** Makes the document of a campaign of scenarios. */

import { unconfirmedIn } from '../../engine/index.ts';
import type { FolderContent } from '../../fixtures/files.ts';
import { jsonText } from '../../fixtures/write.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import { checkOf } from '../../properties/incidents.ts';
import { caseOf, counterexampleFiles } from '../counterexample.ts';
import type { ReportDocument, ToldFinding } from '../document/document.ts';
import { type FiledStory, type Findings, newCauses } from '../findings.ts';
import { recordingName } from '../folders/report.ts';
import { sourcesOf } from '../formats/location.ts';
import { bugReports } from '../recorded/bugReport.ts';
import { reportOf } from '../report.ts';
import { disagreementFiles } from '../stepped/disagreements.ts';
import { type Cause, causeHeading } from '../story/causes.ts';
import { citationsOf } from '../story/citations.ts';
import { stillsOf } from '../story/frames.ts';
import { headingOf } from '../story/markdown.ts';
import { storyText } from '../story/plainText.ts';
import { verdictLine, warningsOf } from '../summary.ts';
import { plain } from '../text.ts';
import { unconfirmedPath } from '../unconfirmed.ts';
import type { RuleView, TraceView } from '../view.ts';
import { COLUMNS } from '../wrapping.ts';
import { articleParts, summaryParts } from './body.ts';
import { screenParts } from './screen.ts';

/** @param recording where the recorded run is being written, on the same disk; it becomes part of the report. */
export function campaignDocument(findings: Findings, recording?: string): ReportDocument {
  const { result, complete, out, named, causes, stories } = findings;
  return {
    ...{ result, out, complete },
    wording: { clearest: newCauses(findings)[0]?.[0].counterexample.property },
    verdictLine: verdictLine(result),
    warnings: warningsOf(result),
    scope: [
      result.profile,
      ...(result.design ? ['own design'] : []),
      ...(result.target === 'memory' ? ['reference'] : []),
    ],
    columns: COLUMNS,
    sources: sourcesOf(named?.target ?? ''),
    findings: () => causes.flatMap((cause) => cause.map((story) => toldFinding(story, cause))),
    rules: () => rules(findings),
    traces: () => stories.flatMap(traceView),
    article: () => articleParts(findings),
    summary: () => summaryParts(findings),
    screen: (printing) => screenParts(findings, printing),
    json: () => reportOf(result, complete),
    drafted: () => result,
    files: () => filesOf(findings),
    stored: () => new Map(recording === undefined ? [] : [[recordingName, recording]]),
  };
}

function filesOf(findings: Findings): FolderContent {
  const { stories, result, named } = findings;
  return new Map([
    ...disagreementFiles([result.interrupted?.disagreement ?? []].flat()),
    ...unconfirmedIn(result).map((each) => [unconfirmedPath(each), jsonText(caseOf(each, result))] as const),
    ...stories.flatMap((story) =>
      [...counterexampleFiles(story, result, named)].map(([name, text]) => [`${story.folder}/${name}`, text] as const),
    ),
    ...bugReports(findings),
  ]);
}

function traceView(story: FiledStory): TraceView[] {
  const { evidence } = story.counterexample;
  if (evidence.form === 'law' || evidence.timeline === undefined) return [];
  const ends = new Map(stillsOf(evidence.timeline).map((still) => [still.step, still]));
  const states = [...ends.values()].map((still) => {
    const { command, outcome } = evidence.trace[still.step - 1] ?? {};
    return { ...still, command, outcome: outcome?.kind };
  });
  return [{ folder: story.folder, description: `${headingOf(story)}: ${story.seen}`, states }];
}

/** The clauses, and the properties that rest on none. A finding may rest on a clause that is not its property's. */
function rules({ result: { properties }, stories }: Findings): RuleView[] {
  const cited = stories.flatMap(({ citations }) => citations.map(({ clause }) => clause));
  const citations = citationsOf([...new Set([...properties.flatMap(({ clauses }) => clauses), ...cited])].sort());
  return [
    ...citations.map(({ clause, promise, heading, url }) => ({
      id: clause,
      title: promise,
      help: { url, text: `The documentation of StarRocks promises this under "${heading}": ${url}` },
    })),
    ...properties.filter(({ id }) => checkOf({ property: id }) !== undefined || isBreakdown({ property: id })),
  ];
}

function toldFinding(story: FiledStory, cause: Cause<FiledStory>): ToldFinding {
  const { property, kind, clauses, tolerated } = story.counterexample;
  const [title, text] = [plain(headingOf(story)), storyText(story)];
  return {
    level: tolerated ? 'tolerated' : 'error',
    rule: story.citations[0]?.clause ?? citationsOf(clauses)[0]?.clause ?? property,
    ...{ title, text, seen: story.seen, breaks: [property] },
    message: tolerated ? `A known deviation: ${title}.` : `${title}.\n${text}`,
    ...(story === cause[0] && { annotation: cause.length === 1 ? text : `${causeHeading(cause)}\n${text}` }),
    path: story.path,
    identity: { property, kind, clauses },
  };
}
