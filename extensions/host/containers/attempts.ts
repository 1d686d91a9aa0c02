/** Repeats a call to the Docker engine, which under load refuses some that it grants a moment later. */

import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf } from '../../../fixtures/errors.ts';
import { durations } from '../durations.ts';

/** The HTTP status with which the engine has refused a call. */
function statusOf(error: unknown): unknown {
  return error instanceof Object ? Reflect.get(error, 'statusCode') : undefined;
}

/** Gives a handler of rejections that accepts the engine's answers with these HTTP status codes. */
export function accepting(...codes: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (codes.some((code) => code === statusOf(error))) return undefined;
    throw error;
  };
}

/** An error within the engine, such as "unable to freeze", or a broken connection to it. A wrong request stays wrong. */
function mayPass(error: unknown): boolean {
  const status = statusOf(error);
  return typeof status === 'number' ? status >= 500 : /^E(CONNRESET|PIPE|AGAIN|TIMEDOUT)$/.test(codeOf(error) ?? '');
}

/** Makes a call that does no harm if the engine gets it twice. Rejects as the last attempt did. */
export async function persistently<Result>(
  call: () => Promise<Result>,
  pausesMs = durations.containers.retryPausesMs,
): Promise<Result> {
  for (const ms of pausesMs) {
    try {
      return await call();
    } catch (error) {
      if (!mayPass(error)) throw error;
      await sleep(ms);
    }
  }
  return call();
}
