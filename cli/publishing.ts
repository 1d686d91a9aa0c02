/** The end of every run that certifies a target: its report is written, its document printed, and its records give the exit code. */

import { runRecords } from '../engine/index.ts';
import { fold, type Shard, shardRecords } from '../engine/search/index.ts';
import type { Drafting } from '../fixtures/deviations/draft.ts';
import { sumOf } from '../model/util/lists.ts';
import type { Printing, ReportDocument } from '../reports/document/document.ts';
import { writeDocument } from '../reports/document/folder.ts';
import { screenText } from '../reports/document/terminal.ts';
import { reportView } from '../reports/document/view.ts';
import { countEarlier } from '../reports/earlier.ts';
import { plain } from '../reports/text.ts';
import { type DeviationOptions, writeFound } from './certifying/deviations.ts';
import type { Io } from './context.ts';
import { exitOf } from './exits.ts';
import { announce, formatFiles, type ReportingOptions } from './reporting.ts';
import { displayOf } from './terminal.ts';

export type PublishOptions = ReportingOptions &
  DeviationOptions & { readonly shard?: Shard | undefined; readonly drafting?: Drafting };

/** Writes the report in the chosen formats, prints it, and gives the exit code. */
export async function publishDocument(document: ReportDocument, options: PublishOptions, io: Io): Promise<number> {
  const { shard, drafting } = options;
  const records = runRecords(document.result);
  const checks = sumOf(document.result.properties.map(({ exercised }) => exercised));
  const { verdict, decisive } = fold(shard ? shardRecords(shard, records, checks) : records);
  // A shard that has done its part lacks the scenarios of the others, so it neither conforms nor is in doubt.
  const isPartPassed = shard !== undefined && shard.count > 1 && verdict === 'pass';
  const ofShard = isPartPassed ? { shardLine: `no violation in shard ${shard.index}/${shard.count}` } : {};
  const view = reportView(document);
  let saved: Printing = { page: undefined };
  try {
    saved = { page: writeDocument(document, await formatFiles(view, options, io)), earlier: countEarlier(options.out) };
  } finally {
    // A full disk must not cost the findings.
    announce(view, options, io, () => screenText(document, { ...options, ...saved, ...ofShard }, displayOf(io)));
  }
  if (document.complete) writeFound(document.drafted(), options, io, drafting);
  if (shard && document.complete && verdict !== 'pass' && verdict !== 'fail')
    io.stderr.write(
      `this shard does not pass: ${plain(decisive?.text ?? decisive?.reasonId ?? 'it has checked nothing')}\n`,
    );
  return exitOf(verdict);
}
