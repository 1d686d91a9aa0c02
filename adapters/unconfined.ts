/**
 * Says whether the user has allowed programs to run without the sandbox that the kit would put them in. The permission
 * belongs to a machine, and must reach tests, threads and child processes, so an environment variable holds it.
 */

/** `--allow-unconfined` sets this variable to 1. */
export const UNCONFINED_VARIABLE = 'TABLETPROOF_ALLOW_UNCONFINED';

/** The last sentence of a refusal. */
export const TO_RUN_UNCONFINED = `Only on a disposable machine, add --allow-unconfined, or set ${UNCONFINED_VARIABLE}=1`;

export function mayRunUnconfined(): boolean {
  return process.env[UNCONFINED_VARIABLE] === '1';
}
