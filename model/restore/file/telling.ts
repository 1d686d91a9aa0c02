/** How much of a wrong word is told. */
const TOLD_LENGTH = 60;

/**
 * A wrong word for a message, in quotes and cut. What may hold credentials, which is everything that looks like a URI or
 * like user info, is not repeated.
 */
export function tell(word: string): string {
  if (word.includes('@') || word.includes('://')) return '(not shown, it may hold credentials)';
  const text = JSON.stringify(word);
  return text.length <= TOLD_LENGTH ? text : `${text.slice(0, TOLD_LENGTH)}... (${word.length} characters)`;
}

/** What kind of value something is, in words: for what must not or cannot be repeated. */
export function kindOfValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (value === null) return 'an empty value';
  if (value === '') return 'an empty text';
  if (Array.isArray(value)) return 'a list';
  const kinds: Readonly<Record<string, string>> = {
    object: 'a mapping',
    string: 'a text',
    number: 'a number',
    boolean: 'a truth value',
  };
  return kinds[typeof value] ?? 'a value';
}
