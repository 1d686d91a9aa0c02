import { Budget } from '../../../engine/search/index.ts';
import { endAfter, isOver, never } from '../../../engine/search/pacing/timeLimit.ts';
import type { ComparisonOptions, Symptom } from '../types.ts';

/** The ends of the time limit that are kept for the last scenario: to shrink and check its differences, to check them, or just to run it. */
const reserves = {
  search: { share: 0.15, mostMs: 30_000 },
  shrinking: { share: 0.06, mostMs: 10_000 },
  alike: { share: 0.06, mostMs: 2_000 },
};

/** With `bail`, so long after a first change the kit may still shrink, and still look for a violation behind that change. */
const afterBail = { shrinkingMs: 10_000, examiningMs: 30_000 };

/** The first violation decides the verdict, so its confirmation may take so much more than the time that is left. */
export const OVERTIME_MS = 60_000;

/** Ends an examination whose time is over. What was found before it stands. */
export class Enough extends Error {}

/** When each kind of work of a comparison ends, as `performance.now()` counts. */
export class Deadlines {
  readonly searchMs: number;
  /** Builds that have never differed are searched until then, since they are unlikely to need the reserve. */
  readonly #alikeMs: number;
  readonly shrinkingMs: number;
  /** How long the first finding may be shrunk in any case. */
  readonly leastShrinkingMs: number;
  /** How long a run on fresh processes takes. */
  readonly confirmationMs: number;
  readonly #lastMs: number;
  readonly #overtimeMs: number;
  readonly #bails: boolean;
  #bailedMs = never;

  constructor({ timeLimitMs, target, confirm, bail, overtimeMs = OVERTIME_MS }: ComparisonOptions) {
    const msOf = ({ share, mostMs }: typeof reserves.search): number => Math.min(mostMs, share * (timeLimitMs ?? 0));
    const endMs = endAfter(timeLimitMs);
    this.#lastMs = endMs - msOf(reserves.alike);
    this.searchMs = endMs - msOf(reserves.search);
    // With shared data, one scenario can outlast the whole reserve.
    this.#alikeMs = target.topology?.sharedData === undefined ? this.#lastMs : this.searchMs;
    this.shrinkingMs = endMs - msOf(reserves.shrinking);
    this.leastShrinkingMs = msOf(reserves.search) - msOf(reserves.shrinking);
    this.confirmationMs = confirm === false ? 0 : (target.stepping?.startMs ?? 0);
    this.#overtimeMs = overtimeMs;
    this.#bails = bail === true;
  }

  /** The budget of the search loop. However late it is, one scenario runs, unless a fixture has shown a change. */
  budget(counts: () => Readonly<Record<'scenarios' | 'replayed' | 'symptoms' | 'freeChoices', number>>): Budget {
    const searchEndMs = (): number => {
      const { scenarios, replayed, symptoms, freeChoices } = counts();
      if (scenarios === 0 && (replayed === 0 || symptoms === 0)) return never;
      if (symptoms > 0) return this.searchMs - this.confirmationMs;
      return freeChoices > 0 ? this.searchMs : this.#alikeMs;
    };
    return new Budget({
      bail: this.#bails,
      get endMs() {
        return searchEndMs();
      },
    });
  }

  /** Whether no further scenario is begun, given what stands. */
  endsSearch(found: readonly Symptom[]): boolean {
    return found.length > 0 && (this.#bails || isOver(this.searchMs - this.confirmationMs));
  }

  /** Whether even the examination of a scenario is broken off. While nothing stands it never is, since the verdict depends on it. */
  endsExamination(found: readonly Symptom[]): boolean {
    this.#bailedMs = this.#bails && found.length > 0 ? Math.min(this.#bailedMs, performance.now()) : never;
    if (found.some(({ breaks }) => breaks.length > 0)) return this.#bails || !this.allowsConfirmation();
    return found.length > 0 && isOver(Math.min(this.#lastMs, this.#bailedMs + afterBail.examiningMs));
  }

  /** Whether shrinking ends, even that of the first finding. */
  endsShrinking(): boolean {
    return isOver(Math.min(this.#lastMs, this.#bailedMs + afterBail.shrinkingMs));
  }

  /** When a run on fresh processes that begins now is given up. */
  confirmationEndMs(isDecisive: boolean): number {
    return isDecisive ? Math.max(this.#lastMs, performance.now()) + this.#overtimeMs : this.#lastMs;
  }

  /** Whether a run on fresh processes would end in time. */
  allowsConfirmation(): boolean {
    return !isOver(this.#lastMs - this.confirmationMs);
  }
}
