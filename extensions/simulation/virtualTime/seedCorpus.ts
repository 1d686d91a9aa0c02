import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { SeedCorpus } from '../../../adapters/adapter.ts';

/** `npm run seeds` writes it. */
export const seedCorpusFile = new URL('./seedCorpus.json.gz', import.meta.url);

/** The corpus that comes with the kit. */
export function readSeedCorpus(): SeedCorpus {
  return JSON.parse(gunzipSync(readFileSync(seedCorpusFile)).toString());
}
