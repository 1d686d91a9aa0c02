/** Implements the driver's `loseMachine()` for a backup job file. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JobFile } from './file.ts';
import type { Listings } from './listings.ts';
import type { Surroundings } from './nights.ts';

/** On a new machine Borg asks whether it may open the repository, and a person would say yes. */
const ANSWERS = { BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK: 'yes' };

/**
 * Leaves the job its store, its own folder, its variables and what its owner keeps elsewhere. If that is not enough,
 * `setup` runs again, beside an empty store: it then brings back a configuration, but not a key that it has once drawn.
 *
 * @returns whether `setup` has run.
 */
export async function loseMachine(job: JobFile, its: Surroundings, listings: Listings): Promise<boolean> {
  const { commands, place, shell, source, store } = its;
  const before = await listings.list();
  await source.lose();
  const trace = join(place.tmp, 'of-the-lost-machine');
  writeFileSync(place.outside(trace), '');
  await place.replaceMachine(job.keptElsewhere ?? []);
  if (existsSync(place.outside(trace))) throw new Error('the new machine still has the files of the old one');
  shell.set(ANSWERS);
  listings.forget();
  if (job.setup === undefined || (await listings.stillRestore(before))) return false;
  // Whether the backups restore afterwards is what counts.
  await store.whileEmpty(() => commands.run('setup').catch(() => undefined));
  listings.forget();
  return true;
}
