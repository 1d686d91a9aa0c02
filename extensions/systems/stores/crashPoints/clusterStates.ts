/*
 * Combines the states that a crash could leave on each node's disk into states of the whole cluster, and orders them so
 * that the store is first restarted on those most likely to show a flaw.
 *
 * A node cannot be set back alone, since the others would remember what it has told them later. So every state is one
 * instant of all nodes. One of them has some state of its disk, and the others:
 *
 * - are killed, and so lose nothing; or
 * - lose power too, with all that they have not synced; or
 * - lose power too, and the leader then stays down, so that its disk cannot make up for the others'.
 */

import { grouped } from '../../../../model/util/lists.ts';
import { countBelow, eachFormFirst, inTurns, spread } from '../../../../model/util/sampling.ts';
import { type CrashState, type CrashStates, crashStates, type Operation } from '../../../host/fileSystem/index.ts';
import type { Choice } from '../driver/crashPoints.ts';
import {
  killsAfterChanges,
  killsAfterNewChanges,
  killsAmidChanges,
  killsBeforeCuts,
  powerLossesAmong,
} from './followUps.ts';
import { safeTimes } from './idSearch.ts';
import type { ClusterState, RecordedDisk } from './instant.ts';

/** How many of the writes that look unsafe get their states tried first. */
const MOST_SUSPECTS = 2;
/** How many of the kills that follow the destruction of data are tried before them. */
const MOST_DESTRUCTIONS = 4;
/** How many kills are tried in a search for which the store starts too slowly. */
const LEAST_KILLS = 12;
/** How many states of the form that was asked for are tried first. */
const MOST_WANTED = 20;
/** The sorts of loss. A kill is by far the likeliest to happen, and the others come by how often they show a flaw. */
const SORTS = [
  'nothing',
  'everything',
  'one page',
  'no leader',
  'all data',
  'torn write',
  'zeros',
  'old length',
  'all names',
  'one file',
  'one name',
] as const;

interface Enumerated extends RecordedDisk {
  readonly states: CrashStates;
}

function keyOf(crashes: readonly Pick<CrashState, 'key'>[], withoutLeader: boolean): string {
  return `${crashes.map(({ key }) => key.toString(36))} ${withoutLeader}`;
}

/** By their keys, each at its last instant. */
function distinctStates(disks: readonly Enumerated[], choice: Choice): ReadonlyMap<string, ClusterState> {
  const found = new Map<string, ClusterState>();
  const acknowledgedMs = choice.acknowledged.map(({ ms }) => ms);
  const add = (focus: number, own: CrashState, others: ClusterState['others'], withoutLeader = false): void => {
    const { untilMs } = own;
    const rule = others === 'killed' ? 'nothing' : 'everything';
    const crashes = disks.map(({ states }, nth) => (nth === focus ? own : states.at(untilMs, rule)));
    const key = keyOf(crashes, withoutLeader);
    if ((found.get(key)?.untilMs ?? 0) >= untilMs) return;
    const scope = withoutLeader
      ? 'all nodes, and the leader stays down'
      : others === 'killed'
        ? 'one node'
        : 'all nodes';
    const spansAcknowledgement = (acknowledgedMs[countBelow(acknowledgedMs, own.sinceMs)] ?? untilMs) < untilMs;
    const ofDisk = `${own.form}${spansAcknowledgement ? ', until after an acknowledgement' : ''}`;
    const form = disks.length === 1 ? ofDisk : `${disks[focus]?.role}: ${ofDisk}; ${scope}`;
    found.set(key, { crashes, focus, others, withoutLeader, untilMs, spansAcknowledgement, form });
  };
  for (const [focus, { states }] of disks.entries())
    for (const own of states.all.filter(({ untilMs }) => untilMs > choice.sinceMs)) {
      const losesEverything = !choice.isKillOnly && own.key === states.at(own.untilMs, 'everything').key;
      add(focus, own, 'killed');
      if (own.loss.rule !== 'nothing' || losesEverything) add(focus, own, 'lose power');
      if (losesEverything && choice.canLoseLeader) add(focus, own, 'lose power', true);
    }
  return found;
}

/**
 * The power losses just after those acknowledgements at which too few disks seem to hold the id safely. That is only a
 * guess from the bytes, and decides only the order.
 */
function suspects(disks: readonly Enumerated[], found: ReadonlyMap<string, ClusterState>, choice: Choice) {
  const times = disks.map(({ model }) => safeTimes(model));
  const early = choice.acknowledged.flatMap(({ id, ms }) => {
    const copies = times.filter((onDisk) => (onDisk.get(id) ?? ms) < ms).length;
    const isSeen = times.some((onDisk) => onDisk.has(id));
    return isSeen && copies < choice.quorum && ms > choice.sinceMs ? { ms, copies } : [];
  });
  return spread(early, choice.offset)
    .sort((one, other) => one.copies - other.copies)
    .slice(0, MOST_SUSPECTS)
    .flatMap(({ ms, copies }) => {
      const crashes = disks.map(({ states: own }) => own.at(ms + 0.001, 'everything'));
      return found.get(keyOf(crashes, copies > 0 && choice.canLoseLeader)) ?? [];
    });
}

function destroys(operation: Operation): boolean {
  if (operation.kind === 'resize') return operation.size === 0;
  return operation.kind === 'names' && operation.entries.every(({ inode }) => inode === undefined);
}

/**
 * The kills just after each sort of file was emptied or removed. A store that replaces a file in two steps fails there,
 * and such a state names the very call that is to blame.
 */
function killsAfterDestruction(disks: readonly RecordedDisk[], kills: readonly ClusterState[], choice: Choice) {
  const hasFailure = disks.some(({ model }) => model.recording.operations.some(({ kind }) => kind === 'failure'));
  // A replay and a failed call each look for something else.
  if (choice.form !== undefined || hasFailure) return [];
  const followsDestruction = ({ crashes, focus }: ClusterState): boolean => {
    const last = disks[focus]?.model.recording.operations[(crashes[focus]?.after ?? 0) - 1];
    return last !== undefined && destroys(last);
  };
  return kills.filter(followsDestruction).slice(0, MOST_DESTRUCTIONS);
}

function byRisk([one]: readonly ClusterState[], [other]: readonly ClusterState[]): number {
  return Number(other?.spansAcknowledgement) - Number(one?.spansAcknowledgement);
}

/** The distinct states, and how many forms they have. The likeliest to fail come first, then one state of each form, then the rest.
 * After these `count` states come further kills, which have no form of their own among those. */
export function clusterStates(recorded: readonly RecordedDisk[], choice: Choice) {
  const disks = recorded.map((disk) => ({ ...disk, states: crashStates(disk.model, choice.isKillOnly) }));
  const found = distinctStates(disks, choice);
  const all = [...found.values()].sort((one, other) => Math.sign(one.untilMs - other.untilMs) || 0);
  const forms = [...grouped(all, ({ form }) => form).values()];
  // A short search thus meets each sort of loss.
  const sorts = grouped(forms, ([{ crashes, focus, withoutLeader }]) =>
    withoutLeader ? 'no leader' : crashes[focus]?.loss.rule,
  );
  const mixed = inTurns(SORTS.map((sort) => spread(sorts.get(sort) ?? [], choice.offset).sort(byRisk)));
  const ordered = eachFormFirst(mixed.flat(), ({ form }) => form, choice.offset);
  const kills = killsAfterChanges(disks, choice);
  const amid = [...killsBeforeCuts(disks, choice), ...killsAmidChanges(disks, choice)];
  const late = killsAfterNewChanges(disks, choice);
  const wanted = [...kills, ...amid, ...late, ...ordered]
    .filter(({ form }) => form === choice.form)
    .slice(0, MOST_WANTED);
  const first = choice.isKillOnly ? [] : suspects(disks, found, choice);
  const destructive = killsAfterDestruction(disks, kills, choice);
  const leading = new Set([...destructive, ...first, ...wanted]);
  const states = [...new Set([...leading, ...ordered])];
  const firstRound = new Set([...leading, ...ordered.slice(0, forms.length)]).size;
  const least = late.slice(0, LEAST_KILLS);
  const withKills = [...new Set([...states, ...kills, ...amid, ...least])];
  const followed = new Set([...wanted, ...inTurns([kills, powerLossesAmong(disks, states.slice(0, firstRound))])]);
  return {
    states: withKills,
    count: states.length,
    suspects: first.length,
    wanted: leading.size,
    forms: forms.length + destructive.length,
    firstRound,
    kills: [...new Set([...destructive, ...amid, ...kills])].map((state) => withKills.indexOf(state)),
    leastKills: least.map((state) => withKills.indexOf(state)),
    toFollow: [...followed].flatMap((state) => (state.withoutLeader ? [] : withKills.indexOf(state))),
  };
}
