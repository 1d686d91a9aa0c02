import colors from 'picocolors';
import wrapAnsi from 'wrap-ansi';
import type { Io } from './context.ts';

/** How wide printed text may be. */
const COLUMNS = 80;

export type Colors = ReturnType<typeof colors.createColors>;

/** Colours for standard output: on terminals, unless `NO_COLOR` is set. `FORCE_COLOR` overrides both, as it does in Node.js. */
export function colorsOf({ stdout, env: { FORCE_COLOR, NO_COLOR, TERM } }: Io): Colors {
  if (FORCE_COLOR) return colors.createColors(FORCE_COLOR !== '0' && FORCE_COLOR !== 'false');
  return colors.createColors(stdout.isTTY === true && !NO_COLOR && TERM !== 'dumb');
}

/** Text in 80 columns, all lines but the first set in by `indent`. The first line has as much room as the others. A link by itself stays whole. */
export function wrapped(text: string, indent = 2): string {
  if (/^https:\S+$/.test(text)) return text;
  return wrapAnsi(text, COLUMNS - indent, { hard: true }).replaceAll('\n', `\n${' '.repeat(indent)}`);
}

/** The runner of GitHub Actions would take such text of a target for a command. */
export function inert(text: string): string {
  return text.replace(/^( *:):/gm, '$1 :').replaceAll('##[', '## [');
}

/** A command in 80 columns, continued with backslashes so that it can still be pasted. No word is broken. */
export function wrappedCommand(command: string): string {
  const lines: string[] = [];
  let line = ' ';
  for (const word of command.match(/(?:--[\w-]+ (?!-))?(?:'[^']*'|\\.|[^\s'\\])+/g) ?? []) {
    if (line.trim() !== '' && `${line} ${word} \\`.length > COLUMNS) {
      lines.push(line);
      line = '   ';
    }
    line += ` ${word}`;
  }
  return [...lines, line].join(' \\\n');
}
