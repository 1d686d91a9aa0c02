import { parseJson } from '../../adapters/documents/json.ts';
import type { Tally } from '../../engine/index.ts';
import { checkShard } from '../../fixtures/parts/checks.ts';
import type { Manifest } from '../../fixtures/parts/format.ts';
import { readShards } from './files.ts';
import { expectedKit, expectSameCampaign } from './manifest.ts';

/**
 * Reads all shards of one campaign, and gives the tallies in their order.
 * @throws UsageError when one is missing, is there twice, or is of another campaign.
 */
export function readCampaignShards(paths: readonly string[]): { manifest: Manifest; tallies: readonly Tally[] } {
  const files = readShards(paths, { parse: parseJson, check: checkShard }, (path, { manifest }, first) =>
    expectSameCampaign(path, manifest, { ...first.manifest, kit: expectedKit(first.manifest) }),
  );
  return { manifest: files[0].manifest, tallies: files.map(({ tally }) => tally) };
}
