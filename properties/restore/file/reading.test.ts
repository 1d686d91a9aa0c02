import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readClusterSnapshotFile } from '../../../adapters/clusterSnapshotFile/read.ts';
import { decodeText } from '../../../adapters/documents/decode.ts';
import type { PlacedFlaw } from '../../../adapters/documents/document.ts';
import { documents, leaderHost, secret } from './documents.ts';
import { flaws } from './flaws.ts';
import { difference, sectionsOf } from './meaning.ts';
import { render, styles } from './render.ts';

/** What the reference says of a file, of which nobody may see a secret. */
function told(text: string): readonly PlacedFlaw[] {
  const read = readClusterSnapshotFile(text, { leaderHost });
  const said = 'flaws' in read ? read.flaws : read.warnings;
  expect(JSON.stringify(said)).not.toContain(secret);
  for (const { line, column, found, expected } of said) {
    expect([line > 0, column > 0, /\w/.test(found), /\w/.test(expected)]).toEqual([true, true, true, true]);
  }
  return 'flaws' in read ? said : [];
}

test('good files are accepted and say what was written', { tags: 'long' }, async () => {
  const property = fc.property(documents(false), styles, fc.constantFrom('', '\uFEFF'), (document, style, mark) => {
    const text = `${mark}${render(document, style)}`;
    expect(told(text), text).toEqual([]);
    const read = readClusterSnapshotFile(text, { leaderHost });
    expect('value' in read && difference({ ...read.value }, sectionsOf(document)), text).toBe(undefined);
  });
  await fc.assert(property, { numRuns: 200 });
});

test.each(flaws.map((flaw) => [flaw.name, flaw] as const))(
  'a flaw is refused where it is: %s',
  { tags: 'long' },
  async (_, { plant }) => {
    const property = fc.property(documents(true), fc.nat(20), styles, (document, nth, style) => {
      const { document: broken, path } = plant(document, nth);
      const place = path.map((step) => `/${step}`).join('');
      const text = render(broken, style);
      const pointers = told(text).map(({ pointer }) => pointer);
      const isBeside = pointers.some((pointer) => pointer.startsWith(place) || place.startsWith(pointer));
      // A volume that is not listed any more is noticed where it is named.
      expect(isBeside || pointers.some((pointer) => pointer.startsWith('/cluster_snapshot')), text).toBe(true);
    });
    await fc.assert(property, { numRuns: 4 });
  },
);

test('whatever is in a file, the reading ends with an answer and keeps secrets', { tags: 'long' }, async () => {
  const marks = [
    '\n',
    '\r',
    '\t',
    ' ',
    '- ',
    ': ',
    '? ',
    ' #',
    '&a ',
    '*a',
    '!!',
    '%',
    '@',
    '`',
    '"',
    "'",
    '[',
    ']',
    '{',
    '}',
  ];
  const words = [
    ',',
    '|',
    '>-',
    '---\n',
    '...\n',
    '<<: ',
    '~',
    '\\x',
    '\0',
    '\u2028',
    '\ud800',
    'null',
    '.nan',
    '__proto__: ',
  ];
  const pieces = fc.oneof(fc.constantFrom(...marks, ...words), fc.string({ unit: 'binary', maxLength: 4 }));
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(12), pieces), { minLength: 1, maxLength: 6 });
  const edited = fc.tuple(documents(false), styles, edits).map(([document, style, several]) =>
    several.reduce(
      (text, [place, length, piece]) => {
        const start = place % (text.length + 1);
        return text.slice(0, start) + piece + text.slice(start + length);
      },
      render(document, style),
    ),
  );
  const made = fc.oneof(
    edited,
    fc.array(pieces, { maxLength: 200 }).map((several) => several.join('')),
  );
  const bytes = fc.oneof(
    fc.uint8Array({ maxLength: 400 }),
    made.map((text) => new TextEncoder().encode(text)),
  );
  const property = fc.property(bytes, (file) => {
    const decoded = decodeText(file);
    if ('text' in decoded) told(decoded.text);
    else expect(decoded.flaws).toHaveLength(1);
  });
  await fc.assert(property, { numRuns: 800 });
});
