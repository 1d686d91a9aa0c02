import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { Command, Outcome, Recycle } from '../../../model/scenario.ts';
import { recycleStatements } from '../../starrocks/statements/tables.ts';
import { Refusal } from '../backends/refusal.ts';
import type { Scene } from '../unmodelled/scene.ts';

const done: Outcome = { kind: 'done' };

/** Drops something, waits, and recovers it. If the recovery is refused, the views lack the table, and DDL-1 says so. */
export async function recycle(command: Recycle, { wire, act }: Scene): Promise<Outcome> {
  const { drop, recover } = recycleStatements(command, SCENARIO_DATABASE);
  const dropped = await wire.ask(drop);
  if (dropped.kind === 'error') return { kind: 'refused', message: dropped.message };
  await act({ do: 'advance', seconds: command.seconds });
  await wire.ask(recover);
  return done;
}

/** Makes a fault of a backend, or ends it. */
export async function inject(command: Command, { names, backends }: Scene): Promise<Outcome> {
  const name = 'backend' in command ? (command.backend ?? '') : '';
  if (!names.hasBackend(name)) return { kind: 'refused', message: `there is no backend ${name}` };
  const [host = ''] = names.backendAddress(name).split(':');
  const isThere = 'bucket' in command && names.hasReplica(command, name);
  const aim = isThere ? { tabletId: Number(names.tabletId(command)) } : {};
  return backends.inject(command, host, aim).then(() => done, refusedBy(name));
}

/** Makes an outcome of what a backend cannot do. */
export function refusedBy(backend = ''): (error: unknown) => Outcome {
  return (error) => {
    if (error instanceof Refusal) return { kind: 'refused', message: `${backend}: ${error.message}` };
    throw error;
  };
}
