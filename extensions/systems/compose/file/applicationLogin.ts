/**
 * Finds the database, the account and the options with which the application of a compose file connects. A server may
 * have settings for each of them, such as PostgreSQL's `synchronous_commit`, so the administrator's writes say nothing
 * about the application's.
 */

import { unescape as decoded } from 'node:querystring';
import type { ApplicationConnection, ApplicationUse, Credentials } from '../../clients/application.ts';
import { namesHost } from './destinations.ts';
import { isApplication } from './stores.ts';
import type { CachedServiceView } from './view.ts';

/** What the variables of one application say. */
export interface ApplicationLogin {
  readonly service: string;
  readonly database: string | undefined;
  /** Absent unless the kit's copy has that account too. */
  readonly account: Credentials | undefined;
  /** The name of an account that the client cannot use. */
  readonly lackedUser: string | undefined;
  /** The keys of the block that its options stand for. */
  readonly keys: Readonly<Record<string, unknown>>;
}

/** A connection, before it is known which server it leads to. */
interface Candidate extends ApplicationConnection {
  readonly hosts: string;
  readonly user: string | undefined;
  readonly password: string | undefined;
}

/** `URL` refuses the list of hosts that a replica set has. The groups are the scheme, the account, the hosts, the path and the query. */
const ADDRESS = /^(?:jdbc:)?([a-z][\w+.-]*):\/\/(?:([^/?]*)@)?([^/?]*)\/?([^?]*)\??(.*)$/s;

const ADDRESS_ENDING = /(HOST(NAME|S)?|ENDPOINT(_URL)?|(CONNECTION_)?(URL|URI)|DSN|SERVER|ADDR(ESS)?)$/i;

const USER = ['USER', 'USERNAME', 'ACCESS_KEY_ID', 'ACCESS_KEY', 'KEY_ID'];
const PASSWORD = ['PASSWORD', 'PASSWD', 'PASS', 'SECRET_ACCESS_KEY', 'SECRET_KEY'];
const DATABASE = ['DATABASE', 'DATABASE_NAME', 'DBNAME', 'DB_NAME', 'DB', 'DBINDEX', 'DB_INDEX', 'NAME'];

/** Variables such as DB_HOST, DB_NAME and DB_USER share their prefix. One such as AWS_S3_ENDPOINT shares AWS_ with its keys. */
function siblingsOf(name: string, { variables }: CachedServiceView): ApplicationConnection['variable'] {
  const prefix = name.replace(ADDRESS_ENDING, '');
  const prefixes = [...(prefix === name ? [] : [prefix]), ...(/S3|AWS/.test(name) ? ['AWS_'] : [])];
  return (...endings) => prefixes.flatMap((each) => endings.flatMap((ending) => variables[each + ending] || []))[0];
}

function candidateIn(name: string, application: CachedServiceView, schemes: RegExp): Candidate | undefined {
  const value = application.variables[name] ?? '';
  const [, scheme, account = '', hosts = value, path = '', query = ''] = ADDRESS.exec(value) ?? [];
  if (scheme === undefined ? !ADDRESS_ENDING.test(name) : !schemes.test(scheme)) return undefined;
  const [user = '', ...password] = account.split(':');
  const [parameters, variable] = [new URLSearchParams(query), siblingsOf(name, application)];
  return {
    hosts,
    database: decoded(path) || variable(...DATABASE),
    user: parameters.get('user') ?? (decoded(user) || variable(...USER)),
    password: parameters.get('password') ?? (decoded(password.join(':')) || variable(...PASSWORD)),
    parameter: (key) => parameters.get(key) ?? undefined,
    variable,
  };
}

const textsOf = (services: readonly CachedServiceView[]): readonly string[] =>
  services.flatMap((each) => [...each.texts, ...Object.values(each.variables)]).flatMap((text) => text ?? []);

/**
 * The login of the first application that names one of these hosts. A database or an account counts only as far as the
 * copy has it, since the application is not started, and may make them itself.
 *
 * @param hosts the nodes, and the proxies in front of them.
 * @param started the names of all services that the copy has.
 */
export function applicationLogin(
  hosts: readonly CachedServiceView[],
  started: readonly string[],
  use: ApplicationUse,
): ApplicationLogin | undefined {
  const others = hosts[0]?.others ?? [];
  const jobs = use.isSetUpByJobs ? others.filter((each) => started.includes(each.name) && !isApplication(each)) : [];
  const texts = textsOf([...hosts, ...jobs]);
  const words = new Set(texts.flatMap((text) => text.split(/[^\w-]+/)));
  const { hasDatabase = (name) => words.has(name), canWriteAs = (user) => words.has(user) } = use;
  const logins = others.filter(isApplication).flatMap((application) =>
    Object.keys(application.variables)
      .flatMap((name) => candidateIn(name, application, use.schemes) ?? [])
      .filter((candidate) => hosts.some((each) => namesHost(candidate.hosts, each)))
      .flatMap((candidate) => {
        const { user, password } = candidate;
        const database = candidate.database && hasDatabase(candidate.database) ? candidate.database : undefined;
        if (use.hasDatabase === undefined && database === undefined) return [];
        const account = user && password && canWriteAs(user, texts) ? { user, password } : undefined;
        const lackedUser = account === undefined && password ? user : undefined;
        return { service: application.name, database, account, lackedUser, keys: use.keysOf?.(candidate) ?? {} };
      }),
  );
  const says = ({ database, account, keys }: ApplicationLogin) => database ?? account ?? Object.keys(keys)[0];
  return logins.find(says) ?? logins[0];
}
