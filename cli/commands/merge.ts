import type { Command } from 'commander';
import { parseJson } from '../../adapters/documents/json.ts';
import { mergeShards } from '../../engine/index.ts';
import { readAs } from '../../fixtures/fileForm.ts';
import { kindOf } from '../../fixtures/read.ts';
import { CASE_SHARD, mergeCases } from '../cases/shards.ts';
import type { Context } from '../context.ts';
import { shardFilesAt } from '../sharding/files.ts';
import { readCampaignShards } from '../sharding/shards.ts';
import { giveVerdict, type VerdictOptions, withVerdict } from '../sharding/verdict.ts';

/** `merge REPORT...`: one report and one verdict from the reports of all shards. */
export function defineMerge(command: Command, context: Context): void {
  withVerdict(command)
    .argument('<report...>', 'the reports of all shards, or a folder that holds them')
    .action(async (paths: readonly string[], options: VerdictOptions) => {
      const files = paths.flatMap(shardFilesAt);
      const kind = readAs({ parse: parseJson, check: (value) => ({ value: kindOf(value) }) }, files[0] ?? '');
      if (kind === CASE_SHARD) return context.exitWith(await mergeCases(files, command, context));
      const { manifest, tallies } = readCampaignShards(files);
      const shared = tallies.flatMap(({ old = [] }) => old);
      context.exitWith(await giveVerdict(manifest, mergeShards(tallies), options, context, shared));
    });
}
