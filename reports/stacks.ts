import type { Stack } from '../adapters/adapter.ts';
import { type Content, html } from './html/markup.ts';
import { codeBlock, counted, plain } from './text.ts';

/** So many frames of a stack are shown in a terminal, and in a file. */
const framesShown = { brief: 6, full: 40 };

export type StackForm = keyof typeof framesShown;

/** Stacks as Java prints them. */
export function stackLines(stacks: readonly Stack[] = [], form: StackForm = 'full'): string[] {
  return stacks.flatMap(({ title, frames }) => {
    const shown = (form === 'full' ? frames : briefly(frames)).slice(0, framesShown[form]);
    const rest = frames.length - shown.length;
    return [
      plain(title),
      ...shown.map((frame) => `  at ${plain(frame)}`),
      ...(rest > 0 ? [`  ... ${counted(rest, 'more frame')}`] : []),
    ];
  });
}

/** Without those of the JDK, and without packages and files, so that most fit a line. */
function briefly(frames: readonly string[]): readonly string[] {
  return frames
    .filter((frame) => !/^(java|jdk)\./.test(frame))
    .map((frame) => frame.replace(/^(?:[a-z]\w*\.)+(?=[A-Z])/, '').replace(/\(\w+\.java(:\d+)?\)$/, '$1'));
}

/** A block of Markdown for each stack. */
export function stackBlocks(stacks: readonly Stack[] = []): string[] {
  return stacks.map((stack) => codeBlock('text', stackLines([stack])));
}

/** The same on a page. */
export function stackMarkup(stacks: readonly Stack[] = []): Content {
  return stacks.map(
    (stack) =>
      html`<pre>${stackLines([stack]).map((line, nth) => (nth === 0 ? html`<b>${line}</b>` : `\n${line}`))}</pre>`,
  );
}
