import type { Unmodelled } from '../model/commands/unmodelled.ts';

/** In words, what only comparisons do. */
export function narrateUnmodelled({ action, table, backend }: Unmodelled): string {
  const words: Record<Unmodelled['action'], string> = {
    truncate: `truncate ${table}`,
    addPartition: `add a partition to ${table}`,
    dropPartition: `drop the last partition of ${table} without FORCE`,
    recoverPartition: `recover the last partition of ${table}`,
    dropWithoutForce: `drop ${table} without FORCE`,
    recover: `recover ${table}`,
    moveToSsd: `set the medium of ${table} to SSD`,
    moveToHdd: `set the medium of ${table} to HDD`,
    disableReplicatedStorage: `switch replicated storage off for ${table}`,
    expireLoads: `let ${backend} report its unpublished loads as expired`,
    forgetLoads: `lose the unpublished rows on ${backend}`,
    failPublications: `let publications fail on ${backend}`,
    resumePublications: `let publications succeed again on ${backend}`,
    removeDisk: `take the last disk out of ${backend}`,
    rejoin: `drop backend ${backend}, and add it again with its data`,
    cleanQueue: "empty the scheduler's queue",
    recycleDatabase: 'drop the database without FORCE, and recover it some seconds later',
  };
  return words[action];
}
