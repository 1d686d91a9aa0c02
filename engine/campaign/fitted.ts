import { memoryAdapter } from '../../adapters/memory.ts';
import { profiles } from '../../model/profile.ts';
import type { CampaignOptions } from './options.ts';

/** The fixed scenarios and the batches of a running cluster need a reference, and their waits need the intervals that are in force. */
export function fittedToTarget(options: CampaignOptions): CampaignOptions {
  const { inForce, behaviour, capabilities } = options.adapter;
  const profile = inForce !== undefined && options.profile === profiles[inForce.name] ? inForce : options.profile;
  if (capabilities.has('virtualTime')) return { ...options, profile };
  return { ...options, profile, reference: options.reference ?? memoryAdapter(behaviour ?? profile) };
}
