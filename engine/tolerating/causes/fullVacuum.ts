import { fullVacuumOn } from '../../../model/commands/script.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Subject } from '../../../properties/questions/index.ts';

/** What matters here of an observation with shared data. */
interface Seen {
  readonly jobs: readonly { readonly SNAPSHOT_NAME: string; readonly STATE: string }[];
  readonly catalog: {
    readonly tables: readonly { readonly name: string; readonly path: string; readonly visibleVersion: number }[];
  };
}

const succeeded = ['FINISHED', 'EXPIRED', 'DELETED'];

/**
 * Follows the versions that a full vacuum takes from a snapshot: they are older than the snapshot before it, and no longer visible
 * (storage.md#full-vacuum).
 *
 * @returns to be told of each step. It gives each such table with its snapshot.
 */
export function watchFullVacuum(): (after?: Seen, command?: Command, outcome?: Outcome) => readonly Subject[] {
  const tablesAtStart = new Map<string, Seen['catalog']['tables']>();
  const versionAt = (job: string, path: string) =>
    tablesAtStart.get(job)?.find((table) => table.path === path)?.visibleVersion;
  let wasOn = false;
  return (after, command, outcome) => {
    if (after === undefined) return [];
    const { jobs, catalog } = after;
    for (const { SNAPSHOT_NAME: job } of jobs) if (!tablesAtStart.has(job)) tablesAtStart.set(job, catalog.tables);
    wasOn ||= switchesOn(command) && outcome?.kind === 'done';
    if (!wasOn) return [];
    const [previous, job] = jobs.flatMap((row) => (succeeded.includes(row.STATE) ? row.SNAPSHOT_NAME : [])).slice(-2);
    if (previous === undefined || job === undefined) return [];
    return catalog.tables.flatMap(({ name, path, visibleVersion }) => {
      const held = versionAt(job, path) ?? visibleVersion;
      return held < visibleVersion && held === versionAt(previous, path) ? [{ job, table: name }] : [];
    });
  };
}

function switchesOn(command: Command | undefined): boolean {
  return command?.do === 'setConfig' && command.name === fullVacuumOn.name && command.value === fullVacuumOn.value;
}
