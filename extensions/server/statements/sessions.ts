import type { Cell, Reply } from '../protocol/index.ts';
import { ok, refusal, textRows } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import type { StatementOf } from '../sql/index.ts';

/** KILL: another connection ends with its next statement, the own one at once. */
export function kill(session: Session, { id }: StatementOf<'kill'>): Reply {
  const other = session.sessions.get(Number(id));
  if (other === undefined) throw refusal(`Unknown thread id: ${id}`, 'unknownThread');
  if (other === session) return { kind: 'disconnect' };
  other.killed = true;
  return ok;
}

/** SHOW PROCESSLIST. */
export function showProcesslist({ sessions }: Session): Reply {
  const rows = [...sessions.values()].map((other): Cell[] => [
    String(other.connectionId),
    other.user,
    other.database ?? null,
    other.transaction === undefined ? 'Sleep' : 'Transaction',
    other.cluster.name,
  ]);
  return textRows(['Id', 'User', 'Db', 'Command', 'Cluster'], rows);
}
