/** Shards of a search on a target with its own kind of case. */
import type { Command } from 'commander';
import { mergeResults } from '../../engine/search/index.ts';
import { type CaseRecord, caseRecordSchema } from '../../reports/cases/record.ts';
import { expectReportFolder } from '../../reports/folder.ts';
import type { Io } from '../context.ts';
import { UsageError } from '../errors.ts';
import { expectOnly } from '../options.ts';
import { type ReportingOptions, reportingOptions } from '../reporting.ts';
import { ShardFormat } from '../sharding/files.ts';
import { publishRecord } from './publish.ts';
import { caseTargetFor } from './targets.ts';

/** The `shard.json` of such a search. */
export const caseShards = new ShardFormat<CaseRecord>('tabletproof-case-shard', caseRecordSchema);

/** `merge`: writes one report for all shards, and gives the exit code. It needs no running target. */
export async function mergeCases(files: readonly string[], command: Command, io: Io): Promise<number> {
  const options = command.opts<ReportingOptions>();
  const records = caseShards.readAll(files);
  const [first] = records;
  const entry = caseTargetFor(first.target);
  if (entry === undefined) throw new UsageError('the shards are of a kind of target that this kit does not have');
  expectOnly(command, reportingOptions, entry.form);
  expectReportFolder(options.out);
  const result = mergeResults(records.map((each) => each.result));
  return publishRecord((await entry.load()).kind, { ...first, result }, options, io);
}
