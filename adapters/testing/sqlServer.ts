import {
  type MysqlServer,
  type Param,
  type Reply,
  type ServerOptions,
  type SqlSession,
  startMysqlServer,
} from '../../extensions/server/protocol/index.ts';
import { countPlaceholders } from '../../extensions/server/sql/index.ts';

/** What a session answers to a statement. */
export type Answering = (sql: string, params: readonly Param[]) => Reply | Promise<Reply>;

/** A MySQL server on a free port of the loopback that answers as told; `root` has no password. */
export function startSqlServer(
  query: Answering,
  { session = {}, ...more }: Partial<ServerOptions> & { readonly session?: Partial<SqlSession> } = {},
): Promise<MysqlServer> {
  return startMysqlServer({
    host: '127.0.0.1',
    port: 0,
    serverVersion: '8.0.33',
    accounts: [{ user: 'root', password: '', plugin: 'mysql_native_password' }],
    countParameters: countPlaceholders,
    open: () => ({ query, useDatabase: () => ({ kind: 'ok' }), reset: () => {}, close: () => {}, ...session }),
    ...more,
  });
}
