/**
 * Lists the conventions of the usual Docker images for MySQL, S3, PostgreSQL, Redis and etcd: their names, ports, login
 * variables and data folders. The kit uses them to fill in what a compose file's section `x-tabletproof` leaves out.
 */

import type { Block, ClientName } from './block.ts';
import { mountedText } from './mounted.ts';
import { optionOf, type Project, type Service } from './project.ts';

/** Names of variables, or of options if they begin with a dash. The first that a service sets counts. */
type Sources = readonly string[];

export interface Protocol {
  readonly port: number;
  /** Matches the names of its images and servers. */
  readonly servers: RegExp;
  readonly portFrom: Sources;
  readonly dataFrom: Sources;
  /** Each is a way to log in. */
  readonly logins: readonly { readonly user: Sources; readonly password: Sources }[];
  readonly databaseFrom: Sources;
}

export const protocols: Readonly<Record<ClientName, Protocol>> = {
  mysql: {
    port: 3306,
    servers: /mysql|mariadb|percona|galera|tikv/,
    portFrom: ['--port', 'MYSQL_TCP_PORT', 'MYSQL_PORT_NUMBER', 'MARIADB_PORT_NUMBER'],
    dataFrom: ['--datadir', '--data-dir'],
    logins: [
      { user: ['MARIADB_ROOT_USER', 'MYSQL_ROOT_USER'], password: ['MARIADB_ROOT_PASSWORD', 'MYSQL_ROOT_PASSWORD'] },
      { user: ['MARIADB_USER', 'MYSQL_USER'], password: ['MARIADB_PASSWORD', 'MYSQL_PASSWORD'] },
    ],
    databaseFrom: ['MARIADB_DATABASE', 'MYSQL_DATABASE'],
  },
  s3: {
    port: 9000,
    servers: /minio|seaweedfs|^weed$/,
    portFrom: ['MINIO_API_PORT_NUMBER'],
    dataFrom: ['-dir'],
    logins: [
      { user: ['MINIO_ROOT_USER', 'MINIO_ACCESS_KEY'], password: ['MINIO_ROOT_PASSWORD', 'MINIO_SECRET_KEY'] },
      { user: ['AWS_ACCESS_KEY_ID'], password: ['AWS_SECRET_ACCESS_KEY'] },
    ],
    databaseFrom: [],
  },
  postgres: {
    port: 5432,
    servers: /postgres|patroni|spilo|timescale|postgis|pgvector/,
    portFrom: ['PGPORT', 'POSTGRESQL_PORT_NUMBER'],
    dataFrom: ['PGDATA'],
    logins: [
      { user: ['POSTGRES_USER', 'POSTGRESQL_USERNAME'], password: ['POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD'] },
      { user: ['PATRONI_SUPERUSER_USERNAME'], password: ['PATRONI_SUPERUSER_PASSWORD', 'PGPASSWORD_SUPERUSER'] },
    ],
    databaseFrom: ['POSTGRES_DB', 'POSTGRESQL_DATABASE'],
  },
  redis: {
    port: 6379,
    servers: /redis|valkey|keydb/,
    portFrom: ['--port', 'REDIS_PORT_NUMBER', 'VALKEY_PORT_NUMBER'],
    dataFrom: ['--dir'],
    logins: [{ user: [], password: ['--requirepass', 'REDIS_PASSWORD', 'VALKEY_PASSWORD'] }],
    databaseFrom: [],
  },
  etcd: {
    port: 2379,
    servers: /etcd/,
    portFrom: [],
    dataFrom: ['--data-dir', 'ETCD_DATA_DIR'],
    logins: [{ user: [], password: ['ETCD_ROOT_PASSWORD'] }],
    databaseFrom: [],
  },
};

/** Where the usual images keep their data. */
const USUAL_DATA =
  /^\/((mnt\/)?(data|export|disk|drive)[\d-]*|etcd[-_]data|var\/etcd(\/data)?|var\/lib\/(mysql|redis|valkey|etcd|postgresql(\/\d+)?(\/data|\/docker|\/main)?)|bitnami(\/[\w-]+(\/data)?)?|home\/postgres\/(pg)?data)$/;

/** A setting of a service, and the variable or option that gave it. */
export interface Found {
  readonly value: string;
  readonly source: string;
}

function valueFrom(project: Project, service: Service, source: string): string | undefined {
  const variables = service.environment ?? {};
  if (source.startsWith('-'))
    return optionOf(service, source)?.replace(/^\$\{?(\w+)\}?$/, (_, name: string) => variables[name] ?? '');
  const file = variables[`${source}_FILE`];
  return variables[source] ?? (file ? mountedText(project, service, file)?.trimEnd() : undefined);
}

/** The first of these variables or options that a service sets. */
export function settingOf(project: Project, service: Service, sources: Sources): Found | undefined {
  const all = sources.map((source) => ({ source, value: valueFrom(project, service, source) ?? '' }));
  return all.find(({ value }) => value !== '');
}

/** Whether a folder in a service's container is, or contains, one where servers keep their data. */
export function holdsData(project: Project, service: Service, folder: string): boolean {
  const named = Object.values(protocols).flatMap(({ dataFrom }) => settingOf(project, service, dataFrom)?.value ?? []);
  return USUAL_DATA.test(folder) || named.some((path) => `${path}/`.startsWith(`${folder}/`));
}

/** How the client logs in. */
export interface Login {
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly database: string | undefined;
  /** The variables and options that stood in for keys of the block. */
  readonly sources: readonly string[];
}

/** The credentials of the block, completed from the variables of a service. */
export function loginFor(block: Block, project: Project, service: Service): Login {
  const { logins, databaseFrom } = protocols[block.client];
  const offered = logins.map(({ user, password }) => ({
    user: settingOf(project, service, user),
    password: settingOf(project, service, password),
  }));
  const named = offered.find(({ user }) => user !== undefined && user.value === block.user);
  const usable = block.user === undefined ? offered.find(({ password }) => password !== undefined) : undefined;
  const chosen = named ?? usable ?? offered[0];
  const user = block.user === undefined ? chosen?.user : undefined;
  const password = block.password === undefined ? chosen?.password : undefined;
  const database = block.database === undefined ? settingOf(project, service, databaseFrom) : undefined;
  // Without variables, MinIO has these keys.
  const preset = block.client === 's3' && /minio/.test(service.image ?? '') ? 'minioadmin' : undefined;
  return {
    user: block.user ?? user?.value ?? preset,
    password: block.password ?? password?.value ?? preset,
    database: block.database ?? database?.value,
    sources: [user, password, database].flatMap((found) => found?.source ?? []),
  };
}
