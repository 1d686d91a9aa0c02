import {
  addBackend,
  changeLeader,
  crash,
  heal,
  query,
  showHistory,
  slotsPerPath,
  switched,
} from '../../../../model/commands/script.ts';
import type { Command, Medium } from '../../../../model/scenario.ts';
import type { Random } from '../../random.ts';
import { aLongTime, aWhile, backendsOf, create, type Exercise, load, missedBy, recovery, table } from './exercise.ts';

const statements: readonly (readonly [clause: string, Command])[] = [
  ['R15', { do: 'showStatistic' }],
  ['R17', { do: 'showReplicaStatus', table }],
  ['R18', { do: 'showTablets', table }],
  ['R19', { do: 'showReplicaDistribution', table }],
  ['R20', { do: 'showTablet', table, partition: 'p2', bucket: 0 }],
  ['R28', { do: 'showProc', path: '/cluster_balance/running_tablets' }],
];

/** A replica on `b2` lags, and its clone does not end. */
const heldRepair: readonly Command[] = [...switched('stallClones', ['b2']), ...missedBy('b2', 2), aWhile];
const pair = { backends: backendsOf(2) };
const start: readonly Command[] = [create(2, { writeQuorum: 'ONE' }), load(1)];

/** Each statement of an operator before, during and after a repair. */
export function statementExercises(): readonly Exercise[] {
  return statements.map(([clause, statement]) => ({
    id: `${statement.do}-around-a-repair`,
    title: `${statement.do} before, during and after a repair`,
    ...{ ...pair, suite: 'operations', clauses: [clause] },
    commands: [...start, aLongTime, statement, ...heldRepair, statement, ...recovery([]), statement],
  }));
}

/** A repair hint, and each way in which it ends. */
export function hintExercises(): readonly Exercise[] {
  const endings: Readonly<Record<string, readonly Command[]>> = {
    'is-given': [],
    'is-cancelled': [{ do: 'cancelRepair', table }],
    'is-lost-with-the-leader': [changeLeader],
  };
  return Object.entries(endings).map(([ending, commands]) => ({
    id: `hint-${ending}`,
    title: `the priority of a repair after a hint ${ending.replaceAll('-', ' ')}`,
    ...{ suite: 'operations', clauses: ['R21', 'R22'], backends: backendsOf(3) },
    commands: [create(3), load(1), { do: 'repairTable', table }, ...commands, ...heldRepair, ...recovery([])],
  }));
}

/** The configured number of slots holds for paths that were there, and for those that come later. */
export function slotExercises(random: Random): readonly Exercise[] {
  const disk = { backend: 'b2', disk: 0 };
  const arrivals: Readonly<Record<string, readonly Command[]>> = {
    'a-backend-is-added': [addBackend('b3')],
    'a-disk-is-replaced': [{ do: 'failDisk', ...disk }, aWhile, { do: 'replaceDisk', ...disk }],
    'the-leader-changes': [changeLeader],
  };
  return Object.entries(arrivals).map(([arrival, commands]) => ({
    id: `slots-are-set-and-${arrival}`,
    title: `the number of slots is set, and then ${arrival.replaceAll('-', ' ')}`,
    ...{ ...pair, suite: 'balancing', clauses: ['R29', 'R30'] },
    commands: [...start, slotsPerPath(3 + random.below(5)), aWhile, ...commands, aLongTime, query],
  }));
}

/** A backend that was down when the table was created gets its share, on either medium. */
export function balanceExercises(random: Random): readonly Exercise[] {
  return (['HDD', 'SSD'] satisfies Medium[]).map((medium) => ({
    id: `empty-${medium}-is-filled`.toLowerCase(),
    title: `replicas move to an empty backend with an ${medium}`,
    ...{ suite: 'balancing', clauses: ['R23', 'R24', 'R25'], backends: backendsOf(3, [medium]) },
    commands: [
      ...[crash('b3'), aWhile, create(2, { medium, buckets: 4 + random.below(3), rowBytes: 2 ** 32 })],
      ...[load(1), { do: 'restartBackend', backend: 'b3' } as const, showHistory, aLongTime, aLongTime, query],
    ],
  }));
}

/** Backends that come late get their share, whatever befalls the first moves. The second long wait shows a balancer that has stopped. */
export function rebalanceExercises(random: Random): readonly Exercise[] {
  const late = ['b4', 'b5'];
  const troubles: Readonly<Record<string, readonly Command[]>> = {
    'nothing-happens': [],
    'clones-fail': [...switched('failClones', late), aWhile, aWhile],
    'clones-time-out': [...switched('stallClones', late), aLongTime],
    'the-leader-changes': [...switched('stallClones', late), aWhile, changeLeader],
    'a-source-crashes': [...switched('stallClones', late), aWhile, crash('b1'), aWhile],
    'loads-go-on': [...switched('stallClones', late), aWhile, load(2)],
  };
  return Object.entries(troubles).map(([trouble, commands], nth) => ({
    id: `backends-are-added-and-${trouble}`,
    title: `two backends are added, and ${trouble.replaceAll('-', ' ')}`,
    ...{ suite: 'balancing', clauses: ['R23', 'R25', 'R27'], backends: backendsOf(3) },
    commands: [
      ...[create(1 + (nth % 3), { buckets: 6 + random.below(3) }), load(1), aWhile, ...late.map(addBackend)],
      ...[...commands, heal, aWhile, aLongTime, ...recovery([])],
    ],
  }));
}
