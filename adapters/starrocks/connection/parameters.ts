import { isIP } from 'node:net';
import { TargetError } from '../../adapter.ts';

const sslModes = ['DISABLED', 'REQUIRED', 'VERIFY_CA', 'VERIFY_IDENTITY'] as const;

/** How a connection is encrypted. The modes are those of the MySQL client. */
export interface Tls {
  readonly mode: Exclude<(typeof sslModes)[number], 'DISABLED'>;
  /** The file with the certificates that are trusted; those that Node.js trusts when absent. */
  readonly caFile?: string;
  /** The host that the user has named. Frontends that the cluster lists by address must show a certificate for it. */
  readonly namedHost: string;
}

/** What the part of a target's URL after the `?` says. */
export interface Parameters {
  readonly tls?: Tls;
  /** The password may be sent as it is, which a login by LDAP needs. */
  readonly sendsCleartext?: true;
  readonly timeoutMs?: number;
  /** Where the frontend takes loads over HTTP, without encryption. None are sent when absent. */
  readonly httpPort?: number;
}

const names = ['ssl-mode', 'ssl-ca', 'enable-cleartext-plugin', 'timeout', 'http-port'];
const MOST_SECONDS = 3_600;

/**
 * Reads the parameters of a target.
 * @throws TargetError `unable`; its message repeats nothing of them, because people put passwords there
 */
export function parametersOf(query: URLSearchParams, host: string): Parameters {
  const given = [...query.keys()];
  if (given.some((name, nth) => !names.includes(name) || given.indexOf(name) < nth))
    throw wrong(`it must have the form mysql://user@host:port/; after a ? it may have, each once: ${names.join(', ')}`);
  const tls = tlsOf(query, host);
  const [timeout, httpPort] = [query.get('timeout'), query.get('http-port')];
  return {
    ...(tls === undefined ? {} : { tls }),
    ...(isOn(query.get('enable-cleartext-plugin')) ? { sendsCleartext: true } : {}),
    ...(timeout === null ? {} : { timeoutMs: millisecondsOf(timeout) }),
    ...(httpPort === null ? {} : { httpPort: portOf(httpPort) }),
  };
}

function tlsOf(query: URLSearchParams, namedHost: string): Tls | undefined {
  const caFile = query.get('ssl-ca');
  const wanted = query.get('ssl-mode')?.toUpperCase() ?? (caFile === null ? 'DISABLED' : 'VERIFY_CA');
  const mode = sslModes.find((each) => each === wanted);
  if (mode === undefined) throw wrong(`ssl-mode must be one of ${sslModes.join(', ')}`);
  if (caFile !== null && !mode.startsWith('VERIFY')) throw wrong('ssl-ca needs ssl-mode=VERIFY_CA or VERIFY_IDENTITY');
  if (mode === 'VERIFY_IDENTITY' && isIP(namedHost) !== 0)
    throw wrong('ssl-mode=VERIFY_IDENTITY needs the name of a host; for an address use VERIFY_CA');
  return mode === 'DISABLED' ? undefined : { mode, namedHost, ...(caFile === null ? {} : { caFile }) };
}

function isOn(text: string | null): boolean {
  if (text === null || /^(false|0)$/i.test(text)) return false;
  if (/^(true|1|)$/i.test(text)) return true;
  throw wrong('enable-cleartext-plugin must be true or false');
}

function millisecondsOf(text: string): number {
  const [, amount, unit] = /^(\d{1,4})(s|m|)$/.exec(text) ?? [];
  const seconds = Number(amount) * (unit === 'm' ? 60 : 1);
  if (seconds >= 1 && seconds <= MOST_SECONDS) return seconds * 1000;
  throw wrong('timeout must be between 1s and 60m, such as 30s');
}

function portOf(text: string): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw wrong('http-port must be a port, such as 8030');
}

function wrong(what: string): TargetError {
  return new TargetError('unable', `the URL of the target: ${what}`);
}
