import { TargetError, type TargetFault } from '../../adapter.ts';
import type { Target } from './target.ts';

const unreachableCodes = ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'ENETUNREACH', 'EADDRNOTAVAIL'];

/** Why no connection came about. */
export function connectFailure(target: Target, error: unknown): TargetError {
  const { code, errno, message } = partsOf(error);
  const place = placeOf(target);
  if (unreachableCodes.includes(code)) {
    return new TargetError('unreachable', `cannot reach ${place} (${code}); start the server or correct host and port`);
  }
  if (code === 'ETIMEDOUT') {
    const limit = `${target.loginMs ?? target.timeoutMs} ms`;
    return new TargetError('timeout', `${place} did not finish the login within ${limit}; see whether it hangs`);
  }
  const advice = securityAdvice(code, errno, message);
  if (advice !== undefined) return new TargetError(advice.fault, `${place} ${advice.text}`);
  const who = `'${target.user}'`;
  if (errno === 1045 || errno === 1698 || code === 'AUTH_SWITCH_PLUGIN_ERROR') {
    return new TargetError('refusedLogin', `${place} refused the login of ${who}; correct the user or the password`);
  }
  if (errno > 1000) {
    return new TargetError('refusedLogin', `${place} refused the login of ${who} (${errno}: ${message}); see its log`);
  }
  if (code === 'PROTOCOL_CONNECTION_LOST' || code === 'ECONNRESET' || code === 'EPIPE') {
    return new TargetError('disconnected', `${place} closed the connection during the login; see its log`);
  }
  return new TargetError('nonsense', `${place} does not speak the MySQL protocol (${message}); correct host and port`);
}

/** The numbers with which StarRocks and MySQL refuse a connection without TLS. */
const insecureTransport = [5205, 3159];

/** What to change in the URL when encryption or the way to log in is the obstacle. */
function securityAdvice(
  code: string,
  errno: number,
  message: string,
): { fault: TargetFault; text: string } | undefined {
  if (insecureTransport.includes(errno))
    return { fault: 'refusedLogin', text: 'accepts only TLS; add ?ssl-mode=VERIFY_IDENTITY or REQUIRED to the target' };
  if (code === 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED') {
    const text =
      'asks for the password itself (caching_sha2_password); add ?ssl-mode=VERIFY_IDENTITY or REQUIRED to the target';
    return { fault: 'refusedLogin', text };
  }
  if (code === 'HANDSHAKE_NO_SSL_SUPPORT')
    return { fault: 'refusedLogin', text: 'offers no TLS; switch it on there, or leave out ssl-mode and ssl-ca' };
  if (code === 'HANDSHAKE_SSL_ERROR') {
    const cure = 'use the host name in its certificate, and name the certificate of its authority by ssl-ca=FILE';
    return { fault: 'unreachable', text: `cannot be reached by TLS (${message}); ${cure}` };
  }
  if (!message.includes('mysql_clear_password')) return undefined;
  const cure = 'add enable-cleartext-plugin=true to the target, and ssl-mode to protect it';
  return { fault: 'refusedLogin', text: `asks for the password as it is, as with LDAP; ${cure}` };
}

/** The connection ended before the answer. */
export function lostWire(target: Target, sql: string, cause?: unknown): TargetError {
  const what = `${placeOf(target)} closed the connection before it answered ${excerptOf(sql)}; see its log`;
  return new TargetError('disconnected', what, cause);
}

/** No answer within the time limit. */
export function slowAnswer(target: Target, sql: string, limitMs: number): TargetError {
  const what = `${placeOf(target)} did not answer ${excerptOf(sql)} within ${limitMs} ms`;
  const cure = target.dial === undefined ? 'add ?timeout=60s to the target' : 'the machine is too busy';
  return new TargetError('timeout', `${what}; see whether it hangs, or ${cure}`);
}

/**
 * An answer that no client can understand.
 * @param sql the statement
 * @param problem what is wrong, and what was expected
 */
export function unreadable(sql: string, problem: string, cause?: unknown): TargetError {
  return new TargetError('nonsense', `the answer to ${excerptOf(sql)} cannot be read: ${problem}`, cause);
}

/** A refusal of a statement that the kit cannot do without. */
export function refusedStatement(sql: string, errno: number, message: string): TargetError {
  return new TargetError('unable', `the target refused what the kit needs (${errno}: ${message}): ${excerptOf(sql)}`);
}

function placeOf({ host, port, dial }: Target): string {
  return dial === undefined ? `${host}:${port}` : host;
}

function excerptOf(sql: string): string {
  return `"${sql.length > 120 ? `${sql.slice(0, 117)}...` : sql}"`;
}

function partsOf(error: unknown): { readonly code: string; readonly errno: number; readonly message: string } {
  const code = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';
  const errno = typeof error === 'object' && error !== null && 'errno' in error ? Number(error.errno) : 0;
  const message = error instanceof Error ? (error.message.split('\n', 1)[0] ?? '') : String(error);
  return { code, errno, message: message.slice(0, 120) };
}
