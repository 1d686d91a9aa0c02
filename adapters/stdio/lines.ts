/** Puts chunks of a stream together to lines. */
export interface LineReader {
  /** The lines that this chunk completes, without their ends. */
  take(chunk: string): readonly string[];
  /** How many characters of an unfinished line there are. */
  readonly pending: number;
}

/** A reader for lines that end with a line feed, if need be after a carriage return. */
export function createLineReader(): LineReader {
  let unfinished = '';
  return {
    take: (chunk) => {
      const lines = chunk.split('\n');
      lines[0] = unfinished + lines[0];
      unfinished = lines.pop() ?? '';
      return lines.map((line) => (line.endsWith('\r') ? line.slice(0, -1) : line));
    },
    get pending() {
      return unfinished.length;
    },
  };
}
