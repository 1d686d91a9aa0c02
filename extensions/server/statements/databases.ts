import { createDatabase as create, dropDatabase as drop } from '../../../model/replication/tables.ts';
import { forgetDropped } from '../clusters/cluster.ts';
import { isPlainName } from '../data/literals.ts';
import type { Reply } from '../protocol/index.ts';
import { analyzing, ok, refusal, textRows } from '../replies/index.ts';
import { carryOut, carryOutChange, type Session } from '../session/session.ts';
import { catalogOf, databaseNamed, hasDatabase, systemDatabases } from '../session/tables.ts';
import type { StatementOf } from '../sql/index.ts';
import { filtered } from './listings.ts';

/** CREATE DATABASE. */
export function createDatabase(session: Session, statement: StatementOf<'createDatabase'>): Reply {
  const { database: name, ifNotExists } = statement;
  if (ifNotExists && hasDatabase(session.cluster, name)) return ok;
  if (isSystemDatabase(name)) throw refusal(`Can't create database '${name}'; database exists`, 'databaseExists');
  if (!isPlainName(name)) throw analyzing(`Incorrect database name '${name}'`, 'wrongDatabaseName');
  if (session.cluster.shared !== undefined) {
    carryOut(session, { do: 'createObject', object: { kind: 'database', name } });
  } else {
    const exists = (message: string) => refusal(message, 'databaseExists');
    carryOutChange(session, (draft) => create(draft, name), exists);
  }
  return ok;
}

/** DROP DATABASE, with all that is in it. */
export function dropDatabase(session: Session, statement: StatementOf<'dropDatabase'>): Reply {
  const { database: name, ifExists } = statement;
  if (isSystemDatabase(name)) throw refusal(`Access denied; database '${name}' cannot be dropped`);
  if (ifExists && !hasDatabase(session.cluster, name)) return ok;
  if (session.cluster.shared !== undefined) {
    carryOut(session, { do: 'dropObject', object: { kind: 'database', name } });
  } else {
    const isUnknown = (message: string) => refusal(message, 'noSuchDatabaseToDrop');
    carryOutChange(session, (draft) => drop(draft, name), isUnknown);
    forgetDropped(session.cluster);
  }
  if (session.database === name) session.database = undefined;
  return ok;
}

/** SHOW DATABASES. */
export function showDatabases(session: Session, { filter }: StatementOf<'showDatabases'>): Reply {
  const names = [...systemDatabases, ...catalogOf(session.cluster).databases.map(({ name }) => name)];
  const rows = names.sort().map((name) => [name]);
  return filtered(session, ['Database'], rows, filter);
}

/** SHOW CREATE DATABASE. */
export function showCreateDatabase(session: Session, { database }: StatementOf<'showCreateDatabase'>): Reply {
  const name = databaseNamed(session, database);
  return textRows(['Database', 'Create Database'], [[name, `CREATE DATABASE \`${name}\``]]);
}

function isSystemDatabase(name: string): boolean {
  return systemDatabases.includes(name.toLowerCase());
}

/** USE. */
export function useDatabase(session: Session, { database }: Pick<StatementOf<'use'>, 'database'>): Reply {
  session.database = databaseNamed(session, database);
  return ok;
}
