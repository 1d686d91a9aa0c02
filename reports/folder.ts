/** Writes the report of a campaign into its folder. */

import type { CampaignResult } from '../engine/index.ts';
import { campaignDocument } from './campaign/document.ts';
import { summaryFiles, writeDocument } from './document/folder.ts';
import { findingsOf } from './findings.ts';
import { type NamedTarget, namedByAdapter } from './namedTarget.ts';
import { type Report, reportOf } from './report.ts';

/**
 * What a report has of its own run: path within its folder, and text. The same result gives the same bytes.
 *
 * @param result what the campaign gave.
 * @param complete whether the campaign has ended.
 */
export function reportFiles(result: CampaignResult, complete: boolean): ReadonlyMap<string, string> {
  const document = campaignDocument(findingsOf(result, { out: '.', named: namedByAdapter(result), complete }));
  return new Map([...summaryFiles(document, 0), ...document.files()]);
}

/**
 * Writes a report into a folder. An earlier report there is replaced, but its counterexamples are kept under `earlier/`.
 *
 * @param folder where; created if need be.
 * @param result what the campaign gave.
 * @param complete whether the campaign has ended. What is written before is kept when the process is killed, but need not
 *   survive a loss of power.
 * @param recording where the recorded run is being written, on the same disk; it becomes part of the folder.
 * @param named the target as the command line names it; found by the name of the adapter when absent.
 * @returns the report.
 * @throws OutputError when another run writes there, a file of the user's is in the way, or the folder cannot be written.
 */
export function writeReport(
  folder: string,
  result: CampaignResult,
  complete: boolean,
  recording?: string,
  named: NamedTarget | undefined = namedByAdapter(result),
): Report {
  writeDocument(campaignDocument(findingsOf(result, { out: folder, named, complete }), recording));
  return reportOf(result, complete);
}
