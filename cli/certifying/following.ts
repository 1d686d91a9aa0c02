/** Follows a search on any target, so that neither a kill, nor Ctrl-C, nor a full disk costs what it has found. */

import { OutputError } from '../../fixtures/errors.ts';
import type { ReportDocument } from '../../reports/document/document.ts';
import { writeDocument } from '../../reports/document/folder.ts';
import type { Io } from '../context.ts';
import { untilInterrupt } from '../interrupt.ts';
import { SearchProgress } from '../progress.ts';
import { type PublishOptions, publishDocument } from '../publishing.ts';
import { throttled } from './throttle.ts';

/** What a search tells while it runs. */
export interface Follower<Result> {
  readonly progress: SearchProgress;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
  /** Says how to get the result as it stands. That is asked only when it is needed. */
  track(soFar: () => Result): void;
  /** Writes the report of that result, now or soon. */
  save(): void;
}

interface Following<Result> {
  readonly signal: AbortSignal;
  readonly options: PublishOptions;
  /** When the command began, as `performance.now()` counts. */
  readonly startMs: number;
  /** The document of a run that has not ended. */
  interim(soFar: Result): ReportDocument;
}

/** Gives the result of a search. After Ctrl-C that is the one that it had then, or undefined if it had none. */
export async function followSearch<Result>(
  { signal, options, startMs, interim }: Following<Result>,
  io: Io,
  search: (follower: Follower<Result>) => Promise<Result>,
): Promise<Result | undefined> {
  const progress = new SearchProgress(io.stderr, { startMs, quiet: options.quiet });
  let soFar: (() => Result) | undefined;
  const saving = throttled((standing: () => Result) => writeDocument(interim(standing())));
  const follower: Follower<Result> = {
    progress,
    signal,
    track: (standing) => {
      if (!signal.aborted) soFar = standing;
    },
    save: () => {
      if (!signal.aborted && soFar) saving.call(soFar);
    },
  };
  try {
    return await untilInterrupt<Result | undefined>(signal, search(follower), () => soFar?.());
  } catch (error) {
    saving.flush();
    progress.end();
    // Publishing prints the findings even if it cannot write them either.
    if (error instanceof OutputError && soFar) await publishDocument(interim(soFar()), options, io);
    throw error;
  } finally {
    saving.cancel();
    progress.end();
  }
}
