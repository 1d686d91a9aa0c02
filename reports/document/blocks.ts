/** The parts of which every report is made. Their texts may quote the target, since each renderer does its own escaping. */

import type { InspectColor } from 'node:util';
import type { Column } from '../formats/alignedTable.ts';
import type { Content } from '../html/markup.ts';

/** Gives a text its colours, as `styleText` does. */
export type Paint = (style: InspectColor | InspectColor[], text: string) => string;

/** For a pipe, or a terminal without colours. */
export const unpainted: Paint = (_, text) => text;

/** Blocks in their order. `false` and `undefined` stand for nothing. */
export type Blocks = Block | false | undefined | readonly Blocks[];

/** The forms that only one medium can have, such as a plot. A medium without a form of its own shows the blocks. */
interface OwnForms {
  readonly page?: () => Content;
  readonly markdown?: () => readonly string[];
  readonly terminal?: (paint: Paint) => string;
}

export type Block =
  | { readonly is: 'section'; readonly title: string; readonly blocks: Blocks }
  /** A page shows only the title at first. The other media leave the title out. */
  | { readonly is: 'fold'; readonly title: string; readonly blocks: Blocks }
  /** A terminal leaves no empty line between them. */
  | { readonly is: 'group'; readonly blocks: Blocks }
  | { readonly is: 'text'; readonly text: string; readonly style?: 'strong' | 'aside' }
  /** A terminal breaks them only if they say how far to set in the rest, so that paths and names can be copied. */
  | { readonly is: 'lines'; readonly lines: readonly string[]; readonly indent?: number }
  | { readonly is: 'list'; readonly items: readonly string[]; readonly isUnbroken?: boolean }
  | { readonly is: 'promises'; readonly state: 'kept' | 'open'; readonly groups: readonly PromiseGroup[] }
  | TableBlock
  | { readonly is: 'code'; readonly language: string; readonly lines: readonly string[]; readonly lead?: string }
  | { readonly is: 'command'; readonly purpose: string; readonly line: string }
  /** A sentence that ends with a link to a file of the report. */
  | { readonly is: 'link'; readonly lead: string; readonly path: string }
  | { readonly is: 'verdict'; readonly text: string; readonly indent?: number }
  | ({ readonly is: 'figure'; readonly blocks?: Blocks } & OwnForms);

/** A promise as a list shows it. */
export interface ListedPromise {
  readonly id: string;
  readonly title: string;
  /** What follows the id in small print, such as how often it was checked. */
  readonly detail?: string | undefined;
}

/** Promises under a common heading. The only group of a list needs no heading. */
export interface PromiseGroup {
  readonly heading?: string;
  readonly promises: readonly ListedPromise[];
}

/** The cells of a column with the head `verdict` stand out. */
export interface TableBlock {
  readonly is: 'table';
  /** What a screen reader calls it. */
  readonly label: string;
  readonly head: readonly Column[];
  readonly rows: readonly (readonly string[])[];
  /** Whether a terminal breaks its cells to fit its width. */
  readonly isFitted?: boolean;
}

/** The blocks that have something to show. So a section without content has no heading either. */
export function shownOf(blocks: Blocks): readonly Block[] {
  if (blocks === false || blocks === undefined) return [];
  if ('is' in blocks) return isEmpty(blocks) ? [] : [blocks];
  return blocks.flatMap(shownOf);
}

function isEmpty(block: Block): boolean {
  if (block.is === 'section' || block.is === 'fold' || block.is === 'group') return shownOf(block.blocks).length === 0;
  if (block.is === 'lines' || block.is === 'code') return block.lines.length === 0;
  if (block.is === 'list') return block.items.length === 0;
  if (block.is === 'promises') return block.groups.length === 0;
  return block.is === 'table' && block.rows.length === 0;
}

/** The texts of a table's head. */
export function headsOf({ head }: TableBlock): readonly string[] {
  return head.map((column) => (typeof column === 'string' ? column : column.right));
}

export function section(title: string, ...blocks: readonly Blocks[]): Block {
  return { is: 'section', title, blocks };
}

export function foldedBlocks(title: string, ...blocks: readonly Blocks[]): Block {
  return { is: 'fold', title, blocks };
}

/** A section that is a list. */
export function listSection(title: string, items: readonly string[]): Block {
  return section(title, { is: 'list', items });
}

export function paragraphs(texts: readonly string[], style?: 'aside'): readonly Block[] {
  return texts.map((text) => ({ is: 'text', text, ...(style && { style }) }));
}

export function tableBlock(label: string, head: readonly Column[], rows: TableBlock['rows']): TableBlock {
  return { is: 'table', label, head, rows };
}

/** A section that is a table. */
export function tableSection(title: string, head: readonly Column[], rows: TableBlock['rows']): Block {
  return section(title, tableBlock(title, head, rows));
}

/** What only a page can show, and what the other media show in its place. */
export function onPage(page: () => Content, ...blocks: readonly Blocks[]): Block {
  return { is: 'figure', page, blocks };
}
