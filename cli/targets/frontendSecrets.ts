/** Keeps the secrets of a frontend's configuration out of the errors and logs in which the frontend may repeat them. */

import { readFileSync, writeFileSync } from 'node:fs';
import { ownLogs } from '../../reports/logs.ts';
import { isOrdinary, redactor, secretsIn } from '../../reports/redactor.ts';
import { secretsOf } from '../s3Access.ts';
import type { FrontendOptions } from '../startFrontend.ts';

/** Those of its store and of the added lines. Names such as `max_short_key_size` have a number. */
export function secretsOfFrontend({ store, configuration = [] }: FrontendOptions): readonly string[] {
  const ofLines = configuration.flatMap((line) => {
    const [, name = '', value] = /^\s*(\S+?)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    return secretsIn({ [name]: value });
  });
  return [...secretsOf(store), ...ofLines.filter((secret) => !isOrdinary(secret))];
}

/** The frontend writes its log straight into the report, so that log is cleaned once the frontend has ended. */
export function cleanLogs(folder: string | undefined, secrets: readonly string[]): void {
  if (folder === undefined || secrets.length === 0) return;
  for (const path of ownLogs(folder).values()) {
    const text = readFileSync(path, 'utf8');
    const cleaned = redactor(secrets)(text);
    if (cleaned !== text) writeFileSync(path, cleaned);
  }
}
