import type { Socket } from 'node:net';
import { TargetError } from '../../adapter.ts';
import { type Parameters, parametersOf } from './parameters.ts';

/** Where a target listens and who logs in. */
export interface Target extends Parameters {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  /** How long any one answer may take. */
  readonly timeoutMs: number;
  /** How long the login may take, when that is less. */
  readonly loginMs?: number;
  /** How long the target may work on a load, when that is less. It waits so long for a publication that stalls. */
  readonly loadSeconds?: number;
  /** How much longer a load may take. */
  readonly loadExtraMs?: number;
  /** Opens a connection to a target that has no address in this machine's network. */
  readonly dial?: (host: string, port: number) => Socket | Promise<Socket>;
  /** The parameters as they were written, with their `?`. */
  readonly query?: string;
}

/** Where an FE listens. */
const defaultPort = 9030;

/**
 * Reads `mysql://user[:password]@host[:port]/[?parameters]`.
 * @param url as the user gave it
 * @param password used when the URL has none
 * @param timeoutMs how long any one answer may take, unless the URL says it
 * @throws TargetError `unable` for anything else; its message repeats nothing of the URL, which may hold a password
 */
export function parseTarget(url: string, password: string, timeoutMs: number): Target {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed === undefined || parsed.protocol !== 'mysql:' || parsed.hostname === '' || parsed.pathname.length > 1) {
    throw new TargetError('unable', 'the target is no URL of the form mysql://user@host:port/');
  }
  const host = parsed.hostname.replace(/^\[(.*)\]$/, '$1');
  return {
    host,
    port: parsed.port === '' ? defaultPort : Number(parsed.port),
    user: decoded(parsed.username) || 'root',
    password: decoded(parsed.password) || password,
    timeoutMs,
    ...parametersOf(parsed.searchParams, host),
    ...(parsed.search === '' ? {} : { query: parsed.search }),
  };
}

/** The target as it may be shown: without its password. */
export function nameOfTarget({ host, port, user, query = '' }: Target): string {
  return `mysql://${encodeURIComponent(user)}@${host.includes(':') ? `[${host}]` : host}:${port}/${query}`;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new TargetError('unable', 'the target has a user or password with a broken %-escape; write % as %25');
  }
}
