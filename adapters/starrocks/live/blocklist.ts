import type { CommandKind, Outcome } from '../../../model/scenario.ts';
import { backendKinds } from '../../adapter.ts';
import type { Wire } from '../connection/wire.ts';

/**
 * Ids of the backends that the frontend passes by because it could not reach them a moment ago, or because somebody has told it to. None where
 * the statement is unknown or not allowed.
 */
export async function blockedBackends(wire: Wire): Promise<readonly string[]> {
  const answer = await wire.ask('SHOW BACKEND BLACKLIST');
  return answer.kind === 'rows' ? answer.rows.map(([id]) => id ?? '') : [];
}

/** Takes a backend that runs again off that list. The frontend does so itself, but never for one that is being decommissioned. */
export async function unblock(wire: Wire, backendId: string): Promise<void> {
  const answer = await wire.ask('SHOW BACKEND BLACKLIST');
  if (answer.kind === 'rows' && answer.rows.some(([id, by]) => id === backendId && by === 'AUTO'))
    await wire.ask(`DELETE BACKEND BLACKLIST ${Number(backendId)}`);
}

/**
 * The outcome, or that it is open when backends were refused that a blocked one was needed for: their replicas are sound, and the documents
 * promise nothing about the time until the frontend tries them again.
 * @param isRunning whether the process of a backend runs, by its id. One that does not is of no use anyway
 */
export async function openIfBlocked(
  wire: Wire,
  kind: CommandKind,
  outcome: Outcome,
  isRunning: (id: string) => boolean,
): Promise<Outcome> {
  if (outcome.kind !== 'refused' || !backendKinds.includes(kind)) return outcome;
  const blocked = (await blockedBackends(wire)).filter(isRunning);
  if (blocked.length === 0) return outcome;
  const why = `SHOW BACKEND BLACKLIST lists ${blocked.join(', ')}`;
  return { kind: 'indefinite', message: `${outcome.message} (${why})` };
}
