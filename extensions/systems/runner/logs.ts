/**
 * Collects the last lines of the logs of a system's servers. Reports attach them to a violation, and
 * error messages quote them when a system does not start.
 */

import { join } from 'node:path';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { inReport } from '../../../reports/folders/report.ts';
import { START_LOG } from '../../../reports/logs.ts';
import { clip, lastCharacters } from '../../../reports/text.ts';
import { inert } from '../../../reports/wrapping.ts';
import { durations } from '../../host/durations.ts';
import { messageLines, withoutData } from '../../host/processes/quoting.ts';
import type { Scope } from '../../host/processes/scope.ts';
import { within } from '../history/run.ts';

const most = { lines: 200, characters: 50_000, searched: 40, quoted: 300, servers: 2 };

/** The end of each log that is not empty. Logs that cannot be read must not cost a finding, so they are left out. */
export async function logTails(scope: Scope): Promise<readonly ProgramLog[]> {
  const outcome = await within(durations.runner.readLogsMs, () => scope.logs());
  return (outcome.is === 'answered' ? outcome.value : []).flatMap(({ name, text }) => {
    const tail = lastCharacters(text, most.characters).trimEnd().split('\n').slice(-most.lines).join('\n');
    return tail === '' ? [] : { name, text: tail };
  });
}

/** How servers mark an error: by a level, by MongoDB's severity, or by Redis's `#` with a word for a failure. */
const ERROR =
  /\b(ERROR|FATAL|PANIC|CRITICAL)\b|\b(error|fatal|panic):|^\w*Error:|\[(emerg|ALERT)\]|"(s|level)":\s*"(E|F|error|fatal|panic)"|\d # .*([Ee]rror|[Ff]ail|[Cc]an't|[Uu]nable|[Bb]ad )|Permission denied|No space left/;
/** Warnings, and what only follows from another error or from a crash that the kit has caused. */
const AFTERMATH =
  /^its health check|# WARNING|Aborting$|Fatal error in defaults handling|system is (starting up|shutting down|not yet accepting)|terminating connection due to|Failed to initialize plugins|designated data directory|data directory has files in it/;
/** The times and process ids with which lines begin. */
const STAMP = /^(\d+:[A-Z] \d+ \w+ \d+ |[\d-]{10}[ T]+)[\d:.,]+(Z|[+-][\d:]+| [A-Z]{3,4}(?= \[))?( \[\d+\]| \d+)? */;

/** All that MongoDB puts before its message. */
const JSON_STAMP = /^\{"t":.*?"msg":/;

const quoted = (line: string): string =>
  clip(withoutData(line).replace(STAMP, '').replace(JSON_STAMP, '').replace(/\s+/g, ' ').trim(), most.quoted);

/** How many lines an error has. It goes on in those that are aligned with the text after its label. */
function lengthOf([first = '', ...further]: readonly string[]): number {
  // Redis only announces an error in such a line.
  if (first.startsWith('***')) return 4;
  const indent = /^\w+: +/.exec(first)?.[0].length;
  const end = further.findIndex((line) => line.search(/\S/) !== indent);
  return 1 + (end < 0 ? further.length : end);
}

/** The last error near the end of a log. */
function lastErrorIn(text: string): string | undefined {
  const lines = messageLines(text).slice(-most.searched);
  const nth = lines.findLastIndex((line) => ERROR.test(line) && !AFTERMATH.test(line));
  return nth < 0 ? undefined : quoted(lines.slice(nth, nth + lengthOf(lines.slice(nth))).join(' '));
}

/**
 * The last error of each server that a finding names, since that often says why it does not recover.
 * @param isOfAll whether a finding that names none concerns them all, as one does that says nothing is served.
 */
export function errorsOfNamed(message: string, logs: readonly ProgramLog[] = [], isOfAll = false): readonly string[] {
  const words = new Set(message.split(/[\s,;:()]+|'s\b/));
  const named = logs.filter(({ name }) => words.has(name));
  const errors = (named.length === 0 && isOfAll ? logs : named).flatMap(({ name, text }) => {
    const error = lastErrorIn(text);
    return error === undefined || message.includes(error) ? [] : `the last error in the log of ${name} is: ${error}`;
  });
  return errors.slice(0, most.servers);
}

/** How servers mark a warning. */
const WARNING = /\b(WARN(ING)?|WRN|ERR)\b|\b[Ww]arning[:\]]|"(s|level)":\s*"(W|warn(ing)?)"|\d # /;
/** How they say that they give data up. */
const GIVES_UP =
  /\b(orphan|discard|truncat(ed|ing)|delet(ed|ing)|purg(ed|ing)|remov(ed|ing)|wip(ed|ing)|corrupt|roll(ed|ing) back)/i;
/** These words are said of connections and messages too, so they count only with a word for data. */
const DROPS_DATA = /\b(dropp|skipp)(ed|ing) \d+ (\w+ )?(record|entr(y|ie)|byte|key|row|write|transaction)s?\b/i;
/** What such words say of settings and features at each start. */
const OF_FEATURES = /deprecat|future (release|version)|be removed/i;

/** The last warning of each server that it has given data up. Its other errors hardly say why it has lost a write. */
export function warningsOfLoss(logs: readonly ProgramLog[] = []): readonly string[] {
  const isTelling = (line: string): boolean =>
    (WARNING.test(line) || ERROR.test(line)) &&
    (GIVES_UP.test(line) || DROPS_DATA.test(line)) &&
    !OF_FEATURES.test(line);
  const warnings = logs.flatMap(({ name, text }) => {
    const line = messageLines(text).findLast(isTelling);
    return line === undefined ? [] : `the log of ${name} has the warning: ${quoted(line)}`;
  });
  return warnings.slice(0, most.servers);
}

/** Why a new system may not have come up: the programs that have ended, or else all, each with its last error or line. */
export async function startupHints(scope: Scope): Promise<readonly string[]> {
  const ended = scope.exits();
  const said = (await logTails(scope)).flatMap(({ name, text }) => {
    const [error, last] = [lastErrorIn(text), quoted(text.slice(text.lastIndexOf('\n') + 1))];
    const exit = ended.find(({ node }) => node === name);
    if (ended.length > 0 && (exit === undefined || exit.text.includes(error ?? last))) return [];
    return { name, error, last };
  });
  return [
    ...scope.crashes(),
    ...said.flatMap(({ name, error }) => (error === undefined ? [] : `${name} printed: ${error}`)),
    ...said.flatMap(({ name, error, last }) => (error === undefined ? `${name} printed last: ${last}` : [])),
  ];
}

/** Stores the logs of a system that has not come up, whose last lines may not say why. Gives the words that point to them. */
export async function saveStartLogs(scope: Scope, out: string | undefined): Promise<readonly string[]> {
  const logs = out === undefined ? [] : await logTails(scope);
  if (out === undefined || logs.length === 0) return [];
  const path = join(out, START_LOG);
  const text = logs.map(({ name, text }) => `==> ${name} <==\n${text}\n`).join('\n');
  try {
    inReport(out, (report) => {
      report.write(new Map([[START_LOG, inert(text)]]));
      report.keep([START_LOG]);
    });
    return [`the logs are in ${path}`];
  } catch {
    // The error of the system matters more, and it quotes the last lines.
    return [];
  }
}
