import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { profileNamed } from '../../../../model/profile.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import type { Backend, Replica, State, Tablet, Task } from '../../../../model/replication/state.ts';
import { initialState, step } from '../../../../model/replication/step.ts';
import type { Command } from '../../../../model/scenario.ts';
import { at, set } from '../../../../model/util/vector.ts';
import { enter, type Ledger, newLedger } from '../../../../properties/questions/index.ts';
import { once, type Scope } from '../../breadthFirst/scope.ts';
import { firstLook, nextLook } from '../looking.ts';
import { scopes } from '../scopes.ts';
import { Histories } from './history.ts';
import { Interner } from './interning.ts';
import { KeyMaker } from './keyMaker.ts';

const profile = profileNamed('documented-3.4') ?? expect.fail('no such profile');

function scopeNamed(name: string): Scope {
  return scopes.find((scope) => scope.name === name) ?? expect.fail(`no scope ${name}`);
}

const repair = scopeNamed('repair');

/** The keys of one search of a scope, as texts. */
function keysOf(scope: Scope): (state: State, ledger?: Ledger) => string {
  const first = initialState(profile, scope.topology);
  const interner = new Interner(first);
  const histories = new Histories();
  const maker = new KeyMaker(scope, first, interner.rows, 1_000);
  return (state, ledger = newLedger()) => {
    const history = histories.next(histories.first, (copy) => Object.assign(copy, ledger));
    const { left, right } = maker.keyOf(interner.intern(state, interner.open(interner.first)), history);
    return `${left}/${right}`;
  };
}

const keyText = keysOf(repair);

interface Move {
  readonly command: Command;
  readonly choice: number;
}

function walk(start: State, moves: readonly Move[]): State {
  return moves.reduce(
    (state, { command, choice }) => step(referenceRules, state, command, (count) => choice % count).state,
    start,
  );
}

function renamed(command: Command, names: ReadonlyMap<string, string>): Command {
  return 'backend' in command ? { ...command, backend: names.get(command.backend) ?? command.backend } : command;
}

/** A state with a clone under way, a lost replica and a load in flight. */
function busyState(): State {
  const place = { table: 't1', partition: 'p1', bucket: 0 } as const;
  const commands: readonly Command[] = [
    { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
    { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] },
    { do: 'stallClones', backend: 'b4', on: true },
    { do: 'setReplicaStatus', ...place, backend: 'b1', status: 'bad' },
    { do: 'advance', seconds: 25 },
    { do: 'beginLoad', load: 'l2', table: 't1', partitions: ['p1'] },
    { do: 'loseReplica', ...place, backend: 'b2' },
  ];
  return walk(
    initialState(profile, repair.topology),
    commands.map((command) => ({ command, choice: 0 })),
  );
}

const busy = busyState();
const backend: Backend = busy.backends[0] ?? expect.fail('no backend');
const tablet: Tablet = at(busy.tablets, 0) ?? expect.fail('no tablet');
const replica: Replica = tablet.replicas[0] ?? expect.fail('no replica');
const task: Task = busy.running[0] ?? expect.fail('no clone is running');
const place = { ordinal: 0, backendId: backend.id };

function withReplica(change: Partial<Replica>): State {
  const replicas = [{ ...replica, ...change }, ...tablet.replicas.slice(1)];
  return { ...busy, tablets: set<Tablet | undefined>(busy.tablets, 0, { ...tablet, replicas }) };
}

/** A ledger with a load in flight that has found these replicas. */
function ledgerOfLoadWith(...ids: string[]): Ledger {
  const none = new Set<string>();
  const load = { table: 't1', partitions: ['p1'], present: none, leaving: none, unreachable: none, disturbed: true };
  return { ...newLedger(), inFlight: new Map([['l2', { ...load, replicas: new Set(ids) }]]) };
}

/** For each part of a state another value that the key has to notice, or why it needs none. */
const changes: Readonly<Record<keyof State, Partial<State> | 'constant' | 'counted' | 'never matters again'>> = {
  profile: 'constant',
  databases: { databases: [] },
  nowMs: { nowMs: busy.nowMs + 1000 },
  config: { config: { ...busy.config, repairDelayMs: 7 } },
  backends: { backends: [{ ...backend, decommissioned: true }, ...busy.backends.slice(1)] },
  tables: { tables: busy.tables.map((table) => ({ ...table, altering: true })) },
  tablets: { tablets: set<Tablet | undefined>(busy.tablets, 0, { ...tablet, replicas: [replica] }) },
  loads: { loads: [] },
  pending: { pending: [{ ...task, state: 'PENDING' }] },
  running: { running: [] },
  history: { history: [{ ...task, type: 'BALANCE', state: 'CANCELLED' }] },
  scheduled: { scheduled: new Set() },
  suspects: { suspects: { size: 0, depth: 0, root: 0 } },
  holdings: 'counted',
  slots: { slots: new Map() },
  balanceSlots: { balanceSlots: new Map() },
  slotsPerPath: { slotsPerPath: busy.slotsPerPath + 1 },
  usedBytes: 'counted',
  replicaCounts: 'counted',
  statistics: { statistics: { ...busy.statistics, madeMs: busy.statistics.madeMs - 1000 } },
  hints: { hints: [{ tableId: tablet.tableId, partitionId: 1, untilMs: busy.nowMs + 5 }] },
  moved: { moved: new Map([[0, replica.id]]) },
  abandoned: { abandoned: [task] },
  avoided: { avoided: new Map([[backend.id, 0]]) },
  lost: { lost: [] },
  garbage: { garbage: [place] },
  nextId: 'never matters again',
};

describe('key of a state', () => {
  for (const [part, change] of Object.entries(changes)) {
    if (typeof change === 'string') continue;
    it(`notices ${part}`, () => {
      expect(keyText({ ...busy, ...change })).not.toBe(keyText(busy));
    });
  }

  const replicaChanges: readonly Partial<Replica>[] = [
    { version: 9 },
    { lastFailedVersion: 9 },
    { lastSuccessVersion: 9 },
    { state: 'DECOMMISSION' },
    { bad: !replica.bad },
    { setBadForce: !replica.setBadForce },
    { tooFarBehind: !replica.tooFarBehind },
    { furtherRepairUntilMs: busy.nowMs + 5 },
    { backendId: busy.backends[3]?.id ?? -1 },
  ];
  it.each(replicaChanges)('notices %o of a replica', (change) => {
    expect(keyText(withReplica(change))).not.toBe(keyText(busy));
  });

  it('looks up again where the replicas of a load are, although the load is the same', () => {
    const moved = withReplica({ backendId: busy.backends[3]?.id ?? -1 });
    const ledger = ledgerOfLoadWith(String(replica.id));
    keyText(busy, ledger);
    expect(keyText(moved, ledger)).toBe(keysOf(repair)(moved, ledger));
  });

  it('looks up again in which order loads were committed, although the state is the same', () => {
    const committed = (...labels: string[]): Ledger => ({ ...newLedger(), committed: new Map([['t1/p1', labels]]) });
    keyText(busy, committed('l1', 'l2'));
    expect(keyText(busy, committed('l2', 'l1'))).toBe(keysOf(repair)(busy, committed('l2', 'l1')));
  });

  it('notices since when a tablet is unhealthy, if a start delay may be configured later', () => {
    const delay = once({ do: 'setConfig', name: 'tablet_sched_repair_delay_factor_second', value: '600' });
    const delaying = keysOf({ ...repair, commandGroups: [delay] });
    const since = (unhealthySinceMs: number): State => ({
      ...busy,
      tablets: set<Tablet | undefined>(busy.tablets, 0, { ...tablet, unhealthySinceMs }),
    });
    expect(keyText(since(0))).toBe(keyText(since(20_000)));
    expect(delaying(since(0))).not.toBe(delaying(since(20_000)));
  });

  it('notices which replicas a load has found, also after something else has happened', () => {
    expect(keyText(busy, ledgerOfLoadWith(String(replica.id)))).not.toBe(keyText(busy, ledgerOfLoadWith()));
  });

  it.each(scopes)('does not depend on the keys that were made before, in $name', { tags: 'long' }, async (scope) => {
    const command = fc.constantFrom(...scope.commandGroups.flatMap(({ commands }) => commands));
    const seasoned = keysOf(scope);
    const histories = new Histories();
    await fc.assert(
      fc.property(fc.array(fc.record({ command, choice: fc.nat(3) }), { minLength: 8, maxLength: 20 }), (moves) => {
        let [state, history] = [initialState(profile, scope.topology), histories.first];
        let look = firstLook(state);
        for (const { command, choice } of moves) {
          const result = step(referenceRules, state, command, (count) => choice % count);
          const after = nextLook(result.state, state, look, result.touched);
          history = histories.next(history, (ledger) => enter(ledger, command, result.outcome, after, profile));
          [state, look] = [result.state, after];
          expect(seasoned(state, history.ledger)).toBe(keysOf(scope)(state, history.ledger));
        }
      }),
      { numRuns: 12 },
    );
  });

  it('forgets when it is, apart from where daemons are in their rounds', () => {
    const empty = initialState(profile, repair.topology);
    const later = walk(empty, [{ command: { do: 'advance', seconds: 80 }, choice: 0 }]);
    const evenLater = walk(later, [{ command: { do: 'advance', seconds: 20 }, choice: 0 }]);
    expect(keyText(later)).toBe(keyText(evenLater));
  });

  it('is the same when backends that are alike change places', { tags: 'long' }, async () => {
    const allowed = repair.commandGroups.flatMap(({ commands }) => commands);
    const move = fc.record({ command: fc.constantFrom(...allowed), choice: fc.constant(0) });
    const swap = new Map([
      ['b2', 'b4'],
      ['b4', 'b2'],
    ]);
    const start = initialState(profile, repair.topology);
    const b = ['b1', 'b2', 'b3', 'b4'];
    const mirrored = initialState(profile, {
      backends: b.map((name) => ({ name: swap.get(name) ?? name, disks: repair.topology.backends[0]?.disks ?? [] })),
    });
    await fc.assert(
      fc.property(fc.array(move, { minLength: 5, maxLength: 25 }), (moves) => {
        const other = moves.map(({ command, choice }) => ({ command: renamed(command, swap), choice }));
        return keyText(walk(start, moves)) === keyText(walk(mirrored, other));
      }),
      { numRuns: 200 },
    );
  });
});
