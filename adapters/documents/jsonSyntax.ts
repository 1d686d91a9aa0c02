import { visit } from 'jsonc-parser';
import type { TextFlaw } from './document.ts';

/** What may come next in a list and in a mapping. */
const list = { first: 'a value or ]', next: 'a value, or no comma behind the last one', more: 'a comma or ]' };
const mapping = {
  first: 'a key in double quotes or }',
  next: 'a key in double quotes, or no comma behind the last entry',
  more: 'a comma or }',
};

const wholeText = /^"[ !#-[\]-\uffff]*(?:\\(?:["\\/bfnrt]|u[\da-fA-F]{4})[ !#-[\]-\uffff]*)*"/;

/** The first syntax error of a text, if it has one. JSON.parse is faster, but does not say where it stands. */
export function syntaxFlawIn(source: string): TextFlaw | undefined {
  const marker = source.search(/^(?:<{7}|={7}|>{7}|\|{7})/m);
  if (marker >= 0)
    return {
      offset: marker,
      found: 'a merge conflict is not resolved',
      expected: 'one side of it, without the markers',
    };
  const open: (typeof list)[] = [];
  let expected = 'one JSON document';
  let flaw: TextFlaw | undefined;
  const expect = (next = 'nothing behind the document'): void => {
    expected = next;
  };
  const begin = (bracket: typeof list) => (): void => {
    open.push(bracket);
    expect(bracket.first);
  };
  // The parser also ends what is open at the end of the text.
  const end = (offset: number) => offset < source.length && open.pop() && expect(open.at(-1)?.more);
  const visitor = {
    ...{ onArrayBegin: begin(list), onObjectBegin: begin(mapping), onArrayEnd: end, onObjectEnd: end },
    onObjectProperty: () => expect('a colon behind the key'),
    onLiteralValue: () => expect(open.at(-1)?.more),
    onSeparator: (mark: string) => expect(mark === ':' ? 'a value' : open.at(-1)?.next),
    onError: (_: unknown, offset: number) => {
      flaw = { offset, found: foundAt(source, offset), expected };
      throw new SyntaxError('the parser would go on');
    },
  };
  try {
    visit(source, visitor, { disallowComments: true });
  } catch (error) {
    if (flaw === undefined) throw error;
  }
  return flaw;
}

function foundAt(source: string, offset: number): string {
  const rest = source.slice(offset);
  if (rest === '') return source.trim() === '' ? 'the file is empty' : 'the file ends here';
  if (rest.startsWith('```')) return 'a Markdown code fence stands here';
  if (wholeText.test(rest)) return 'a text stands here';
  if (rest.startsWith('"')) return 'a text has a line break, an unknown escape or no closing quote';
  return /^(?:\/[/*]|#)/.test(rest) ? 'a comment stands here' : `${JSON.stringify(rest[0])} stands here`;
}
