import type { Command } from 'commander';
import { mergeShards } from '../../engine/index.ts';
import { giveVerdict, type VerdictOptions, withVerdict } from '../../extensions/fleet/verdict.ts';
import type { Context } from '../context.ts';
import { readShards } from '../sharding/shards.ts';

/** `merge REPORT...`: one report and one verdict from the reports of all shards. */
export function defineMerge(command: Command, context: Context): void {
  withVerdict(command)
    .argument('<report...>', 'the reports of all shards, or a folder that holds them')
    .action(async (paths: readonly string[], options: VerdictOptions) => {
      const { manifest, tallies } = readShards(paths);
      context.exitWith(
        await giveVerdict(
          manifest,
          mergeShards(tallies),
          options,
          context,
          tallies.flatMap(({ old = [] }) => old),
        ),
      );
    });
}
