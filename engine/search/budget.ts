import { type Disagreement, DisagreementError, TargetError } from '../../adapters/adapter.ts';
import { type EndMs, isOver, never } from './pacing/timeLimit.ts';

/** Why a target could not be tested any further. */
export interface Interruption {
  readonly fault: string;
  readonly message: string;
  /** Present if the target has differed from itself. */
  readonly disagreement?: Disagreement;
}

/** Why a search has ended early. It is part of the results, since such a search certifies nothing. */
export interface EarlyEnd {
  interrupted?: Interruption | undefined;
  /** A violation has ended the search. */
  bailed?: true;
}

/** What the user allows a search. */
export interface Limits {
  /** When everything must be over. */
  readonly endMs: EndMs;
  /** The first violation ends the search. */
  readonly bail?: boolean | undefined;
  /** When everything should be over where the user has set no limit. */
  readonly usualEndMs?: EndMs;
  /** Everything should also be over so long after the first violation. */
  readonly afterViolationMs?: number | undefined;
  /** Whether cases are left that are counted and not timed. The two limits above wait for them. */
  readonly hasCountedCases?: () => boolean;
  /** Ends the search as interrupted. */
  readonly signal?: AbortSignal | undefined;
  /** Whether cases are left without which there is no verdict. Neither the time nor `bail` keeps them from running. */
  readonly hasRequiredCases?: () => boolean;
  /** Whether cases are left that the user waits for. They get all time up to `endMs`, whatever has been found. */
  readonly isMeasuring?: () => boolean;
}

/** The time that the later phases need. It grows with what is found, so it is asked for anew each time. */
export interface Reserves {
  /** To repeat and shrink what has failed. */
  shrinkingMs(): number;
  /** To confirm and report it. */
  closingMs(): number;
  /** How long all shrinking may take once a violation has ended the search. */
  readonly afterBailMs: number;
}

const noReserves: Reserves = { shrinkingMs: () => 0, closingMs: () => 0, afterBailMs: 0 };

/** Decides when each phase of a search ends: by the time limit, by `bail`, or because the target has broken off. */
export class Budget {
  readonly #limits: Limits;
  readonly #reserves: Reserves;
  readonly #end: EarlyEnd;
  #bailedAtMs = never;
  #violatedAtMs = never;
  #countedAtMs = Number.NEGATIVE_INFINITY;
  #error: unknown;

  /** @param end where an early end is recorded */
  constructor(limits: Limits, reserves = noReserves, end: EarlyEnd = {}) {
    this.#limits = limits;
    this.#reserves = reserves;
    this.#end = end;
  }

  /** When everything must be over. */
  get endMs(): EndMs {
    const { signal, endMs, hasCountedCases, isMeasuring } = this.#limits;
    if (signal?.aborted) return 0;
    if (isMeasuring?.() || hasCountedCases?.()) return endMs;
    // On a slow machine the counted cases outlast the usual limit, and their findings must still be shrunk.
    return Math.min(endMs, Math.max(this.#usualEndMs, this.#countedAtMs + this.#reservedMs));
  }

  /** Until when a case may begin that is not counted, and runs only if there is time. */
  get extraEndMs(): EndMs {
    return Math.min(this.searchEndMs, this.#usualEndMs - this.#reservedMs);
  }

  get #usualEndMs(): EndMs {
    const { usualEndMs = never, afterViolationMs = never } = this.#limits;
    return Math.min(usualEndMs, this.#violatedAtMs + afterViolationMs);
  }

  get #reservedMs(): number {
    return this.#reserves.shrinkingMs() + this.#reserves.closingMs();
  }

  /** When repeating and shrinking must end. */
  get shrinkEndMs(): EndMs {
    return Math.min(this.endMs - this.#reserves.closingMs(), this.endAfterBail(this.#reserves.afterBailMs));
  }

  /** When new cases must end, unless a violation ends them sooner. */
  get plannedSearchEndMs(): EndMs {
    return this.shrinkEndMs - this.#reserves.shrinkingMs();
  }

  /** When new cases must end. */
  get searchEndMs(): EndMs {
    if (this.#limits.hasRequiredCases?.()) return never;
    if (this.#limits.isMeasuring?.()) return this.endMs;
    return this.hasBailed ? 0 : this.plannedSearchEndMs;
  }

  /** Whether no further case may begin. */
  get isSearchOver(): boolean {
    return this.isInterrupted || this.#error !== undefined || isOver(this.searchEndMs);
  }

  get hasBailed(): boolean {
    return this.#end.bailed === true;
  }

  get isInterrupted(): boolean {
    return this.#end.interrupted !== undefined;
  }

  /** The first error of guarded work. Even a defect of the kit ends the work that runs beside it. */
  get error(): unknown {
    return this.#error;
  }

  /** Whether work that takes so long would end in time. */
  hasTimeFor(ms: number): boolean {
    return !isOver(this.endMs - ms);
  }

  /** When work must end that may go on for so long after a bail. */
  endAfterBail(ms: number): EndMs {
    return Math.min(this.endMs, this.#bailedAtMs + ms);
  }

  /** Starts the time after a violation, and ends the search if nothing graver can come or the user has asked for `bail`. */
  noteViolation(isGravest = false): void {
    this.#violatedAtMs = Math.min(this.#violatedAtMs, performance.now());
    if (isGravest || this.#limits.bail === true) this.#end.bailed = true;
  }

  /** Notes that a case has ended, which may have been the last of those that are counted. */
  noteCase(): void {
    if (this.#limits.hasCountedCases?.()) this.#countedAtMs = performance.now();
  }

  /** Lets the search go on, because a later run has refuted all that had ended it. */
  withdrawViolations(): void {
    delete this.#end.bailed;
    this.#bailedAtMs = never;
    this.#violatedAtMs = never;
  }

  /** After a bail this starts the one short time that all findings share, also those that shrinking meets. */
  beginShrinking(): void {
    if (this.hasBailed) this.#bailedAtMs = Math.min(this.#bailedAtMs, performance.now());
  }

  /** Does work on the target, unless that has broken off. If it breaks off now, the search ends with what it has. */
  async guard(work: () => Promise<unknown>): Promise<void> {
    if (this.isInterrupted) return;
    const interrupted = await interruption(() =>
      work().catch((error: unknown) => {
        this.#error ??= error;
        throw error;
      }),
    );
    this.#end.interrupted ??= this.#limits.signal?.aborted ? stopped : interrupted;
  }
}

const stopped: Interruption = { fault: 'unable', message: 'the run was interrupted' };

/** Gives the `TargetError` that ends some work, if one does. Any other error is a defect of the kit, and is thrown. */
export async function interruption(work: () => Promise<unknown>): Promise<Interruption | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    if (error instanceof DisagreementError)
      return { fault: error.fault, message: error.message, disagreement: error.disagreement };
    if (error instanceof TargetError) return { fault: error.fault, message: error.message };
    throw error;
  }
}
