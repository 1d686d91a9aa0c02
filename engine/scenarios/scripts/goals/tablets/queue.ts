import type { Observation } from '../../../../../adapters/adapter.ts';
import { load, noBalance, replicate, rounds, switched, wait } from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import { fewSlots, quickPublication, type Roles, startMs, table, tableEverywhere } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import { missed } from './clones.ts';

const slots = about('clone slots');
const hints = about('repair hints');
const order = about('order of tasks');

const repair = (name: string): Command => ({ do: 'repairTable', table: name });

/** Whether tasks wait while a path that is this end of a clone has no free slot. */
function isFullAt(end: 'SrcBe' | 'DestBe') {
  return (_: Observation, { slots: paths, running, pending }: Observation): boolean =>
    pending.length > 0 &&
    paths.some(({ BeId, AvailSlots }) => AvailSlots <= 0 && running.some((task) => task[end] === BeId));
}

/** One more round may go by the old number, so it passes before there is anything to repair. */
function withFewSlots({ profile }: Roles): Command[] {
  return [fewSlots, noBalance, ...rounds(1, profile)];
}

function hasWaiting({ pending }: Observation): boolean {
  return pending.length > 0;
}

/**
 * Many lagging replicas on one backend compete for its slots, while their sources have some to spare. Then a hint comes for those of
 * one partition, is withdrawn, and the clones go on.
 */
export function busyDestination(roles: Roles): Script {
  const { one, all, profile } = roles;
  const partitions = ['p1', 'p2'];
  const competing = [order('urgent tasks compete with others', 'SC-2'), order('equal tasks compete', 'SC-3')];
  const lagging = missed('l1', 't1', one, roles).map((each) => (each.do === 'load' ? { ...each, partitions } : each));
  return [
    ...withFewSlots(roles),
    { do: 'createTable', table: 't1', replicationNum: 3, partitions, buckets: 2 * all.length, writeQuorum: 'ONE' },
    ...switched('stallClones', [one]),
    ...lagging,
    expecting(
      [
        slots('a destination has no free slot', ['SL-1', 'SL-3'], isFullAt('DestBe')),
        slots('tasks wait for one path only', 'SL-6'),
      ],
      wait(startMs(profile)),
      ...rounds(2, profile),
    ),
    expecting(
      about('counts of the views')('the lists of tasks while some wait', 'SQL-19', hasWaiting),
      ...['pending', 'running', 'pending'].map(
        (list): Command => ({ do: 'showProc', path: `/cluster_balance/${list}_tablets` }),
      ),
    ),
    { do: 'showProc', path: '/cluster_balance' },
    expecting(hints('a hint for tasks that wait', 'CK-4', hasWaiting), {
      do: 'repairTable',
      table: 't1',
      partitions: ['p2'],
    }),
    ...switched('stallClones', [one], false),
    expecting(competing, ...rounds(5, profile)),
  ];
}

/** One backend alone has published a load, and so is the only source for all others, whose slots are free. */
export function onlySource(roles: Roles): Script {
  const { one, all, profile } = roles;
  const others = all.filter((backend) => backend !== one);
  return [
    noBalance,
    ...tableEverywhere('t1', 2 * all.length, roles),
    fewSlots,
    ...switched('stallClones', others),
    quickPublication,
    ...switched('stallPublish', others),
    load('l1', 't1'),
    expecting(
      slots('a source has no free slot', ['SL-1', 'SL-3'], isFullAt('SrcBe')),
      wait(startMs(profile)),
      ...rounds(1, profile),
    ),
  ];
}

/** Hanging clones take all slots, and then lagging replicas need their sources as well. */
export function busySources(roles: Roles): Script {
  const { one, all, profile } = roles;
  return [
    ...withFewSlots(roles),
    table('t1', 1, 4 * all.length),
    table('t2', 3, all.length),
    ...switched('stallClones', all),
    replicate('t1', 2),
    repair('t1'),
    ...missed('l1', 't2', one, roles),
    expecting(slots('a repair waits while a source is busy', 'SL-12'), wait(startMs(profile)), ...rounds(2, profile)),
  ];
}

/** Hints are given before the checker has seen anything; several times, because a round of it may fall into the statement. */
export function earlyHints({ all, profile }: Roles): Script {
  const hinted = (name: string): Script => [
    table(name, 2, all.length),
    replicate(name, 3),
    repair(name),
    expecting(hints('a hint for tablets that have no task yet', 'CK-5'), wait(startMs(profile))),
    { do: 'dropTable', table: name },
  ];
  return ['t1', 't2', 't3', 't4'].flatMap(hinted);
}

/**
 * A release drops a hint within a round of the checker unless one of its tablets is unhealthy and has no task. So the only replicas of
 * these tablets are bad: nobody can repair them, and a hint that is gone was withdrawn.
 */
export function withdrawnHints({ all }: Roles): Script {
  const partitions = ['p1', 'p2'];
  const create = (name: string): Command => ({
    do: 'createTable',
    table: name,
    replicationNum: 1,
    partitions,
    buckets: 1,
  });
  const spoil = (name: string): Command[] =>
    partitions.flatMap((partition) =>
      all.map(
        (backend): Command => ({ do: 'setReplicaStatus', table: name, partition, bucket: 0, backend, status: 'bad' }),
      ),
    );
  const cancel = (name: string): Command => ({ do: 'cancelRepair', table: name });
  return [
    create('t1'),
    repair('t1'),
    ...spoil('t1'),
    expecting(hints('the hints of a table are withdrawn', 'CK-7', hadHints), cancel('t1')),
    create('t2'),
    ...spoil('t2'),
    // A replica that is set bad may bring a hint with it.
    cancel('t2'),
    { do: 'repairTable', table: 't2', partitions: ['p1'] },
    expecting(hints('a second hint for the same table', 'CK-9'), {
      do: 'repairTable',
      table: 't2',
      partitions: ['p2'],
    }),
    expecting(hints('one of two hints is withdrawn', 'CK-7', hadHints), {
      do: 'cancelRepair',
      table: 't2',
      partitions: ['p1'],
    }),
    cancel('t2'),
  ];
}

function hadHints(before: Observation): boolean {
  return before.hints.length > 0;
}
