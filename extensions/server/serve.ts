import { openControlPort } from './chaos/controlPort.ts';
import type { Clusters } from './clusters/clusters.ts';
import { followProcesses, needsBackends } from './clusters/processes.ts';
import { catchUp, keepGoing } from './clusters/realTime.ts';
import { afterChores, afterSettling, runOnShared } from './journal/running.ts';
import type { ServeOptions } from './options.ts';
import { type Account, type Param, type Reply, type SqlSession, startMysqlServer } from './protocol/index.ts';
import { ok, Refusal, refusal, syntaxRefusal } from './replies/index.ts';
import { newSession, type Session } from './session/session.ts';
import { replyInZone } from './session/timeZone.ts';
import { serverVersion, variableNamed } from './session/variables.ts';
import { countPlaceholders, parseStatement, type Statement } from './sql/index.ts';
import { startClusters } from './start.ts';
import { useDatabase } from './statements/databases.ts';
import { enterCluster } from './statements/enterCluster.ts';
import { execute } from './statements/execute.ts';
import { abandonTransaction } from './statements/loads.ts';
import { tookManualCreation } from './statements/sharedData/manual.ts';

export type { ServeOptions } from './options.ts';

/** A server that runs. */
export interface RunningServer {
  readonly host: string;
  readonly port: number;
  /** The port for faults, when there is one. */
  readonly controlPort?: number;
  /** Ends every connection; resolves when all are gone. */
  close(): Promise<void>;
}

const rootWithoutPassword: readonly Account[] = [{ user: 'root', password: '', plugin: 'mysql_native_password' }];

/**
 * Puts the model behind the MySQL protocol: one cluster for everybody, and private ones that `CALL chaos.use_cluster` makes.
 * Time in a cluster is virtual: it passes only with `CALL chaos.advance`, unless `clock` says otherwise.
 * Rejects when the port cannot be bound or the options are not usable.
 */
export async function serve(options: ServeOptions): Promise<RunningServer> {
  // The parser is built with the first statement, for which no client should have to wait.
  parseStatement('', []);
  const clusters = await startClusters(options);
  const sessions = new Map<number, Session>();
  const server = await startMysqlServer({
    host: options.host,
    port: options.port,
    serverVersion,
    accounts: options.accounts ?? rootWithoutPassword,
    ...(options.tls === undefined ? {} : { tls: options.tls }),
    countParameters: countPlaceholders,
    open: ({ connectionId, user }) => openSession(clusters, sessions, connectionId, user),
  });
  clusters.queryPort = server.port;
  clusters.timeZone = options.timeZone ?? clusters.timeZone;
  if (options.processes !== undefined && clusters.clock !== undefined) {
    clusters.processes = followProcesses(clusters, clusters.clock);
  }
  const control =
    options.controlPort === undefined
      ? undefined
      : await openControlPort(newSession(clusters, sessions, 0, 'root'), options.controlPort).catch(async (error) => {
          clusters.processes?.close();
          await server.close();
          throw error;
        });
  const stop = keepGoing(clusters);
  return {
    host: server.host,
    port: server.port,
    ...(control === undefined ? {} : { controlPort: control.port }),
    close: async () => {
      stop();
      clusters.processes?.close();
      await control?.close();
      await server.close();
      clusters.journal?.close();
    },
  };
}

function openSession(
  clusters: Clusters,
  sessions: Map<number, Session>,
  connectionId: number,
  user: string,
): SqlSession {
  const session = newSession(clusters, sessions, connectionId, user);
  clusters.main.connections += 1;
  sessions.set(connectionId, session);
  return {
    query: (sql, params) => answering(session, () => runStatement(session, sql, params)),
    useDatabase: (database) => answering(session, () => useDatabase(session, { database })),
    reset: () => resetSession(session),
    close: () => {
      abandonTransaction(session);
      session.cluster.connections -= 1;
      if (sessions.get(connectionId) === session) sessions.delete(connectionId);
    },
  };
}

function answering(session: Session, action: () => Reply | Promise<Reply>): Reply | Promise<Reply> {
  if (session.killed) return { kind: 'disconnect' };
  try {
    const reply = action();
    return reply instanceof Promise ? reply.catch(refused) : reply;
  } catch (error) {
    return refused(error);
  }
}

function refused(error: unknown): Reply {
  if (error instanceof Refusal) return error.reply;
  throw error;
}

function runStatement(session: Session, sql: string, params: readonly Param[]): Reply | Promise<Reply> {
  const parsed = parseStatement(sql, params);
  catchUp(session.clusters);
  if (!parsed.ok) return withoutStatement(session, sql, syntaxRefusal(parsed));
  if (session.cluster.dropped) leaveDropped(session, parsed.statement);
  const { statement } = parsed;
  const run = (): Reply => runParsed(session, statement);
  const { shared } = session.cluster;
  const { processes } = session.clusters;
  if (processes !== undefined && needsBackends(statement)) return processes.look().then(run);
  if (shared === undefined) return afterChores(session.clusters, run());
  return runOnShared(session, shared, { statement, sql, params }, run);
}

/** What is no statement is refused, unless a faulty system takes it for one. */
async function withoutStatement({ clusters, cluster }: Session, sql: string, refusal: Refusal): Promise<Reply> {
  const { shared } = cluster;
  if (shared === undefined || !tookManualCreation(shared, sql)) throw refusal;
  return afterSettling(clusters, cluster, shared, ok);
}

function runParsed(session: Session, statement: Statement): Reply {
  const { choices } = session;
  try {
    return replyInZone(execute(session, statement), statement, zoneOf(session, statement));
  } finally {
    // Decisions are for one statement, whether it takes them or not.
    if (session.choices === choices) session.choices = [];
  }
}

/** Some releases show moments in one zone, whatever that of the session is; in virtual time they are those of the procedures. */
function zoneOf(session: Session, { kind }: Statement): string {
  const { showsTimesIn } = session.cluster.state.profile;
  const isFixed = showsTimesIn !== 'session' && session.clusters.clock !== undefined && kind !== 'select';
  return isFixed ? showsTimesIn : variableNamed(session, 'time_zone');
}

/** Puts the connection back on the cluster that everybody shares, which all but procedures are told of once. */
function leaveDropped(session: Session, statement: Statement): void {
  const { name } = session.cluster;
  enterCluster(session, session.clusters.main);
  if (statement.kind !== 'call') {
    throw refusal(`Cluster '${name}' was dropped; this connection is back on the default one.`);
  }
}

function resetSession(session: Session): void {
  enterCluster(session, session.clusters.main);
  session.transaction = undefined;
  session.variables.clear();
}
