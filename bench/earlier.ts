import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UsageError } from '../cli/errors.ts';
import type { Variant } from './variant.ts';

/**
 * The campaign of another commit, with its own model and properties, to be measured in this process.
 *
 * @param clone a clone of this repository in which `npm ci && npm run build` was run.
 */
export async function earlierCampaign(clone: string, profileName: string): Promise<Variant> {
  const built = (path: string): string => pathToFileURL(resolve(clone, 'dist', path)).href;
  if (!existsSync(resolve(clone, 'dist/bench')))
    throw new UsageError(`--against: run \`npm run build\` in ${clone} first`);
  const { campaign }: typeof import('./campaign.ts') = await import(built('bench/campaign.js'));
  const { settingOf }: typeof import('./variant.ts') = await import(built('bench/variant.js'));
  const { profileValue }: typeof import('../cli/values.ts') = await import(built('cli/values.js'));
  return { ...campaign(settingOf(profileValue(profileName))), name: 'earlier campaign' };
}
