import type { Outcome, Recycle } from '../../../model/scenario.ts';
import type { Wire } from '../connection/wire.ts';
import type { Names } from '../names.ts';
import { doubleQuoted } from '../statements/quoting.ts';
import { recycleStatements } from '../statements/tables.ts';
import { ask, refused } from './ask.ts';

export const CLEAN_QUEUE = 'ALTER SYSTEM CLEAN TABLET SCHEDULER QUEUE';

/** Drops something, waits, and recovers it. If the recovery is refused, the views lack the table, and DDL-1 says so. */
export async function recycle(
  command: Recycle,
  wire: Wire,
  home: string,
  wait: () => Promise<unknown>,
): Promise<Outcome> {
  const { drop, recover } = recycleStatements(command, home);
  const dropped = await ask(wire, drop);
  if (dropped.kind !== 'done') return dropped;
  await wait();
  await wire.ask(recover);
  return dropped;
}

/** Drops a backend, and adds it again. It comes back under another id, with the tablets that it had. */
export async function rejoin(
  backend: string,
  { wire, names }: { readonly wire: Wire; readonly names: Names },
): Promise<Outcome> {
  if (!names.hasBackend(backend)) return refused(`there is no backend ${backend}`);
  const address = doubleQuoted(names.backendAddress(backend));
  names.adding(backend);
  return ask(wire, `ALTER SYSTEM DROP BACKEND ${address} FORCE`, `ALTER SYSTEM ADD BACKEND ${address}`);
}
