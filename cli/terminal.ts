import { styleText } from 'node:util';
import { type Paint, unpainted } from '../reports/document/blocks.ts';
import type { Display } from '../reports/document/terminal.ts';
import type { Io } from './context.ts';

/** Colours are for terminals, unless `NO_COLOR` is set. `FORCE_COLOR` overrides both, as it does in Node.js. */
function hasColors({ stdout, env: { FORCE_COLOR, NO_COLOR, TERM } }: Io): boolean {
  if (FORCE_COLOR) return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return stdout.isTTY === true && !NO_COLOR && TERM !== 'dumb';
}

/** How text for standard output gets its colours. */
export function paintFor(io: Io): Paint {
  return hasColors(io) ? (style, text) => styleText(style, text, { validateStream: false }) : unpainted;
}

/** The width and the colours of standard output. */
export function displayOf(io: Io): Display {
  return { columns: io.stdout.columns, paint: paintFor(io) };
}
