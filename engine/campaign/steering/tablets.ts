import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { Cluster, Tablets } from '../../../properties/questions/index.ts';
import { type Combinations, wordsFor } from './combinations.ts';

/** Notes what the steps of one scenario meet among replicated tablets. */
export function tabletNaming(met: Combinations): (command: Command, before: Observation, after: Observation) => void {
  const faults = new Map<string, string>();
  /** The table of each load that was begun and has not ended. */
  const open = new Map<string, string>();
  let survey: Survey | undefined;
  return (command, before, after) => {
    const inForce = [...faults.values(), ...shownFaults(before)];
    enter(faults, command);
    if (survey === undefined || !looksAlike(survey.seen, before)) survey = surveyOf(before, [...open.values()], met);
    const ends = after.ended.map(({ Type, Status, State }) => `${Type} of ${Status} ends ${State}`);
    met.addPairs([command.do], 'on', 'table' in command ? (survey.byTable.get(command.table) ?? []) : survey.all);
    met.addPairs([command.do, ...survey.all, ...ends], 'while', inForce);
    for (const name of [...loadsIn(command, before), ...ends]) met.add(name);
    if (command.do === 'beginLoad') open.set(command.load, command.table);
    if (command.do === 'commitLoad' || command.do === 'abortLoad') open.delete(command.load);
    if ('load' in command) survey = undefined;
  };
}

/** The conditions that tablets are in at one look. */
interface Survey {
  readonly seen: Observation;
  readonly all: readonly string[];
  readonly byTable: ReadonlyMap<string, readonly string[]>;
}

function looksAlike(one: Observation, other: Observation): boolean {
  const views = ['tablets', 'tables', 'pending', 'running'] as const;
  return views.every((view) => one[view] === other[view]) && one.backends.length === other.backends.length;
}

/** Also notes the conditions that come together in one tablet. */
function surveyOf(seen: Observation, underLoad: readonly string[], met: Combinations): Survey {
  const words = new Map<string, Set<string>>();
  let latest: readonly string[] = [];
  for (const tablet of Cluster.allTablets(seen)) {
    const conditions = conditionsOf(tablet, seen, underLoad.includes(tablet.table));
    const ofTable = words.get(tablet.table) ?? new Set();
    for (const word of conditions) ofTable.add(word);
    words.set(tablet.table, ofTable);
    if (conditions.length !== latest.length || conditions.some((word, nth) => word !== latest[nth]))
      met.addAmong(conditions);
    latest = conditions;
  }
  const byTable = new Map([...words].map(([table, own]) => [table, [...own]]));
  return { seen, byTable, all: [...new Set([...byTable.values()].flat())] };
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
  return wordsFor({
    decommissionBackend: backends.some(({ decommissioned }) => decommissioned),
    failDisk: backends.some(({ disks }) => disks.some(({ online }) => !online)),
    fillDisk: backends.some(({ disks }) => disks.some((disk) => disk.online && disk.freeBytes < disk.totalBytes / 10)),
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
