/**
 * Collects the last lines of the logs of a system's servers, without secrets. Reports attach them to a violation, and
 * error messages quote them when a system does not start.
 */

import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { clip } from '../../../reports/text.ts';
import type { Scope } from '../../host/processes/scope.ts';
import { within } from '../history/run.ts';

const READ_MS = 10_000;
const most = { lines: 200, characters: 50_000, quoted: 160 };

/** The end of each log that is not empty. Logs that cannot be read must not cost a finding, so they are left out. */
export async function logTails(scope: Scope): Promise<readonly ProgramLog[]> {
  const outcome = await within(READ_MS, () => scope.logs());
  return (outcome.is === 'answered' ? outcome.value : []).flatMap(({ name, text }) => {
    const tail = scope.redact(text).slice(-most.characters).trimEnd().split('\n').slice(-most.lines).join('\n');
    return tail === '' ? [] : { name: scope.redact(name), text: tail };
  });
}

/** Why a new system may not have come up: the programs that have ended, or else the last line of each. */
export async function startupHints(scope: Scope): Promise<readonly string[]> {
  if (scope.crashes().length > 0) return scope.crashes();
  const lastLine = (text: string): string => clip(text.slice(text.lastIndexOf('\n') + 1), most.quoted);
  return (await logTails(scope)).map(({ name, text }) => `${name} printed last: ${lastLine(text)}`);
}
