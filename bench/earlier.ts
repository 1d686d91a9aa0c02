import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UsageError } from '../cli/errors.ts';
import type * as values from '../cli/values.ts';
import type * as campaigns from './campaign.ts';
import type * as variants from './variant.ts';

/**
 * The campaign of another commit, with its own model and properties, to be measured in this process.
 *
 * @param clone a clone of this repository in which `npm ci && npm run build` was run.
 */
export async function earlierCampaign(clone: string, profileName: string): Promise<variants.Variant> {
  const built = (path: string): string => pathToFileURL(resolve(clone, 'dist', path)).href;
  if (!existsSync(resolve(clone, 'dist/bench')))
    throw new UsageError(`--against: run \`npm run build\` in ${clone} first`);
  const { campaign }: typeof campaigns = await import(built('bench/campaign.js'));
  const { settingOf }: typeof variants = await import(built('bench/variant.js'));
  const { profileValue }: typeof values = await import(built('cli/values.js'));
  return { ...campaign(settingOf(profileValue(profileName))), name: 'earlier campaign' };
}
