import { isDeepStrictEqual } from 'node:util';
import { heal, snapshotsOff, snapshotsOn } from '../../model/commands/script.ts';
import type { Command, Scenario } from '../../model/scenario.ts';

/** Twice the time that the judge gives repairs. */
const REST_SECONDS = 900;

/** More than three default intervals: time for a new snapshot, and for deletions that are only tried again with the next ones. */
const someIntervals: Command = { do: 'advance', seconds: 6_000 };

/** By its first wait any system has replaced all snapshots that it had, and by its second it has deleted the new ones. */
export const snapshotRest: readonly Command[] = [heal, snapshotsOn, someIntervals, snapshotsOff, someIntervals];

/** The places of those two waits, if a scenario ends so. */
export function snapshotRestIn({ commands }: Scenario): { readonly on: number; readonly off: number } | undefined {
  const start = commands.length - snapshotRest.length;
  if (!isDeepStrictEqual(commands.slice(start), snapshotRest)) return undefined;
  return { on: start + snapshotRest.indexOf(someIntervals), off: commands.length - 1 };
}

/** No repair waits for these settings. */
const harmless = /slot_num_per_path$|disable_balance$|max_balancing_tablets$|high_water$/;

/** After these a load may be committed and never get its quorum, and then its replicas stay behind. */
const destroying = ['loseReplica', 'failDisk', 'dropBackend', 'setReplicaStatus'] as const;
const endangering = [...destroying, 'decommissionBackend', 'alterReplicationNum', 'alterWriteQuorum'] as const;

/**
 * The last command of a scenario after which any system must have finished its repairs: a long wait that follows `heal`.
 * It is undefined where the commands leave a system an excuse.
 */
export function restingAt(scenario: Scenario): number | undefined {
  const { commands } = scenario;
  const at = commands.findLastIndex(
    (each, nth) => each.do === 'advance' && each.seconds >= REST_SECONDS && commands[nth - 1]?.do === 'heal',
  );
  const past = commands.slice(0, at);
  const has = (...kinds: readonly Command['do'][]): boolean => past.some((each) => kinds.includes(each.do));
  const isHindered =
    endingsOf(past).length > 0 ||
    past.some(mayHinder) ||
    (has('beginLoad') && has(...destroying)) ||
    (has('stallPublish', 'prepareLoad') && has(...endangering));
  return at < 0 || isHindered || !isLight(scenario) ? undefined : at;
}

/** Whether all tablets together fit on any disk that is half empty. */
function isLight({ topology, commands }: Scenario): boolean {
  const tables = commands.filter((each) => each.do === 'createTable');
  const versions = 2 + commands.filter((each) => each.do === 'load' || each.do === 'beginLoad').length;
  const bytes = Math.max(1024, ...tables.map(({ rowBytes = 0 }) => rowBytes)) * tabletsIn(commands) * versions;
  return topology.backends.every(({ disks }) => disks.every(({ totalBytes }) => bytes < totalBytes / 4));
}

/** How many tablets these commands create. */
export function tabletsIn(commands: readonly Command[]): number {
  return commands.reduce(
    (sum, each) => sum + (each.do === 'createTable' ? each.partitions.length * each.buckets : 0),
    0,
  );
}

/** Whether it is a setting by which repairs may take any time. */
export function mayHinder(command: Command): boolean {
  return command.do === 'setConfig' && !harmless.test(command.name);
}

/** The commands that would end the loads and schema changes which these leave open. */
export function endingsOf(commands: readonly Command[]): readonly Command[] {
  const open = new Map<string, Command>();
  for (const command of commands) {
    if (command.do === 'beginLoad') open.set(command.load, { do: 'commitLoad', load: command.load });
    else if (command.do === 'commitLoad' || command.do === 'abortLoad') open.delete(command.load);
    else if (command.do === 'beginSchemaChange') open.set(command.table, { ...command, do: 'endSchemaChange' });
    else if (command.do === 'endSchemaChange') open.delete(command.table);
  }
  return [...open.values()];
}
