/** The form in which the built-in clients keep the rows of transactions: each is a text of ids with spaces between them. */

/** The text of a row with one more id. */
export function withId(text: unknown, id: string): string {
  return typeof text === 'string' && text !== '' ? `${text} ${id}` : id;
}

/** The answer of `readRows`, from the names and texts of the rows. */
export function rowsIn(texts: Readonly<Record<string, string>>): Readonly<Record<string, readonly string[]>> {
  return Object.fromEntries(Object.entries(texts).map(([row, text]) => [row, text.split(' ')]));
}
