import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newMemory } from '../../adapters/observing/remember.ts';
import type { Answer } from '../../adapters/starrocks/connection/wire.ts';
import type { TwoStepLoad } from '../../adapters/starrocks/live/owner.ts';
import { PrimaryKeyTables } from '../../adapters/starrocks/loads/primaryKeys.ts';
import { Names } from '../../adapters/starrocks/names.ts';
import { asAsync } from '../../adapters/testing/doubles.ts';
import { executeScenario } from '../../engine/index.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import { at, set } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { clusterNamed } from './cluster.ts';

const profile = profiles['documented-3.4'];
const flaws = [
  'keeps overwritten rows',
  'keeps deleted rows',
  'ignores overwrites',
  'removes the wrong row',
  'doubles rows',
  'applies aborted deletes',
] as const;
type Flaw = (typeof flaws)[number] | 'applies aborted loads';

/** A primary-key table of one tablet, which takes statements and stream loads. */
class Store {
  #rows: (readonly string[])[] = [];
  readonly #begun = new Map<string, readonly string[][]>();
  readonly #flaw: Flaw | undefined;
  readonly isOpen = () => true;
  readonly close = () => {};

  constructor(flaw: Flaw | undefined) {
    this.#flaw = flaw;
  }

  async ask(sql: string): Promise<Answer> {
    const rows = this.#flaw === 'doubles rows' ? [...this.#rows, ...this.#rows] : this.#rows;
    if (sql.startsWith('SELECT p, k, n, v ')) return { kind: 'rows', columns: ['p', 'k', 'n', 'v'], rows };
    for (const [, ...cells] of sql.matchAll(/\((\d+), (\d+), (\d+), "(\w+)"\)/g)) this.#apply(cells);
    return { kind: 'ok', info: "{'status':'VISIBLE'}" };
  }

  async begin({ label, rows }: TwoStepLoad): Promise<Outcome> {
    this.#begun.set(
      label,
      rows.map((row) => row.map(String)),
    );
    return { kind: 'done' };
  }

  async carryOut(command: Command): Promise<Outcome> {
    const isCommit = command.do === 'commitLoad';
    const isWhole = isCommit || this.#flaw === 'applies aborted loads';
    for (const row of this.#begun.get('load' in command ? command.load : '') ?? [])
      if (isWhole || (this.#flaw === 'applies aborted deletes' && row[4] === '1')) this.#apply(row);
    return isCommit ? { kind: 'loaded', status: 'VISIBLE' } : { kind: 'done' };
  }

  #apply(row: readonly string[]): void {
    const isDelete = row[4] === '1';
    const old = this.#rows.findIndex((each) => each[2] === row[2]);
    if (old >= 0 && !isDelete && this.#flaw === 'ignores overwrites') return;
    if (old >= 0 && this.#flaw !== (isDelete ? 'keeps deleted rows' : 'keeps overwritten rows'))
      this.#rows = this.#rows.toSpliced(old - Number(this.#flaw === 'removes the wrong row'), 1);
    if (!isDelete) this.#rows.push(row.slice(0, 4));
  }
}

function namesOfOneTablet(replicas: readonly ReplicaStatusRow[] = []): Names {
  const tablets = [{ tabletId: '1', replicas, missing: 0 }];
  const partitions = [{ id: '1', name: 'p1', visibleVersion: 2, replicationNum: 1, tablets }];
  const table = {
    name: 't1',
    replicationNum: 1,
    writeQuorum: 'ALL',
    medium: 'HDD',
    altering: false,
    partitions,
  } as const;
  const look = { ...newMemory().observation, backends: [], disks: new Map(), history: [], tables: [table] };
  return new Names({ backends: [] }, look);
}

/** The views of the reference, with the rows of the store. */
function adapterWith(store: Store): AsyncAdapter {
  const reference = memoryAdapter(profile);
  const session = reference.open(plainCluster(1));
  const tables = new PrimaryKeyTables(namesOfOneTablet(), store);

  const apply = async (command: Command): Promise<Outcome> => {
    session.apply(command, []);
    return (await tables.carryOut(store, command)) ?? store.carryOut(command);
  };
  const adapter = asAsync(reference, () => ({ apply, observe: async () => session.observe() }));
  return { ...adapter, law: async () => expect.fail('no law is asked') };
}

const into = { table: 't1', partitions: ['p1'] };
const commands: readonly Command[] = [
  { do: 'createTable', ...into, replicationNum: 1, buckets: 1 },
  { do: 'load', load: 'l1', ...into },
  { do: 'load', load: 'l2', ...into },
  // These two change the same row, and are committed in the other order.
  { do: 'beginLoad', load: 'l3', ...into },
  { do: 'load', load: 'l4', ...into },
  { do: 'commitLoad', load: 'l3' },
  { do: 'beginLoad', load: 'l5', ...into },
  { do: 'commitLoad', load: 'l5' },
  { do: 'beginLoad', load: 'l6', ...into },
  { do: 'abortLoad', load: 'l6' },
  { do: 'query', table: 't1' },
  { do: 'readReplica', table: 't1', partition: 'p1', bucket: 0, backend: 'b1' },
];

async function run(flaw?: Flaw) {
  const scenario = testScenario(commands, { topology: plainCluster(1) });
  const { failures, trace } = await executeScenario(
    adapterWith(new Store(flaw)),
    scenario,
    propertiesOf(['replication']),
    profile,
  );
  return { failed: failures.map(({ property }) => property), read: trace.at(-1)?.outcome };
}

test('a correct primary-key table reads as its committed loads', async () => {
  expect(await run()).toMatchObject({ failed: [], read: { contents: [{ loads: ['l1', 'l2', 'l3', 'l4', 'l5'] }] } });
});

test.for(flaws)('a table that %s fails the properties on queries and on replicas', async (flaw) => {
  expect((await run(flaw)).failed).toEqual(expect.arrayContaining(['DU-1', 'CL-10']));
});

test('an aborted load that is read fails as it does with duplicate keys', async () => {
  expect((await run('applies aborted loads')).failed).toEqual(['WQ-6']);
});

test('the trace says which rows are wrong', async () => {
  expect(JSON.stringify((await run('keeps overwritten rows')).read)).toContain('l1/l1+l2, expected l1/l2');
});

test.for([
  [1, 'indefinite'],
  [2, 'loaded'],
] as const)('while writes are to fail on a replica at version %i, a load is %s', async ([Version, kind]) => {
  const session = memoryAdapter(profile).open(plainCluster(1));
  session.apply({ do: 'createTable', ...into, replicationNum: 1, buckets: 1 }, []);
  const row = at(session.observe().tablets, 0)?.replicas[0] ?? expect.fail('no replica');
  const [names, store] = [namesOfOneTablet([{ ...row, Version }]), new Store(undefined)];
  const tables = new PrimaryKeyTables(names, store);

  tables.note({ do: 'failWrites', backend: names.nameOf(row.BackendId), on: true });
  expect(await tables.carryOut(store, { do: 'load', load: 'l1', ...into })).toMatchObject({ kind });
  tables.note({ do: 'heal' });
  expect(await tables.carryOut(store, { do: 'load', load: 'l2', ...into })).toMatchObject({ kind: 'loaded' });
});

test('only keys=primary asks for such tables', () => {
  expect(['', '?keys=primary'].map((query) => clusterNamed(`cluster:x${query}`).hasPrimaryKeys)).toEqual([false, true]);
  expect(() => clusterNamed('cluster:x?keys=unique')).toThrow('keys must be duplicate or primary');
});

const timedOutClone: readonly Command[] = [
  ...['b1', 'b2'].map((backend): Command => ({ do: 'stallClones', backend, on: true })),
  ...[150, 300].map((seconds): Command => ({ do: 'advance', seconds })),
  { do: 'heal' },
];

test.for([
  [false, 'VERSION_INCOMPLETE', [], ['stale clone accepted']],
  [true, 'REPLICA_MISSING', [], ['stale clone accepted']],
  [true, 'VERSION_INCOMPLETE', [], []],
  [false, 'REPLICA_MISSING', timedOutClone, ['stale clone accepted']],
  [true, 'REPLICA_MISSING', timedOutClone, []],
] as const)('a replica below the version of its clone, case %#', async ([hasPrimaryKey, Status, earlier, kinds]) => {
  const [reference, topology] = [memoryAdapter(profile), plainCluster(2)];
  const session = reference.open(topology);
  const observe = () => {
    const seen = session.observe();
    const ended = seen.ended.map((task) => ({ ...task, Status, VisibleVer: task.VisibleVer + 1 }));
    return { ...seen, ended, witnessed: [], tables: seen.tables.map((table) => ({ ...table, hasPrimaryKey })) };
  };
  const adapter = { ...reference, open: () => ({ apply: session.apply.bind(session), observe }) };
  const repair: readonly Command[] = [
    ...commands.slice(0, 2),
    { do: 'alterReplicationNum', table: 't1', replicationNum: 2 },
    ...earlier,
    { do: 'advance', seconds: 300 },
  ];
  const scenario: Scenario = { profile: profile.name, suite: 'replication', topology, commands: repair, choices: [] };
  const properties = propertiesOf(['replication']).filter(({ id }) => id === 'CL-6');
  const { failures } = await executeScenario(adapter, scenario, properties, profile);

  // The empty list of sightings makes the system a real one, whose backends have not reported the clone.
  expect(failures.map(({ kind }) => kind).sort()).toEqual(['finished without success', ...kinds]);
});

test.for([
  [false, 1, ['readable table refused']],
  [true, 0, ['readable table refused']],
  [true, 1, []],
] as const)('a refused query; primary key: %s, versions ahead: %i', async ([hasPrimaryKey, ahead, kinds]) => {
  const [reference, topology] = [memoryAdapter(profile), plainCluster(1)];
  const session = reference.open(topology);
  const observe = () => {
    const seen = session.observe();
    const first = at(seen.tablets, 0);
    const tablets = first
      ? set(seen.tablets, 0, { ...first, visibleVersion: first.visibleVersion - ahead })
      : seen.tablets;
    return { ...seen, tablets, witnessed: [], tables: seen.tables.map((table) => ({ ...table, hasPrimaryKey })) };
  };
  const apply = (command: Command): Outcome =>
    command.do === 'query' ? { kind: 'refused', message: 'no replica' } : session.apply(command, []);
  const adapter = { ...reference, open: () => ({ apply, observe }) };
  const queried: readonly Command[] = [...commands.slice(0, 2), { do: 'query', table: 't1' }];
  const scenario: Scenario = { profile: profile.name, suite: 'replication', topology, commands: queried, choices: [] };
  const properties = propertiesOf(['replication']).filter(({ id }) => id === 'DU-1');
  const { failures } = await executeScenario(adapter, scenario, properties, profile);

  expect(failures.map(({ kind }) => kind)).toEqual(kinds);
});
