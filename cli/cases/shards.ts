/** Shards of a search on a target with its own kind of case. */

import { dirname } from 'node:path';
import type { Command } from 'commander';
import { parseJson } from '../../adapters/documents/json.ts';
import type { Deviations } from '../../engine/index.ts';
import { mergeResults, type Shard } from '../../engine/search/index.ts';
import { deviationsFile } from '../../fixtures/deviations/read.ts';
import { expectValue, type FileForm } from '../../fixtures/fileForm.ts';
import { checkOf } from '../../fixtures/schemas.ts';
import { anything, between, described, exactly, type Fitting, mapOf, record } from '../../model/util/schema.ts';
import { type HistoryPlaces, historiesIn } from '../../reports/cases/histories.ts';
import { type CaseRecord, caseRecordSchema } from '../../reports/cases/record.ts';
import { withIds } from '../../reports/cases/releasedShards.ts';
import { caseReport } from '../../reports/cases/report.ts';
import { caseDocument, casePlaces } from '../../reports/cases/view.ts';
import { historyPlace, openReport } from '../../reports/folders/report.ts';
import { version as kit } from '../../reports/version.ts';
import { type DeviationOptions, listForParts, listOptions } from '../certifying/deviations.ts';
import type { Io } from '../context.ts';
import { UsageError } from '../errors.ts';
import { expectOnly } from '../options.ts';
import { type PublishOptions, publishDocument } from '../publishing.ts';
import { formatPlaces, type ReportingOptions, reportingOptions } from '../reporting.ts';
import { expectSameRun, type RunSettings, readShards, writeShard } from '../sharding/files.ts';
import { datedList } from './deviations.ts';
import { type CaseTargetEntry, caseTargetFor } from './targets.ts';

/** The `kind` of their `shard.json`. */
export const CASE_SHARD = 'tabletproof-case-shard';

/** What that file holds. */
export const caseShardSchema = record({
  kind: exactly(CASE_SHARD),
  version: exactly(1),
  shard: record({ index: between(1, 9_999), count: between(1, 9_999) }),
  settings: described('What all shards of a run must agree on.', mapOf(anything)),
  content: caseRecordSchema,
});

type CaseShard = Fitting<typeof caseShardSchema>;

/** The form of that file. */
export const caseShardFile: FileForm<CaseShard> = { parse: parseJson, check: checkOf(caseShardSchema.json) };

/**
 * Adds what `merge` needs to the report of a shard.
 * @param choices the options that have decided its cases.
 */
export function writeCaseShard(
  out: string,
  shard: Shard,
  choices: object,
  content: CaseRecord,
  given: Deviations | undefined,
  io: Io,
): void {
  const { target, baseline, seed, version, properties } = content;
  // The list is stored as its file has it, so that `merge` reads it like that file.
  const list = given && { kind: 'tabletproof-deviations', version: 1, ...given };
  const ids = properties.map(({ id }) => id);
  const settings = { kit, target, baseline, seed, version, ...choices, list, properties: ids };
  writeShard<CaseShard>(out, { kind: CASE_SHARD, version: 1, shard, settings, content }, io);
}

/** `merge`: writes one report for all shards, and gives the exit code. It needs no running target. */
export async function mergeCases(files: readonly string[], command: Command, io: Io): Promise<number> {
  const options = command.opts<ReportingOptions & DeviationOptions>();
  const shards = readShards(files, caseShardFile, (path, file, first) =>
    expectSameRun(path, settingsOf(file), settingsOf(first)),
  );
  const first = withIds(shards[0].content);
  const entry = caseTargetFor(first.target);
  if (entry === undefined) throw new UsageError('the shards are of a kind of target that this kit does not have');
  expectOnly(command, [...reportingOptions, ...listOptions], entry.form);
  const { path, settings } = shards[0];
  const stored = settings.list === undefined ? undefined : expectValue(path, deviationsFile.check(settings.list));
  const list = listForParts(options, stored);
  const result = mergeResults(shards.map(({ content }) => withIds(content).result));
  const histories = new Map(shards.flatMap(({ path, content }) => [...historiesIn(dirname(path), content.histories)]));
  return await publishMerged(entry, { record: { ...first, result }, histories, list }, options, io);
}

/** What the parts of a search have shown together, and the list by which that is judged. */
interface Merged {
  readonly record: CaseRecord;
  readonly histories: HistoryPlaces;
  readonly list: Deviations | undefined;
}

/** Writes the report of work that was done elsewhere, and gives the exit code. */
export async function publishMerged(
  entry: CaseTargetEntry,
  { record, histories, list }: Merged,
  options: PublishOptions,
  io: Io,
): Promise<number> {
  using _folder = openReport(options.out, [...casePlaces, ...formatPlaces(options, io), historyPlace]);
  const setting = { out: options.out, listed: datedList(list, record.baseline, io), complete: true };
  const report = caseReport((await entry.load()).kind, { ...record, histories: [...histories.keys()] }, setting);
  return await publishDocument(caseDocument(report, histories), options, io);
}

function settingsOf({ settings: { list, ...settings } }: CaseShard): RunSettings {
  return { ...settings, '--deviations': list };
}
