import {
  Composer,
  type CST,
  type Document,
  isMap,
  isScalar,
  isSeq,
  type ParsedNode,
  Parser,
  parseDocument,
  visit,
  YAMLParseError,
} from 'yaml';
import { lexedWithinBounds, outOfBounds } from './bounds.ts';
import { type Parse, parsedText, textFlaws } from './document.ts';
import { plainOf } from './strictYaml.ts';
import { syntaxFlaws } from './yamlErrors.ts';

/**
 * Parses YAML strictly: one document within bounds, without anchors, aliases, merge keys, tags and repeated keys. No message
 * repeats a part of the text. The value of an empty document is null.
 */
export const parseYaml: Parse = (text) => parseStrictly(text, /^(?:True|TRUE|False|FALSE)$/);

/** The same for a file whose values are texts, such as passwords: `True` and `FALSE` keep their spelling. */
export const parseVerbatimYaml: Parse = (text) => parseStrictly(text);

function parseStrictly(text: string, capitalised?: RegExp): ReturnType<Parse> {
  const parsed = treeOf(text, 'failsafe');
  if ('flaws' in parsed) return parsed;
  if (capitalised !== undefined) lowerCase(parsed.tree, capitalised);
  const { value, flaws } = plainOf(parsed.tree.contents);
  return flaws.length > 0 ? textFlaws(text, flaws) : locating(text, value, parsed.tree);
}

function lowerCase(tree: Tree, words: RegExp): void {
  visit(tree, {
    Scalar: (role, node) => {
      const word = String(node.value);
      if (role !== 'key' && node.type === 'PLAIN' && words.test(word)) node.value = word.toLowerCase();
    },
  });
}

/** Parses YAML with all that it offers: anchors and aliases, and numbers in every notation. */
export const parseAnyYaml: Parse = (text) => {
  const parsed = treeOf(text, 'core');
  if ('flaws' in parsed) return parsed;
  try {
    return locating(text, parsed.tree.toJS(), parsed.tree);
  } catch {
    const expected = 'aliases of anchors that stand before them, and not too many';
    return textFlaws(text, [
      { offset: firstAlias(parsed.tree), found: 'an alias cannot be replaced by its value', expected },
    ]);
  }
};

/** What stands at the top of a document, which need not be right: its keys with their words. */
export function topOfYaml(text: string): ReadonlyMap<string, unknown> {
  if (outOfBounds(text) !== undefined) return new Map();
  const { contents } = parseDocument(text, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false });
  const entries = isMap(contents) ? contents.items : [];
  return new Map(entries.map(({ key, value }) => [String(key), isScalar(value) ? value.value : undefined]));
}

type Tree = Document.Parsed<ParsedNode>;

function treeOf(text: string, schema: 'failsafe' | 'core'): { readonly tree: Tree } | ReturnType<typeof textFlaws> {
  const lexed = lexedWithinBounds(text);
  if (!('tokens' in lexed)) return textFlaws(text, [lexed]);
  // The strict reading looks for repeated keys itself, in less than quadratic time.
  const composer = new Composer({ schema, uniqueKeys: schema === 'core' });
  const [tree, second] = composer.compose(syntaxOf(lexed.tokens), true, text.length);
  const more =
    second === undefined ? [] : [new YAMLParseError([second.range[0], second.range[1]], 'MULTIPLE_DOCS', '')];
  const errors = [...(tree?.errors ?? []), ...more];
  if (tree !== undefined && errors.length === 0) return { tree };
  // Whatever else the parser says of a text in a fence follows from that.
  const offset = text.search(/(?<=^\uFEFF? {0,3})(?:```|~~~)/m);
  const fence = {
    offset,
    found: 'a Markdown code fence stands here',
    expected: 'only the lines between the two fences',
  };
  return textFlaws(text, offset < 0 ? syntaxFlaws(text, errors) : [fence]);
}

/** What `parseDocument` does, but from the tokens that are there already: lexing is a third of its time. */
function* syntaxOf(tokens: readonly string[]): Generator<CST.Token> {
  const parser = new Parser();
  for (const token of tokens) yield* parser.next(token);
  yield* parser.end();
}

/** The first alias that stands for nothing, or the first of all when each stands for something. */
function firstAlias(tree: Tree): number {
  const offsets: number[] = [];
  visit(tree, {
    Alias: (_, alias) => {
      const [offset = 0] = alias.range ?? [];
      if (alias.resolve(tree) === undefined) offsets.unshift(offset);
      else offsets.push(offset);
    },
  });
  return offsets[0] ?? 0;
}

function locating(text: string, value: unknown, { contents }: Tree): ReturnType<typeof parsedText> {
  return parsedText(text, value, (steps, key) => offsetOf(contents, steps, key));
}

/**
 * The offset of what stands at a path, or of what surrounds it when there is nothing. A list or mapping is found where its
 * key is: there may be much comment before its first entry.
 */
function offsetOf(root: ParsedNode | null, steps: readonly string[], key: string | undefined): number {
  let node = root;
  let offset = root?.range[0] ?? 0;
  for (const step of steps) {
    const child = childOf(node, step);
    if (child === undefined) return offset;
    node = child.value;
    offset = isScalar(node) ? node.range[0] : child.offset;
  }
  return key === undefined ? offset : (childOf(node, key)?.offset ?? offset);
}

/** An entry or item with the offset of its key or of itself. */
function childOf(node: ParsedNode | null, step: string): { value: ParsedNode | null; offset: number } | undefined {
  if (isMap(node)) {
    const pair = node.items.find(({ key }) => isScalar(key) && String(key.value) === step);
    return pair === undefined ? undefined : { value: pair.value, offset: pair.key.range[0] };
  }
  const item = isSeq(node) ? node.items[Number(step)] : undefined;
  return item === undefined ? undefined : { value: item, offset: item.range[0] };
}
