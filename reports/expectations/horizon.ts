import type { Command, Scenario } from '../../model/scenario.ts';
import { rowsWhere, type Sight } from './expectation.ts';

/** Commands of which the documents say when they are refused. */
const refusable: ReadonlySet<Command['do']> = new Set([
  ...(['createTable', 'alterWriteQuorum', 'load', 'commitLoad', 'query', 'readReplica', 'showReplicaStatus'] as const),
  ...(['enableSnapshots', 'createSnapshot', 'writeTable', 'readTable', 'restore'] as const),
]);

/** The only settings that every system must take (protocol.md#what-commands-mean). */
const settings = /slot_num_per_path$|^automated_cluster_snapshot_interval_seconds$/;

/**
 * How many commands of a scenario have an effect that can be known. After the first that one sound system may carry out and another
 * refuse, nothing can be expected, even if all members of the panel agree.
 *
 * @param sights of the reference.
 */
export function horizonOf({ commands }: Scenario, sights: readonly Sight[]): number {
  const freelyPlaced = new Set<string>();
  const stalled = new Set<string>();
  const failing = new Set<string>();
  let isWaiting = false;
  const open = commands.findIndex((command, nth) => {
    const sight = sights[nth] ?? (() => []);
    if (command.do === 'createTable' && sight('backends').length > command.replicationNum)
      freelyPlaced.add(command.table);
    if (command.do === 'stallPublish' && command.on) stalled.add(command.backend);
    else if (command.do === 'stallPublish' || command.do === 'dropBackend') stalled.delete(command.backend);
    else if (command.do === 'heal') stalled.clear();
    if (command.do === 'failWrites') failing[command.on ? 'add' : 'delete'](command.backend);
    else if (command.do === 'heal') failing.clear();
    if ('load' in command && mayCountLagging(sight, failing)) return true;
    // Whether a replica counts that has stored a load and not published it is left open, and so is who publishes in its place.
    const [outcome] = sight('outcome');
    isWaiting ||= outcome?.status === 'COMMITTED';
    if (
      stalled.size > 0 &&
      (('load' in command && outcome?.kind === 'refused') || (isWaiting && command.do === 'advance'))
    )
      return true;
    if (command.do === 'setConfig' && !settings.test(command.name)) return true;
    if ('bucket' in command && 'backend' in command && freelyPlaced.has(command.table)) return true;
    return (
      outcome?.kind === 'refused' &&
      !refusable.has(command.do) &&
      !('table' in command && !hasTable(sight, command.table))
    );
  });
  return open < 0 ? commands.length : open;
}

/** Whether a load was refused that a lagging replica could have stored. A system may count that one for the quorum. */
function mayCountLagging(sight: Sight, failing: ReadonlySet<string>): boolean {
  const lagging = rowsWhere(sight, 'replicas', { Status: 'VERSION_ERROR' });
  return sight('outcome')[0]?.kind === 'refused' && lagging.some(({ BackendId }) => !failing.has(String(BackendId)));
}

function hasTable(sight: Sight, table: string): boolean {
  return [...sight('tables'), ...sight('sharedData.catalog.tables')].some(({ name }) => name === table);
}
