/**
 * Adds options to the server of a service. A merged file replaces a command as a whole, so it repeats the user's own
 * words, with their variables unresolved. A later option overrides an earlier one in all servers that the kit knows.
 */

import { basename } from 'node:path';
import { shellWord } from '../../../reports/shellWord.ts';
import type { Launch } from '../compose/file/written.ts';

/** A command as a compose file may write it. */
type Command = NonNullable<Launch['command']>;

/** How a service is started. */
export interface Start {
  /** As the files write it. */
  readonly written: Launch;
  /** The words that are run: those of the files with their variables resolved, or else those of the image. */
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  /** The passwords that those words have. */
  readonly passwords: readonly string[];
}

const SHELL = /^(ba|a|da)?sh$/;
/** What comes before the name of a program that a script runs. */
const BEFORE_PROGRAM = String.raw`(?:^|[;&|]|-\w*c\s+["']|\b(?:exec|then|else|(?:gosu|su-exec)\s+\S+|entrypoint\.sh)\s)\s*(?:[\w/.]*/)?`;
/** The arguments of a program, up to the end of its command or of the quotes around the script. */
const ARGUMENTS = String.raw`(?=[\s"']|$)(?:[ \t]*(?:\\[^]|"[^"\n]*"|'[^'\n]*'|(?!\d>)[^\s;&|>#"'\\]))*`;

/** Compose would take a single dollar sign for the start of a variable. */
export const escaped = (word: string): string => word.replaceAll('$', '$$$$');

const isScript = (words: readonly string[]): boolean =>
  words.some((word, nth) => SHELL.test(basename(word)) && words.slice(nth + 1).some((each) => /^-\w*c$/.test(each)));

function withinScript(script: Command, program: RegExp, options: readonly string[]): Command | undefined {
  const call = new RegExp(`${BEFORE_PROGRAM}(?:${program.source})${ARGUMENTS}`, 'gm');
  const added = (text: string): string =>
    text.replace(call, (found: string, ...rest: readonly unknown[]) => {
      const at = Number(rest.find((each) => typeof each === 'number'));
      // Where the script itself stands in single quotes, an option needs double ones.
      const isQuoted = typeof script === 'string' && /-\w*c\s+'/.test(text.slice(0, at + found.length));
      const words = options.map(shellWord).join(' ');
      return `${found} ${isQuoted ? words.replaceAll("'", '"') : words}`;
    });
  const changed = typeof script === 'string' ? added(script) : script.map(added);
  return String(changed) === String(script) ? undefined : changed;
}

/**
 * The keys of a service that start its server with these further options. Undefined if something else starts the
 * server, such as a mounted script, or if the result would repeat a password.
 */
export function withOptions(start: Start, program: RegExp, options: readonly string[]): Launch | undefined {
  const { written, entrypoint, command, passwords } = start;
  const hasPassword = (text: Command | undefined): boolean => passwords.some((each) => String(text).includes(each));
  const all = [...entrypoint, ...command];
  if (isScript(all)) {
    const key = command.length === 0 ? 'entrypoint' : 'command';
    const script = written[key];
    const changed = script && !hasPassword(script) ? withinScript(script, program, options) : undefined;
    return changed === undefined ? undefined : { [key]: changed };
  }
  const isServer = (word: string): boolean => new RegExp(`^(?:${program.source})$`).test(basename(word));
  const isOfEntrypoint = written.entrypoint === undefined && /^-|\.conf$/.test(command[0] ?? '');
  if (!isOfEntrypoint && !all.slice(0, entrypoint.length + 2).some(isServer)) return undefined;
  const own = written.command ?? command.map(escaped);
  const words = options.map(shellWord).join(' ');
  if (!hasPassword(own))
    return { command: typeof own === 'string' ? `${own.trimEnd()} ${words}` : [...own, ...options] };
  // The command then stays in the user's file, and a shell appends the options to it.
  const appending = ['sh', '-c', `exec "$$@" ${words}`, 'sh', ...entrypoint.map(escaped)];
  return hasPassword(entrypoint) ? undefined : { entrypoint: appending };
}
