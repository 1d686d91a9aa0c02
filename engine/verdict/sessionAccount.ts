/** Lines of a file, from 1, of which the same is true. */
export interface LinesWithReason {
  readonly reason: string;
  readonly lines: readonly number[];
}

/** What became of a session that somebody has recorded. An answer is named by the line at which it begins. */
export interface SessionAccount {
  /** How many lines the file has. */
  readonly lines: number;
  /** How many answers were read. */
  readonly answers: number;
  /** In how many of them a property had something to judge. */
  readonly judged: number;
  /** Judged answers that would prove more if they were complete. */
  readonly judgedInPart: readonly LinesWithReason[];
  /** All other answers. */
  readonly notJudged: readonly LinesWithReason[];
  /** The lines that are neither empty nor a part of an answer or of its statement. */
  readonly notRead: readonly LinesWithReason[];
}
