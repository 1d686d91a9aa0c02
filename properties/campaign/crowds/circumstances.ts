import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { Cluster, Tablets } from '../../judging/index.ts';

/** Told of each step of one scenario; gives a name for each combination that the step has met. */
export type Naming = (command: Command, before: Observation, after: Observation) => readonly string[];

/**
 * Names what a step meets, two things at a time: its command with its clauses, the conditions of the tablets, the faults in force, and
 * how tasks end. Bugs hide in such pairs, and there are few enough of them to meet most.
 */
export function naming(): Naming {
  const faults = new Map<string, string>();
  /** The table of each load that was begun and has not ended. */
  const open = new Map<string, string>();
  return (command, before, after) => {
    const inForce = [...new Set([...faults.values(), ...shownFaults(before)])];
    enter(faults, command);
    const tablets = Cluster.allTablets(before);
    const conditions = tablets.map((tablet) => conditionsOf(tablet, before, [...open.values()].includes(tablet.table)));
    if (command.do === 'beginLoad') open.set(command.load, command.table);
    if (command.do === 'commitLoad' || command.do === 'abortLoad') open.delete(command.load);
    const concerned = conditions.filter((_, nth) => !('table' in command) || tablets[nth]?.table === command.table);
    const ends = after.ended.map(({ Type, Status, State }) => `${Type} of ${Status} ends ${State}`);
    return [
      withClauses(command),
      ...pairs([command.do], 'on', concerned.flat()),
      ...pairs([command.do, ...conditions.flat(), ...ends], 'while', inForce),
      ...conditions.flatMap((each) => each.flatMap((one, nth) => pairs([one], 'and', each.slice(nth + 1)))),
      ...loadsIn(command, before),
      ...ends,
    ];
  };
}

function pairs(left: readonly string[], word: string, right: readonly string[]): readonly string[] {
  const others = [...new Set(right)];
  return [...new Set(left)].flatMap((one) => others.map((other) => `${one} ${word} ${other}`));
}

/** Faults that no view shows, by their kind and backend. */
function enter(faults: Map<string, string>, command: Command): void {
  if (command.do === 'heal') faults.clear();
  if (!('backend' in command)) return;
  const kind = command.do === 'restartBackend' ? 'crashBackend' : command.do;
  if ('on' in command ? command.on : command.do === 'crashBackend') faults.set(`${kind} ${command.backend}`, kind);
  else faults.delete(`${kind} ${command.backend}`);
}

function shownFaults({ backends }: Observation): readonly string[] {
  const disks = backends.flatMap((backend) => backend.disks);
  return wordsFor({
    decommissionBackend: backends.some(({ decommissioned }) => decommissioned),
    failDisk: disks.some(({ online }) => !online),
    fillDisk: disks.some(({ online, freeBytes, totalBytes }) => online && freeBytes < totalBytes / 10),
  });
}

function conditionsOf(tablet: TabletView, seen: Observation, isUnderLoad: boolean): readonly string[] {
  const { replicas, replicationNum, visibleVersion, tabletId } = tablet;
  const words = wordsFor({
    dead: replicas.some(({ Status }) => Status === 'DEAD'),
    lagging: replicas.some(({ Status }) => Status === 'VERSION_ERROR'),
    bad: replicas.some(Tablets.isBad),
    missing: replicas.length < replicationNum,
    surplus: replicas.length > replicationNum,
    leaving: replicas.some(({ State }) => State === 'DECOMMISSION'),
    waiting: seen.pending.some(({ TabletId }) => TabletId === tabletId),
    cloning: seen.running.some(({ TabletId }) => TabletId === tabletId),
    unpublished: replicas.some(({ CommittedVersion }) => CommittedVersion > visibleVersion),
  });
  if (words.length === 0) return ['healthy'];
  const everywhere = replicas.length >= seen.backends.length;
  return [
    ...words,
    ...wordsFor({ single: replicationNum === 1, double: replicationNum === 2, everywhere, loading: isUnderLoad }),
  ];
}

/** A load by its quorum, and by how many replicas of how many can take it. */
function loadsIn(command: Command, seen: Observation): readonly string[] {
  if (command.do !== 'load' && command.do !== 'beginLoad') return [];
  const quorum = seen.tables.find(({ name }) => name === command.table)?.writeQuorum;
  return Cluster.allTablets(seen)
    .filter(({ table, partition }) => table === command.table && command.partitions.includes(partition))
    .map(({ replicas, replicationNum }) => {
      const sound = replicas.filter(({ Status }) => Status === 'OK').length;
      return `load under ${quorum?.toUpperCase()} with ${sound} of ${replicationNum}`;
    });
}

function withClauses(command: Command): string {
  return [
    command.do,
    ...Object.keys(command)
      .filter((key) => key !== 'do')
      .sort(),
  ].join(' ');
}

function wordsFor(holds: Readonly<Record<string, boolean>>): readonly string[] {
  return Object.keys(holds).filter((word) => holds[word]);
}
