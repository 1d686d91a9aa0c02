import { schemaChangeKinds } from '../../model/commands/kinds.ts';
import { baseSuitesOf } from '../../properties/subjects.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { sourcesOf } from '../scenarios/walking/plan.ts';
import type { CampaignOptions } from './options.ts';

/** What the scenarios of a campaign are drawn from. */
export function walkOptionsOf({
  adapter,
  profile,
  suites,
  length,
  baseline,
  targetSources,
}: Pick<CampaignOptions, 'adapter' | 'baseline' | 'profile' | 'suites' | 'length' | 'targetSources'>): WalkOptions {
  const { capabilities, refusalOf, topology } = adapter;
  const target = {
    capabilities,
    ...(adapter.stepping && capabilities.has('beginSchemaChange') && withScriptedSchemaChanges(adapter)),
    ...(refusalOf && { refusalOf }),
    ...(topology && { topology }),
    ...(adapter.diskFaults && { diskFaults: adapter.diskFaults }),
    ...(adapter.takesSkew === true && (baseline ?? adapter).takesSkew === true && { takesSkew: true }),
    ...((adapter.stepping || adapter.isDense) && { isDense: true }),
    ...(targetSources && { targetSources }),
    ...sourcesOf(adapter),
    ...(adapter.stepping?.switches && { switches: adapter.stepping.switches }),
  };
  const played = adapter.mode === 'async' && adapter.sharesFaults === true ? { sharesFaults: true } : {};
  return { profile, suite: baseSuitesOf(suites).join(','), length, ...target, ...played };
}

/** A real job starts only on a healthy table, and has hidden tablets. The model that walks follow knows neither. */
function withScriptedSchemaChanges(
  adapter: CampaignOptions['adapter'],
): Pick<WalkOptions, 'capabilities' | 'scriptsSchemaChanges'> {
  const capabilities = new Set(adapter.capabilities);
  for (const kind of schemaChangeKinds) capabilities.delete(kind);
  return { capabilities, scriptsSchemaChanges: true };
}
