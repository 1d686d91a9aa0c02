import { memoryAdapter } from '../../adapters/memory.ts';
import { withDesign } from '../../model/design.ts';
import { profiles } from '../../model/profile.ts';
import type { CampaignOptions } from './options.ts';
import { suitesForTarget } from './targetSuites.ts';

/** The fixed scenarios and the batches of a running cluster need a reference, and their waits need the intervals that are in force. */
export function fittedToTarget(options: CampaignOptions): CampaignOptions {
  const { inForce, behaviour, capabilities } = options.adapter;
  const profile =
    inForce !== undefined && options.profile === profiles[inForce.name]
      ? inForce
      : withDesign(options.profile, inForce?.design);
  const fitted = { ...options, profile, suites: suitesForTarget(options.adapter, options.suites, true) };
  if (capabilities.has('virtualTime')) return fitted;
  return { ...fitted, reference: options.reference ?? memoryAdapter(behaviour ?? profile) };
}
