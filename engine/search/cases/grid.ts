/** What became of one fault at one request. */
export interface GridCell {
  /** The number of the request in a clean run. */
  readonly row: number;
  /** Without what differs from run to run. */
  readonly request: string;
  /** The request as one run has made it. */
  readonly example: string;
  readonly fault: string;
  readonly outcome: 'untried' | 'passes' | 'fails';
  readonly detail?: string;
}

const weights = { untried: 0, passes: 1, fails: 2 };

/** Keeps one cell for each point: a failure stands, and so does a try. */
export function addCell(cells: Map<string, GridCell>, cell: GridCell): void {
  const point = JSON.stringify([cell.row, cell.request, cell.fault]);
  const known = cells.get(point);
  if (known === undefined || weights[cell.outcome] > weights[known.outcome]) cells.set(point, cell);
}
