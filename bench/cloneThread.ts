import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as values from '../cli/values.ts';
import type * as campaigns from './campaign.ts';
import type * as variants from './variant.ts';

/** A turn of the campaign of a built clone. */
export interface Turn {
  readonly clone: string;
  readonly profile: string;
  readonly seed: number;
  readonly limit: variants.Limit;
}

/** Takes it in this thread, with the clone's own model and properties. */
export async function takeTurn({ clone, profile, seed, limit }: Turn): Promise<variants.Done> {
  const built = (path: string): string => pathToFileURL(resolve(clone, 'dist', path)).href;
  const { campaign }: typeof campaigns = await import(built('bench/campaign.js'));
  const { settingOf }: typeof variants = await import(built('bench/variant.js'));
  const { profileValue }: typeof values = await import(built('cli/values.js'));
  return campaign(settingOf(profileValue(profile))).run(seed, limit);
}
