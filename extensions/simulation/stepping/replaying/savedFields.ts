import type { Simulation } from '../simulation.ts';
import savedByMain from './savedFields.json' with { type: 'json' };

/**
 * Tells a new process which fields StarRocks' main saves. Otherwise a build that has stopped saving one would pass it off as a cache.
 * `tools/savedFields.ts` writes the list.
 */
export async function sendSavedFields(process: Simulation): Promise<void> {
  const names = Object.entries(savedByMain).flatMap(([type, all]) => all.split(' ').map((field) => `${type}.${field}`));
  await process.order('replay', `savedByMain\n${names.join(' ')}`);
}
