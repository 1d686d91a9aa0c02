/*
 * Chooses the crash states on which a store must also take writes, and the crashes that follow those writes.
 *
 * A kill syncs nothing. So the recording of the writes after a kill goes on from the operations before it, and a later
 * power loss can take what the killed process had left unsynced, although its successor has built on that.
 */

import { distinctBy, grouped } from '../../../../model/util/lists.ts';
import { countBelow, spread } from '../../../../model/util/sampling.ts';
import { type Crash, type DiskModel, formOfPath, type Loss, type Operation } from '../../../host/fileSystem/index.ts';
import type { Choice } from '../driver/crashPoints.ts';
import { callOf } from './calls.ts';
import type { ClusterState, RecordedDisk } from './instant.ts';

/** So many crashes are tried after the writes on one state. */
const MOST_CRASHES = 4;

const isChange = ({ kind }: Operation): boolean => kind !== 'sync' && kind !== 'failure';

function instantOf(disks: readonly RecordedDisk[], untilMs: number, rule: 'nothing' | 'everything' | 'all data') {
  const crashes = disks.map(({ model }): Crash => {
    const endsMs = model.recording.operations.map(({ endedMs }) => endedMs);
    return { after: countBelow(endsMs, untilMs), loss: { rule } };
  });
  const others = rule === 'nothing' ? 'killed' : 'lose power';
  return { crashes, focus: 0, others, withoutLeader: false, untilMs, spansAcknowledgement: false } as const;
}

/** A kill of all nodes after each sort of change, before any sync has followed it. */
export function killsAfterChanges(
  disks: readonly RecordedDisk[],
  { sinceMs, offset }: Choice,
): readonly ClusterState[] {
  const kills = disks.flatMap(({ model, role }, focus) =>
    model.recording.operations.flatMap((operation, index, all) => {
      const next = all[index + 1];
      const untilMs = next?.endedMs ?? Number.POSITIVE_INFINITY;
      // Of several like calls in a row, the last leaves the most unsynced.
      if (!isChange(operation) || untilMs <= sinceMs || (next && callOf(next) === callOf(operation))) return [];
      return { focus, untilMs, form: `${role}: killed after ${callOf(operation)}` };
    }),
  );
  return [...grouped(kills, ({ form }) => form).values()]
    .flatMap((alike) => spread(alike, offset).slice(0, 1))
    .map(({ untilMs, ...kill }) => ({ ...instantOf(disks, untilMs, 'nothing'), ...kill }));
}

/** The operations that cut off the end of a file, and leave some of it. */
function cutsIn({ before, operations }: DiskModel['recording']): readonly Operation[] {
  const sizes = new Map<number, number>();
  return operations.filter((operation) => {
    if (operation.kind !== 'write' && operation.kind !== 'resize') return false;
    const { inode } = operation;
    const size = sizes.get(inode) ?? before.get(inode)?.size ?? 0;
    const next =
      operation.kind === 'resize' ? operation.size : Math.max(size, operation.offset + operation.data.length);
    sizes.set(inode, next);
    return 0 < next && next < size;
  });
}

/**
 * A kill just before each sort of file is shortened. A store that overwrites a file and then cuts it to length has the
 * old end behind the new contents there. The same calls leave no such state while the file grows, as it mostly does.
 */
export function killsBeforeCuts(disks: readonly RecordedDisk[], { sinceMs }: Choice): readonly ClusterState[] {
  const kills = disks.flatMap(({ model, role }, focus) =>
    cutsIn(model.recording)
      .filter(({ endedMs }) => endedMs > sinceMs)
      .map((cut) => ({ focus, untilMs: cut.endedMs, form: `${role}: killed before ${callOf(cut)} shortens it` })),
  );
  return distinctBy(kills, ({ form }) => form).map(({ untilMs, ...kill }) => ({
    ...instantOf(disks, untilMs, 'nothing'),
    ...kill,
  }));
}

/**
 * A kill after the first change of each sort on each disk, the latest first. What a disk does only late in a recording
 * belongs to what that is about, such as taking a snapshot in, whereas the early changes are those of every start.
 */
export function killsAfterNewChanges(disks: readonly RecordedDisk[], { sinceMs }: Choice): readonly ClusterState[] {
  const kills = disks.flatMap(({ model: { recording }, role }, focus) =>
    distinctBy(recording.operations.filter(isChange), callOf).map((operation) => ({
      focus,
      untilMs: recording.operations[recording.operations.indexOf(operation) + 1]?.endedMs ?? Number.POSITIVE_INFINITY,
      changedMs: operation.endedMs,
      form: `${role}: killed after the first ${callOf(operation)}`,
    })),
  );
  return kills
    .filter(({ untilMs }) => untilMs > sinceMs)
    .sort((one, other) => other.changedMs - one.changedMs)
    .map(({ untilMs, focus, form }) => ({ ...instantOf(disks, untilMs, 'nothing'), focus, form }));
}

/** Two successive kills between like calls. If several such calls write one record, one of the kills tears it. */
export function killsAmidChanges(disks: readonly RecordedDisk[], { sinceMs }: Choice): readonly ClusterState[] {
  const kills = disks.flatMap(({ model, role }, focus) =>
    model.recording.operations.flatMap((operation, index, all) => {
      const next = all[index + 1];
      if (!isChange(operation) || !next || next.endedMs <= sinceMs || callOf(next) !== callOf(operation)) return [];
      return { focus, untilMs: next.endedMs, form: `${role}: killed amid ${callOf(operation)}` };
    }),
  );
  return [...grouped(kills, ({ form }) => form).values()]
    .flatMap((alike) => alike.slice(0, 2))
    .map(({ untilMs, ...kill }) => ({ ...instantOf(disks, untilMs, 'nothing'), ...kill }));
}

/** The first power loss of each sort in each file, on which the store must take writes. */
export function powerLossesAmong(
  disks: readonly RecordedDisk[],
  states: readonly ClusterState[],
): readonly ClusterState[] {
  const sortOf = ({ crashes, focus }: ClusterState): string => {
    const { role, model } = disks[focus] ?? {};
    const crash = crashes[focus];
    const last = model?.recording.operations[(crash?.after ?? 0) - 1];
    return `${role} ${crash?.loss.rule} ${last && formOfPath(last)}`;
  };
  const losses = states.filter(
    ({ crashes, focus, withoutLeader }) => !withoutLeader && crashes[focus]?.loss.rule !== 'nothing',
  );
  return distinctBy(losses, sortOf);
}

/** The indices of the changes before the restart that are not safe after so many operations. */
function leftUnsafe(model: DiskModel, after: number): readonly number[] {
  const { operations, restartedAfter = 0 } = model.recording;
  return operations
    .slice(0, restartedAfter)
    .flatMap((operation, index) => (isChange(operation) && model.safeAfter(index) >= after ? index : []));
}

/** The last instants at which something from before the restart is unsafe, while a later change has been made. */
function lastUnsafeInstants({ model }: RecordedDisk): readonly number[] {
  const { operations, restartedAfter = 0 } = model.recording;
  const syncs = new Set(leftUnsafe(model, restartedAfter).map((index) => model.safeAfter(index)));
  return [...syncs]
    .filter((sync) => operations.slice(restartedAfter, sync).some(isChange))
    .flatMap((sync) => operations[sync]?.endedMs ?? []);
}

/** The ways in which the last write before the restart can still be torn. */
function tearsAt(model: DiskModel, after: number): readonly Loss[] {
  const { operations } = model.recording;
  const last = leftUnsafe(model, after).findLast((index) => operations[index]?.kind === 'write');
  if (last === undefined) return [];
  const isChangedAgain = operations
    .slice(last + 1, after)
    .some((operation) => isChange(operation) && operation.inode === operations[last]?.inode);
  return isChangedAgain ? [] : distinctBy(model.tearsOf(last), ({ rule }) => rule);
}

/** The power losses at an instant that take something from before the restart. */
function lossesOfUnsafe(disks: readonly RecordedDisk[], untilMs: number): readonly Omit<ClusterState, 'form'>[] {
  const all = instantOf(disks, untilMs, 'everything');
  return disks.flatMap(({ model }, focus) => {
    const { after = 0 } = all.crashes[focus] ?? {};
    const kinds = new Set(leftUnsafe(model, after).map((index) => model.recording.operations[index]?.kind));
    const losses: readonly Loss[] = [
      ...(kinds.size > 0 && Number.isFinite(untilMs) ? [{ rule: 'everything' } as const] : []),
      ...(kinds.has('write') ? [{ rule: 'all data' } as const] : []),
      ...tearsAt(model, after),
    ];
    return losses.map((loss) => ({ ...all, focus, crashes: all.crashes.with(focus, { after, loss }) }));
  });
}

/** The crashes that follow the writes on a state. The first comes at their end, and takes all that is not safe. */
export function crashesAfterWrites(disks: readonly RecordedDisk[], choice: Choice): readonly ClusterState[] {
  const form = 'after the writes on a crash state';
  const end = Number.POSITIVE_INFINITY;
  if (choice.isKillOnly) return [{ ...instantOf(disks, end, 'nothing'), form }];
  const instants = [end, ...disks.flatMap(lastUnsafeInstants).filter((ms) => ms > choice.sinceMs)];
  const all = [instantOf(disks, end, 'everything'), ...instants.flatMap((ms) => lossesOfUnsafe(disks, ms))];
  return all.slice(0, MOST_CRASHES).map((state) => ({ ...state, form }));
}
