/**
 * Reads from a backup script where it leaves its dump and its copies of folders. It follows variables, `cd`, `mv` and
 * `gzip`, but no branches or functions, so what it finds is only a guess.
 */

import { posix } from 'node:path';

/** A call of `date` is replaced by its number between these two signs. */
const [OPEN, CLOSE] = ['\uE001', '\uE002'];
/** Matches such a call in a path. Its group is the number. */
export const STAMP = new RegExp(`${OPEN}(\\d+)${CLOSE}`, 'g');

/** It stands for a folder that `mktemp` makes. */
export const TEMPORARY = '/tmp/mktemp';

const DATE = /\$\(date\b([^()]*)\)|`date\b([^`]*)`/g;
const VARIABLE = /\$\{(\w+)(?::?[-=]([^{}]*))?\}|\$(\w+)/g;
const ASSIGNMENT = /^\s*(?:export |local |readonly )?(\w+)=((?:"[^"]*"|[^\s"])+)\s*$/;
const DUMPS = /^(pg_dump(all)?|mysqldump|mariadb-dump|mongodump)$/;
const compressedEndings = new Map([
  ['gzip', '.gz'],
  ['xz', '.xz'],
  ['bzip2', '.bz2'],
]);
/** The options of tar and rsync whose value is the next word. */
const TAKES_VALUE = /^(--(exclude|include|exclude-from|link-dest|use-compress-program|warning)|-[XI])$/;
/** With these, an archive alone does not give the folder back under its own names. */
const UNUSUAL =
  /^(--(listed-incremental|newer|after-date|transform|xform|absolute-names|files-from|relative)|-[a-zA-Z]*[gNPT][a-zA-Z]*$)/;

/** A copy of folders that a script makes. */
export type FolderCopy =
  | { readonly as: 'archive'; readonly path: string; readonly members: readonly Member[] }
  | { readonly as: 'folder'; readonly path: string; readonly source: string };

/** What an archive has, by the name that `tar` was given and the folder in which it was. */
export interface Member {
  readonly name: string;
  readonly folder: string;
}

/** What a script leaves. Paths are absolute and final. */
export interface ScriptOutputs {
  readonly dump: string | undefined;
  readonly copies: readonly FolderCopy[];
  /** The format of each call of `date`, by its number. */
  readonly formats: readonly string[];
}

/** The commands of a script, with the values that the script itself or its service has given to their variables. */
export function commandsIn(script: string, variables: Readonly<Record<string, string | null>>): readonly string[] {
  const values = new Map(Object.entries(variables));
  const commands = script
    .replace(/^\s*#.*/gm, '')
    .replace(/(\|)\s*\n|\\\s*\n/g, '$1 ')
    .split(/&&|\|\||[;\n]/);
  return commands.map((written) => {
    const command = written.replace(
      VARIABLE,
      (all, braced, fallback, bare) => (values.get(braced ?? bare) || fallback) ?? values.get(braced ?? bare) ?? all,
    );
    const [, name, value = ''] = ASSIGNMENT.exec(command) ?? [];
    if (name !== undefined) values.set(name, value.replace(/["']/g, ''));
    return command;
  });
}

/** The words of a command without their quotes. Redirections of errors are left out, and `>` is a word of its own. */
function wordsIn(command: string): readonly string[] {
  const plain = command.replace(/\s#.*|\s2>\s*\S+|>&\d/g, ' ');
  return (plain.match(/[>|]|(?:"[^"]*"|'[^']*'|[^\s"'>|])+/g) ?? []).map((word) => word.replace(/["']/g, ''));
}

const after = (words: readonly string[], option: RegExp): string | undefined =>
  words.flatMap((word, nth) => (option.test(word) ? (/=(.+)/.exec(word)?.[1] ?? words[nth + 1] ?? []) : []))[0];

/** The words up to the end of the first program of a pipe. */
function ownWords(words: readonly string[]): readonly string[] {
  const end = words.findIndex((word) => ['|', '>', '&', ')'].includes(word));
  return end < 0 ? words : words.slice(0, end);
}

const operandsIn = (words: readonly string[]): readonly string[] =>
  ownWords(words).filter((word, nth) => !word.startsWith('-') && !TAKES_VALUE.test(words[nth - 1] ?? ''));

/** @param words those after `tar`. Its first options need no dash. */
function archiveOf([first = '', ...rest]: readonly string[], start: string): FolderCopy | undefined {
  const all = [first.startsWith('-') ? first : `-${first}`, ...rest];
  const words = ownWords(all);
  const creates = words.some((word) => /^(-[a-zA-Z]*c[a-zA-Z]*|--create)$/.test(word));
  if (!creates || words.some((word) => UNUSUAL.test(word))) return undefined;
  const [file, directory] = [/^(-[a-zA-Z]*f[a-zA-Z]*|--file(=.*)?)$/, /^(-C|--directory(=.*)?)$/];
  const members: Member[] = [];
  let folder = start;
  for (const [nth, word] of words.entries()) {
    if (directory.test(word)) folder = posix.resolve(folder, after(words.slice(nth), directory) ?? '');
    const before = words[nth - 1] ?? '';
    const isValue = !before.includes('=') && [file, directory, TAKES_VALUE].some((each) => each.test(before));
    if (!word.startsWith('-') && !isValue)
      members.push({ name: word.replace(/(?<=.)\/\*?$/, '').replace(/^\*$/, '.'), folder });
  }
  const path = [after(words, file), after(all, /^>$/)].find((each) => each !== undefined && each !== '-');
  return path === undefined ? undefined : { as: 'archive', path: posix.resolve(start, path), members };
}

/** What a script has made so far. */
class Outputs {
  dump: string | undefined;
  copies: FolderCopy[] = [];
  #folder = '/';
  /** The folders that exist before anything is copied into them. */
  readonly #made: Set<string>;

  constructor(mounted: readonly string[]) {
    this.#made = new Set(mounted);
  }

  follow(all: readonly string[]): void {
    const start = all.findIndex((word) => !/^(\w+=.*|if|then|else|do|!|[({]|nice|exec|time)$/.test(word));
    const [path = '', ...words] = all.slice(start);
    const program = posix.basename(path.replace(/^\(/, ''));
    const operands = operandsIn(words);
    const paths = operands.map((operand) => posix.resolve(this.#folder, operand));
    const [source = '', target = ''] = paths;
    if (DUMPS.test(program)) this.#dumped(words);
    else if (program === 'cd') this.#folder = source;
    else if (program === 'mkdir') for (const each of paths) this.#made.add(each);
    else if (program === 'tar') this.copies.push(...[archiveOf(words, this.#folder) ?? []].flat());
    else if (program === 'mv' && paths.length === 2) this.#moved(source, this.#into(source, operands[1] ?? ''));
    else if (compressedEndings.has(program)) this.#moved(source, `${source}${compressedEndings.get(program)}`);
    else if (['cp', 'rsync'].includes(program) && paths.length === 2) {
      const [from = '', to = ''] = operands;
      const isContents = (program === 'cp' ? /\/[.*]$/ : /\/[.*]?$/).test(from);
      const whole = program === 'cp' ? this.#into(source, to) : posix.join(target, posix.basename(source));
      const isLocal =
        !to.includes(':') &&
        !words.some((word) => /^(--relative|-[a-zA-Z]*R[a-zA-Z]*)$/.test(word) && program === 'rsync');
      if (isLocal)
        this.copies.push({ as: 'folder', path: isContents ? target : whole, source: source.replace(/\/\*$/, '') });
    }
  }

  #dumped(words: readonly string[]): void {
    const path = after(words, /^>$/) ?? after(ownWords(words), /^(-f|(--file|--result-file|--archive)(=.*)?)$/);
    // A script may also save the roles of the server, in a file of their own.
    const isOfRoles = words.some((word) => /^(--globals|--roles|-g$)/.test(word));
    if (path !== undefined && !isOfRoles) this.dump ??= posix.resolve(this.#folder, path);
  }

  /** Where `cp` and `mv` put a path, which depends on whether their target is a folder already. */
  #into(source: string, operand: string): string {
    const target = posix.resolve(this.#folder, operand);
    return operand.endsWith('/') || this.#made.has(target) ? posix.join(target, posix.basename(source)) : target;
  }

  #moved(from: string, to: string): void {
    const moved = (path: string): string => (`${path}/`.startsWith(`${from}/`) ? to + path.slice(from.length) : path);
    this.dump &&= moved(this.dump);
    this.copies = this.copies.map((copy) => ({ ...copy, path: moved(copy.path) }));
  }
}

/** @param mounted the folders that the script's container has from the start. */
export function outputsOf(
  script: string,
  variables: Readonly<Record<string, string | null>>,
  mounted: readonly string[],
): ScriptOutputs {
  const formats: string[] = [];
  const stamped = script
    .replace(/\$\(mktemp -d[^()]*\)/g, TEMPORARY)
    .replace(DATE, (_, words?: string, inTicks?: string) => {
      formats.push(
        wordsIn(words ?? inTicks ?? '')
          .find((word) => word.startsWith('+'))
          ?.slice(1) ?? '',
      );
      return `${OPEN}${formats.length - 1}${CLOSE}`;
    });
  const outputs = new Outputs(mounted);
  for (const command of commandsIn(stamped, variables)) outputs.follow(wordsIn(command));
  return { dump: outputs.dump, copies: outputs.copies, formats };
}
