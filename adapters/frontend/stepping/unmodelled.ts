import { isAmong, type TableAction, tableActions, type Unmodelled } from '../../../model/commands/unmodelled.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Outcome } from '../../../model/scenario.ts';
import { mustDo } from '../../starrocks/connection/ask.ts';
import type { Wire } from '../../starrocks/connection/wire.ts';
import type { Names } from '../../starrocks/names.ts';
import { doubleQuoted, quoted, tableOf } from '../../starrocks/statements/quoting.ts';
import type { Backends } from '../backends/backends.ts';

/** So long a database stays in the recycle bin: time for two tablet reports of each backend, and a repair. */
const RECYCLED_SECONDS = 12;
const database = quoted(SCENARIO_DATABASE);

/** The parts of a session that these commands need. */
export interface Scene {
  readonly wire: Wire;
  readonly names: Names;
  readonly backends: Backends;
  wait(seconds: number): Promise<unknown>;
}

/**
 * Carries out what the reference does not model.
 * @throws Refusal when a backend cannot do it
 */
export async function carryOutUnmodelled(command: Unmodelled, scene: Scene): Promise<Outcome> {
  const { action, table = '', backend = '' } = command;
  if (isAmong(tableActions, action)) return onTable(action, table, scene);
  if (action === 'cleanQueue') return ask(scene.wire, 'ALTER SYSTEM CLEAN TABLET SCHEDULER QUEUE');
  if (action === 'recycleDatabase') return recycleDatabase(scene);
  if (!scene.names.hasBackend(backend)) return refused(`there is no backend ${backend}`);
  if (action === 'rejoin') return rejoin(backend, scene);
  scene.backends.disturb(action, scene.names.backendAddress(backend).replace(/:.*/, ''));
  return { kind: 'done' };
}

/** Rows name their partition by its place, so only the last one may come and go. */
async function onTable(action: TableAction, name: string, { wire, names }: Scene): Promise<Outcome> {
  const [table, count] = [tableOf(name, SCENARIO_DATABASE), names.table(name)?.partitions.length ?? 0];
  if (action === 'dropPartition' && count < 2) return refused(`${name} has no second partition`);
  const statements: Record<TableAction, string> = {
    truncate: `TRUNCATE TABLE ${table}`,
    addPartition: `ALTER TABLE ${table} ADD PARTITION p${count + 1} VALUES LESS THAN ("${count + 1}")`,
    dropPartition: `ALTER TABLE ${table} DROP PARTITION p${count}`,
    recoverPartition: `RECOVER PARTITION p${count + 1} FROM ${table}`,
    dropWithoutForce: `DROP TABLE ${table}`,
    recover: `RECOVER TABLE ${table}`,
    moveToSsd: `ALTER TABLE ${table} MODIFY PARTITION (*) SET ("storage_medium" = "SSD")`,
    moveToHdd: `ALTER TABLE ${table} MODIFY PARTITION (*) SET ("storage_medium" = "HDD")`,
    disableReplicatedStorage: `ALTER TABLE ${table} SET ("replicated_storage" = "false")`,
  };
  return ask(wire, statements[action]);
}

/** Views need the database, so one that cannot be recovered is created again, without its tables. */
async function recycleDatabase({ wire, wait }: Scene): Promise<Outcome> {
  const dropped = await ask(wire, `DROP DATABASE ${database}`);
  if (dropped.kind !== 'done') return dropped;
  await wait(RECYCLED_SECONDS);
  const recovered = await ask(wire, `RECOVER DATABASE ${database}`);
  if (recovered.kind !== 'done') await mustDo(wire, `CREATE DATABASE ${database}`);
  return recovered;
}

/** It comes back under another id, with the tablets that it had. */
async function rejoin(backend: string, { wire, names }: Scene): Promise<Outcome> {
  const address = doubleQuoted(names.backendAddress(backend));
  names.adding(backend);
  const dropped = await ask(wire, `ALTER SYSTEM DROP BACKEND ${address} FORCE`);
  return dropped.kind === 'done' ? ask(wire, `ALTER SYSTEM ADD BACKEND ${address}`) : dropped;
}

async function ask(wire: Wire, sql: string): Promise<Outcome> {
  const answer = await wire.ask(sql);
  return answer.kind === 'error' ? refused(answer.message) : { kind: 'done' };
}

function refused(message: string): Outcome {
  return { kind: 'refused', message };
}
