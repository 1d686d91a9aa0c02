import { Lexer } from 'yaml';
import type { TextFlaw } from './document.ts';

/** Longest text that is read as YAML, in UTF-16 units: thousands of nodes fit. */
export const LARGEST_LENGTH = 256 * 1024;

/** Lists and mappings in each other; no file of the kit needs more than six. */
const DEEPEST = 32;

/** Closing brackets without an opening one; each costs the parser an error. */
const MOST_STRAY_BRACKETS = 32;

/** What YAML 1.2 does not allow in a file (section 5.1): control characters but tab and line breaks, half surrogate pairs. */
const unprintable = /[^\P{Cc}\t\n\r\x85]|[\p{Cs}\ufffe\uffff]/u;

interface Lexed {
  readonly tokens: readonly string[];
}

/**
 * Why a text must not even be parsed as YAML: the parser would end the process on deep nesting and take very long on a large file.
 *
 * @param text the file; untrusted.
 */
export function outOfBounds(text: string): TextFlaw | undefined {
  const lexed = lexedWithinBounds(text);
  return 'tokens' in lexed ? undefined : lexed;
}

/** The tokens of a text for the parser, or why it is out of bounds. */
export function lexedWithinBounds(text: string): Lexed | TextFlaw {
  if (text.length > LARGEST_LENGTH) {
    const found = `the file has ${text.length} characters`;
    return { offset: LARGEST_LENGTH, found, expected: `at most ${LARGEST_LENGTH}; is this the right file?` };
  }
  const offset = text.search(unprintable);
  if (offset < 0) return lexedUnlessTooDeep(text);
  const code = text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
  return {
    offset,
    found: `the character U+${code} is not allowed`,
    expected: 'printable text; is this a binary file?',
  };
}

/** Counts on the tokens, which come one by one and without recursion. */
function lexedUnlessTooDeep(text: string): Lexed | TextFlaw {
  const tokens: string[] = [];
  let offset = 0;
  let brackets = 0;
  let stray = 0;
  let indicators = 0;
  for (const token of new Lexer().lex(text)) {
    if (token === '[' || token === '{') brackets += 1;
    else if (token === ']' || token === '}') [brackets, stray] = brackets > 0 ? [brackets - 1, stray] : [0, stray + 1];
    else if (token.includes('\n')) indicators = 0;
    else if (brackets === 0 && (token === '-' || token === '?' || token === ':')) indicators += 1;
    if (brackets + indicators > DEEPEST) {
      const found = `lists and mappings are nested more than ${DEEPEST} deep`;
      return { offset, found, expected: 'a few levels' };
    }
    if (stray > MOST_STRAY_BRACKETS) {
      const found = 'there are many closing brackets without an opening one';
      return { offset, found, expected: 'each bracket opened and closed' };
    }
    offset += isMark(token) ? 0 : token.length;
    tokens.push(token);
  }
  return { tokens };
}

/** The lexer sets marks between the pieces of the text (for documents, flow ends and scalars) that are not part of it. */
function isMark(token: string): boolean {
  return token === '\x02' || token === '\x18' || token === '\x1f';
}
