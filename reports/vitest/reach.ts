import { type Capability, commandKinds, type SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import {
  type CampaignOptions,
  type CampaignResult,
  campaignDefaults,
  judged,
  runCampaign,
} from '../../engine/index.ts';
import { notJudged } from '../../engine/search/index.ts';
import type { Profile } from '../../model/profile.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import type { Topology } from '../../model/scenario.ts';

/** So many scenarios of full length are tried before a property is taken to be out of reach. */
const RUNS = 40;

const ROOMY_BYTES = 2 ** 50;

/**
 * Tells the properties for which a target can do too little from those that only had too few runs. Both are vacuous. The former
 * become unknown: the reference gives them nothing to judge either, when it can do no more than the target. This finds the
 * combinations of capabilities that `properties/prerequisites.ts` does not foresee.
 */
export async function withOutOfReach(result: CampaignResult, campaign: CampaignOptions): Promise<CampaignResult> {
  const { adapter, profile, suites } = campaign;
  const unable = commandKinds.filter((kind) => !adapter.capabilities.has(kind));
  const doubted = campaign.properties.filter(({ id }) =>
    result.properties.some(
      (each) => each.id === id && each.verdict === 'vacuous' && each.level === 'must' && !each.tolerated,
    ),
  );
  if (result.bailed || unable.length === 0 || doubted.length === 0) return result;
  const tried = await runCampaign({
    ...campaignDefaults,
    ...{
      adapter: calmReference(profile, adapter.capabilities),
      profile,
      suites,
      properties: doubted,
    },
    ...{ runs: RUNS, shrinkExecutions: 0, timeLimitMs: undefined },
  });
  const reason = reasonFor(adapter.capabilities, unable);
  const beyond = tried.properties.filter(({ exercised }) => exercised === 0);
  const lacks = beyond.map(({ id }) => ({ ...notJudged(id, 'unable', reason), unable }));
  return judged({ ...result, records: [...(result.records ?? []), ...lacks] });
}

/** Names what the target can do or what it cannot, whichever is less. */
function reasonFor(capabilities: ReadonlySet<Capability>, unable: readonly Capability[]): string {
  const able = commandKinds.filter((kind) => capabilities.has(kind));
  const limit = able.length <= unable.length ? `can only do ${able.join(', ')}` : `cannot do ${unable.join(', ')}`;
  return `it has nothing to check on a system that ${limit}`;
}

/** A reference in which only commands make anything happen. Moves and full disks are no capabilities, and a small system has neither. */
function calmReference(profile: Profile, capabilities: ReadonlySet<Capability>): SyncAdapter {
  const reference = memoryAdapter(profile, { rules: { ...referenceRules, mostMoves: () => 0 } });
  return {
    ...reference,
    capabilities: new Set([...capabilities, 'virtualTime']),
    open: (topology) => reference.open(roomy(topology)),
  };
}

function roomy(topology: Topology): Topology {
  const backends = topology.backends.map(({ name, disks }) => ({
    name,
    disks: disks.map(({ medium }) => ({ medium, totalBytes: ROOMY_BYTES })),
  }));
  return { ...topology, backends };
}
