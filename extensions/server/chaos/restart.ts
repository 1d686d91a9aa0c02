import { sharedIn } from '../clusters/sharedData.ts';
import { runOnShared } from '../journal/running.ts';
import type { Reply } from '../protocol/index.ts';
import type { Session } from '../session/session.ts';
import { restoreProcedure } from './restore.ts';

const call = { kind: 'call', schema: 'chaos', procedure: 'restore', args: [] } as const;

/**
 * Stops the leader FE of a cluster with shared data and starts it with a cluster_snapshot.yaml, as `chaos.restore` does. Whoever was
 * connected must connect again, unless the FE has refused the file and went on as before. Rejects with a Refusal when there
 * is no shared data.
 * @param text the file, untrusted
 */
export async function restartFrom(session: Session, text: string): Promise<Reply> {
  const shared = sharedIn(session);
  const given = { statement: call, sql: '', params: [] };
  const reply = await runOnShared(session, shared, given, () => restoreProcedure.run(session, [text]));
  if (reply.kind === 'ok' || !shared.state.isUp) endConnections(session);
  return reply;
}

/** Each ends with its next statement. */
function endConnections({ sessions, cluster }: Session): void {
  for (const session of sessions.values()) if (session.cluster === cluster) session.killed = true;
}
