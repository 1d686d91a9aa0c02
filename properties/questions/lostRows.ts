/** The kinds of failure that mean lost rows: acknowledged rows are missing, or the last copy of them is gone. */
export const kindsOfLostRows: ReadonlySet<string> = new Set([
  ...['acknowledged load is gone', 'visible though never held', 'lost in a move', 'not recovered'],
  ...['last copy removed', 'last copy dropped', 'only replica dropped'],
  ...['rows lost', 'committed load lost', 'data deleted', 'needed data deleted'],
]);
