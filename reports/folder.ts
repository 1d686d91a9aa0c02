import { expectReplaceable, replaceFolder } from '../fixtures/files.ts';
import { jsonText } from '../fixtures/write.ts';
import type { CampaignResult } from '../properties/campaign/index.ts';
import { counterexampleFiles } from './counterexample.ts';
import { beginRun, earlierFindings } from './earlier.ts';
import { reportMarkdown } from './markdown.ts';
import { type NamedTarget, namedByAdapter } from './namedTarget.ts';
import { foldersOf, type Report, reportOf } from './report.ts';

/** The recorded run within a report. */
export const recordingName = 'recording.jsonl.gz';

const ownFile =
  /^(report\.(json|md)|recording\.jsonl\.gz|(counterexamples|earlier)\/[A-Za-z0-9-]+\/(fixture\.json|law\.json|trace\.md|transcript\.sql|regression\.test\.ts|package\.json))$/;

/**
 * What a report has of its own run: path within its folder, and text. The same result gives the same bytes.
 *
 * @param result what the campaign gave.
 * @param complete whether the campaign has ended.
 */
export function reportFiles(result: CampaignResult, complete: boolean): ReadonlyMap<string, string> {
  return new Map([...summaryFiles(result, complete, 0), ...counterexamplesOf(result, namedByAdapter(result))]);
}

function summaryFiles(result: CampaignResult, complete: boolean, earlier: number): ReadonlyMap<string, string> {
  const report = reportOf(result, complete);
  return new Map([
    ['report.json', jsonText(report)],
    ['report.md', reportMarkdown(result, report.counterexamples, { complete, earlier })],
  ]);
}

function counterexamplesOf(result: CampaignResult, named: NamedTarget | undefined): ReadonlyMap<string, string> {
  const folders = foldersOf(result.counterexamples);
  return new Map(
    result.counterexamples.flatMap((counterexample, nth) =>
      [...counterexampleFiles(counterexample, result, named)].map(
        ([name, text]) => [`${folders[nth]}/${name}`, text] as const,
      ),
    ),
  );
}

/**
 * Writes a report as one folder. An earlier report there is replaced, but its counterexamples are kept under `earlier/`.
 *
 * @param folder where; created if need be.
 * @param result what the campaign gave.
 * @param complete whether the campaign has ended. What is written before is kept when the process is killed, but need not
 *   survive a loss of power.
 * @param recording where the recorded run is being written, on the same disk; it becomes part of the folder.
 * @param named the target as the command line names it; found by the name of the adapter when absent.
 * @returns the report.
 * @throws OutputError when the folder holds anything else than a report, keeps too much already, or cannot be written; then it is
 *   as it was.
 */
export function writeReport(
  folder: string,
  result: CampaignResult,
  complete: boolean,
  recording?: string,
  named: NamedTarget | undefined = namedByAdapter(result),
): Report {
  const linked = new Map(recording === undefined ? [] : [[recordingName, recording]]);
  const counterexamples = counterexamplesOf(result, named);
  const earlier = earlierFindings(folder, counterexamples, complete);
  const files = new Map([...summaryFiles(result, complete, earlier.count), ...counterexamples]);
  replaceFolder(folder, files, { mayReplace: isReportFile, durable: complete, linked, kept: earlier.files });
  return reportOf(result, complete);
}

/**
 * Makes sure, before anything is judged, that the report of a new run can be written there.
 *
 * @param folder where; it need not exist.
 * @throws OutputError when it cannot.
 */
export function expectReportFolder(folder: string): void {
  expectReplaceable(folder, isReportFile);
  beginRun(folder);
}

/** Whether a file of that path within a folder belongs to a report, and may be replaced by the next one. */
function isReportFile(path: string): boolean {
  return path === 'shard.json' || ownFile.test(path);
}
