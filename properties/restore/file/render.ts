import * as fc from 'fast-check';
import { Document, isPair, type Scalar, visit } from 'yaml';
import type { Written } from './edits.ts';

/** How a document is written down; all ways mean the same. */
export interface Style {
  /** Lists and mappings below this depth are in brackets; 0: all of them. */
  readonly flowDepth: number;
  /** How texts are written, in turn; one that needs quotes gets them. */
  readonly quotes: readonly Scalar.Type[];
  readonly lineEnd: '\n' | '\r\n';
  readonly hasComments: boolean;
  /** Whether the dashes of a list are indented below its key. */
  readonly indentSeq: boolean;
  readonly start: '' | '---\n' | '%YAML 1.2\n---\n';
}

/** All styles. */
export const styles: fc.Arbitrary<Style> = fc.record({
  flowDepth: fc.constantFrom(0, 1, 2, 3, 9, 9, 9),
  quotes: fc.array(fc.constantFrom('PLAIN', 'QUOTE_SINGLE', 'QUOTE_DOUBLE'), {
    minLength: 1,
    maxLength: 5,
  }),
  lineEnd: fc.constantFrom('\n', '\r\n'),
  hasComments: fc.boolean(),
  indentSeq: fc.boolean(),
  start: fc.constantFrom('', '', '---\n', '%YAML 1.2\n---\n'),
});

/** One key or item a line, as people write it. */
export const plainStyle: Style = {
  flowDepth: 9,
  quotes: ['PLAIN'],
  lineEnd: '\n',
  hasComments: false,
  indentSeq: true,
  start: '',
};

/** Writes a document as YAML that says the same in every version; a section that is null has nothing behind its key. */
export function render(written: Written, { flowDepth, quotes, lineEnd, hasComments, indentSeq, start }: Style): string {
  const document = new Document(written, { version: '1.1', aliasDuplicateObjects: false });
  let texts = 0;
  visit(document, {
    Scalar: (_, scalar) => {
      if (typeof scalar.value === 'string') scalar.type = quotes[texts++ % quotes.length] ?? 'PLAIN';
    },
    Collection: (_, collection, path) => {
      const isBlock = path.filter((node) => !isPair(node)).length <= flowDepth && collection.items.length > 0;
      collection.flow = !isBlock;
      if (hasComments && isBlock) collection.commentBefore = ' "quotes", [brackets] and tabs\tdo not matter here';
    },
  });
  // Between brackets there is no nothing.
  const text = document.toString({ indentSeq, lineWidth: 0, nullStr: flowDepth === 9 ? '' : 'null' });
  return `${start}${text}`.replaceAll('\n', lineEnd);
}
