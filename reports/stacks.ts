import type { Stack } from '../adapters/adapter.ts';
import { type Content, html } from './html/markup.ts';
import { codeBlock, counted, plain } from './text.ts';

/** So many frames of a stack are shown in a terminal, and in a file. */
const framesShown = { brief: 6, full: 40 };

export type StackForm = keyof typeof framesShown;

/** Stacks as Java prints them. The brief form has no packages, so that most frames fit a line. */
export function stackLines(stacks: readonly Stack[] = [], form: StackForm = 'full'): string[] {
  const most = framesShown[form];
  const shown = (frame: string): string =>
    plain(form === 'full' ? frame : frame.replace(/^(?:[a-z]\w*[./])+(?=[A-Z])/, ''));
  return stacks.flatMap(({ title, frames }) => [
    plain(title),
    ...frames.slice(0, most).map((frame) => `  at ${shown(frame)}`),
    ...(frames.length > most ? [`  ... ${counted(frames.length - most, 'more frame')}`] : []),
  ]);
}

/** A block of Markdown for each stack. */
export function stackBlocks(stacks: readonly Stack[] = []): string[] {
  return stacks.map((stack) => codeBlock('text', stackLines([stack])));
}

/** The same on a page. */
export function stackMarkup(stacks: readonly Stack[] = []): Content {
  return stacks.map((stack) => html`<pre>${stackLines([stack]).map((line) => `${line}\n`)}</pre>`);
}
