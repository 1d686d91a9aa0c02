/** Renders a document for a terminal. */

import { gateVerdict } from '../../engine/index.ts';
import { alignedTable, fittedTable } from '../formats/alignedTable.ts';
import { LONGEST_TEXT, plain, showable } from '../text.ts';
import { type VerdictView, verdictTones } from '../view.ts';
import { inert, wrapped } from '../wrapping.ts';
import { type Block, type Blocks, headsOf, type Paint, shownOf, unpainted } from './blocks.ts';
import type { Printing, ReportDocument } from './document.ts';
import { screenOf } from './screen.ts';

/** The width where no terminal tells one, as in the log of a pipeline. */
export const USUAL_COLUMNS = 120;

/** What a terminal offers. */
export interface Display {
  readonly columns?: number | undefined;
  readonly paint?: Paint;
}

interface Pen {
  readonly columns: number;
  readonly paint: Paint;
  readonly tone: VerdictView['tone'];
}

const toneColors = { good: 'green', bad: 'red', warn: 'yellow' } as const;

/** The screen of a document. */
export function screenText(document: ReportDocument, printing: Printing, display: Display = {}): string {
  const tone = verdictTones[gateVerdict(document.result)];
  const columns = document.columns ?? display.columns;
  return terminalText(screenOf(document, printing), tone, { ...display, columns });
}

/** @param tone the colour of the verdict. */
export function terminalText(blocks: Blocks, tone: VerdictView['tone'], display: Display): string {
  const pen = {
    tone,
    columns: display.columns || USUAL_COLUMNS,
    paint: display.paint ?? unpainted,
  };
  return inert(textsOf(blocks, pen).join('\n\n'));
}

function textsOf(blocks: Blocks, pen: Pen): readonly string[] {
  return shownOf(blocks)
    .map((block) => textOf(block, pen))
    .filter((text) => text !== '');
}

function paragraph(text: string, { columns }: Pen): string {
  return wrapped(plain(text, LONGEST_TEXT), 0, columns);
}

function item(text: string, { columns }: Pen): string {
  return `  ${wrapped(plain(text, LONGEST_TEXT), 4, columns)}`;
}

/** Code stays on its lines, so that it can be pasted. */
function codeText(lead: string | undefined, lines: readonly string[], pen: Pen): string {
  return [...(lead === undefined ? [] : [item(lead, pen)]), ...lines.map((line) => `    ${showable(line)}`)].join('\n');
}

function lineText(line: string, indent: number | undefined, { columns }: Pen): string {
  return indent === undefined ? showable(line) : wrapped(showable(line), indent, columns);
}

function textOf(block: Block, pen: Pen): string {
  const { paint } = pen;
  switch (block.is) {
    case 'section':
      return `${paint('bold', paragraph(block.title, pen))}\n${textsOf(block.blocks, pen).join('\n\n')}`;
    case 'fold':
      return textsOf(block.blocks, pen).join('\n\n');
    case 'group':
      return textsOf(block.blocks, pen).join('\n');
    case 'text':
      return block.style === 'strong' ? paint('bold', paragraph(block.text, pen)) : paragraph(block.text, pen);
    case 'lines':
      return block.lines.map((line) => lineText(line, block.indent, pen)).join('\n');
    case 'list':
      return block.items
        .map((text) => (block.isUnbroken ? `  ${plain(text, LONGEST_TEXT)}` : item(text, pen)))
        .join('\n');
    case 'promises':
      return block.groups
        .flatMap(({ promises }) => promises.map(({ id, title }) => `  ${plain(`${title} (${id})`)}`))
        .join('\n');
    case 'table':
      return block.isFitted
        ? fittedTable(headsOf(block), block.rows, pen.columns)
        : alignedTable(block.head, block.rows);
    case 'code':
      return codeText(block.lead, block.lines, pen);
    case 'command':
      return codeText(block.purpose, [block.line], pen);
    case 'link':
      return paragraph(`${block.lead} ${block.path}.`, pen);
    case 'verdict':
      return paint([toneColors[pen.tone], 'bold'], lineText(plain(block.text, LONGEST_TEXT), block.indent, pen));
    case 'figure':
      return block.terminal?.(paint) ?? textsOf(block.blocks, pen).join('\n\n');
  }
}
