import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseJson } from '../../adapters/documents/json.ts';
import { UsageError } from '../../cli/errors.ts';
import type { Shard, Tally } from '../../engine/index.ts';
import { readAs } from '../../fixtures/fileForm.ts';
import { writeFileAtomically } from '../../fixtures/files.ts';
import { checkShard } from '../../fixtures/parts/checks.ts';
import type { Manifest, ShardFile } from '../../fixtures/parts/format.ts';
import { expectedKit, expectSameCampaign } from './manifest.ts';

const SHARD_FILE = 'shard.json';

/** The value of `--shard`. Throws a UsageError. */
export function shardValue(text: string): Shard {
  const [, index = 0, count = 0] = /^(\d{1,4})\/(\d{1,4})$/.exec(text)?.map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  throw new UsageError(`--shard is '${text}', but must be like 1/8: a part, counted from 1, and the number of parts`);
}

/** Adds what `merge` needs to the report of a shard. */
export function writeShard(out: string, part: Omit<ShardFile, 'kind' | 'version'>): void {
  const file: ShardFile = { kind: 'tabletproof-shard', version: 1, ...part };
  writeFileAtomically(join(out, SHARD_FILE), JSON.stringify(file));
}

/**
 * Reads all shards of one campaign.
 *
 * @param paths reports of shards, folders that hold such reports, or the files `shard.json` themselves.
 * @returns the tallies in the order of the shards.
 * @throws UsageError when one is missing, is there twice, or is of another campaign.
 */
export function readShards(paths: readonly string[]): { manifest: Manifest; tallies: readonly Tally[] } {
  const files = paths
    .flatMap(filesAt)
    .map((path) => ({ path, ...readAs({ parse: parseJson, check: checkShard }, path) }))
    .sort((one, other) => one.shard.index - other.shard.index);
  const [first] = files;
  if (first === undefined) throw new UsageError('name the reports of the shards');
  const expected = { ...first.manifest, kit: expectedKit(first.manifest) };
  for (const { path, manifest } of files) expectSameCampaign(path, manifest, expected);
  expectEachOnce(files, first.shard.count);
  return { manifest: first.manifest, tallies: files.map(({ tally }) => tally) };
}

function filesAt(path: string): readonly string[] {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) return [path];
  const files = ['.', ...readdirSync(path)].map((name) => join(path, name, SHARD_FILE)).filter(existsSync);
  if (files.length > 0) return files;
  throw new UsageError(
    `${path} holds no ${SHARD_FILE}: it was not written by certify --shard, or that run has not ended`,
  );
}

function expectEachOnce(files: readonly { path: string; shard: Shard }[], count: number): void {
  const missing = new Set(Array.from({ length: count }, (_, nth) => nth + 1));
  for (const { path, shard } of files) {
    if (shard.count !== count) throw new UsageError(`${path} is one of ${shard.count} shards, not one of ${count}`);
    if (!missing.delete(shard.index)) throw new UsageError(`${path}: shard ${shard.index}/${count} is there twice`);
  }
  if (missing.size > 0) throw new UsageError(`of ${count} shards, these are missing: ${[...missing].join(', ')}`);
}
