import type { Hits } from '../../adapters/adapter.ts';
import type { Prefix } from '../../engine/index.ts';
import type { Scenario } from '../../model/scenario.ts';

/** For each probe so many runs are kept: the first that have hit it. A probe with fewer is rare. */
const RUNS_OF_A_PROBE = 8;

interface Hit {
  readonly run: number;
  readonly scenario: Scenario;
  readonly step: number;
}

/**
 * The corpus of a coverage-guided search. Runs may be added in any order, and twice: a later run never displaces an earlier one, so what
 * the corpus says about the runs up to some number depends on those alone.
 */
export class Corpus {
  /** By probe, and in the order of the runs. */
  readonly #hits = new Map<number, readonly Hit[]>();

  /** Adds what a run has hit of these probes. */
  add(run: number, scenario: Scenario, hits: Hits, probes: Iterable<number>): void {
    for (const probe of probes) this.#keep(probe, run, scenario, hits.get(probe));
  }

  /** The ways to the probes that are rare in the runs up to `lastRun`. */
  prefixes(lastRun: number): readonly Prefix[] {
    return this.#inOrder().flatMap(([, all]) => {
      const hits = all.filter(({ run }) => run <= lastRun);
      const weight = weightOf(hits);
      return weight === 0 ? [] : hits.map(({ scenario, step }) => ({ scenario, length: step, weight }));
    });
  }

  #inOrder(): readonly (readonly [number, readonly Hit[]])[] {
    return [...this.#hits].sort(([one], [other]) => one - other);
  }

  #keep(probe: number, run: number, scenario: Scenario, step: number | undefined): void {
    const known = this.#hits.get(probe) ?? [];
    const isLate = run > (known[RUNS_OF_A_PROBE - 1]?.run ?? run);
    if (step === undefined || isLate || known.some((hit) => hit.run === run)) return;
    const hits = [...known, { run, scenario, step }].sort((one, other) => one.run - other.run);
    this.#hits.set(probe, hits.slice(0, RUNS_OF_A_PROBE));
  }
}

/** Of each of the hits of a probe. Together they weigh inversely to their number. */
function weightOf({ length }: readonly Hit[]): number {
  return length >= RUNS_OF_A_PROBE ? 0 : Math.round((RUNS_OF_A_PROBE / length) ** 2);
}
