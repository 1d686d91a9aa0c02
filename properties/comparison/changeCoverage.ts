import {
  type ChangedMethod,
  type Code,
  changedMethods,
  type Hits,
  otherChangedFiles,
  type SourceLine,
} from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import { Corpus, type Prefix } from '../campaign/index.ts';
import type { CodeChange, ComparisonOptions } from './types.ts';

/** After fewer runs all code still looks rare. */
const UNSTEERED_RUNS = 10;

/** Follows how much of the code in which the target differs from the base has run, and knows the ways to it. */
export class ChangeCoverage {
  readonly #corpus = new Corpus();
  readonly #changed: readonly ChangedMethod[];
  readonly #extent: Pick<CodeChange, 'methods' | 'otherFiles'>;
  /** The probes of the changed lines. */
  readonly #aims: ReadonlySet<number>;
  /** Those of their whole methods, which lead toward a line that has not run yet. */
  readonly #probes: readonly number[];

  constructor(base: Code, target: Code) {
    this.#changed = changedMethods(target, base);
    const names = [...this.#changed, ...changedMethods(base, target)].map(({ method }) => method.name);
    this.#extent = { methods: [...new Set(names)], otherFiles: otherChangedFiles(target, base) };
    this.#aims = new Set(this.#changed.flatMap(({ lines }) => lines.flatMap(probesOf)));
    this.#probes = this.#changed.flatMap(({ method }) => method.lines.flatMap(probesOf));
  }

  /** Notes what a run has hit on the target. */
  add(run: number, scenario: Scenario, hits: Hits): void {
    this.#corpus.add(run, scenario, hits, this.#probes);
  }

  /** What this run may continue. */
  prefixesFor(run: number): readonly Prefix[] {
    return run > UNSTEERED_RUNS ? this.#corpus.prefixes(run - 1, this.#aims) : [];
  }

  /** What differs, and what of it has not run so far. */
  summary(): CodeChange {
    const isHit = (probe: number): boolean => this.#corpus.has(probe);
    const [all, ran] = [this.#placesOf(() => true), new Set(this.#placesOf(({ probe }) => isHit(probe)))];
    return {
      ...this.#extent,
      lines: all.length,
      neverRan: all.filter((place) => !ran.has(place)),
      partlyRan: this.#placesOf(({ branches }) => !branches.every(isHit)).filter((place) => ran.has(place)),
    };
  }

  #placesOf(isMeant: (line: SourceLine) => boolean): readonly string[] {
    const places = this.#changed.flatMap(({ method, lines }) =>
      lines.filter(isMeant).map(({ number }) => `${method.file}:${number}`),
    );
    return [...new Set(places)].sort(new Intl.Collator('en', { numeric: true }).compare);
  }
}

/** Undefined unless both builds tell their code. */
export async function changeCoverageOf({ base, target }: ComparisonOptions): Promise<ChangeCoverage | undefined> {
  const [before, after] = await Promise.all([
    'mode' in base ? base.stepping?.code?.() : base.code,
    target.stepping?.code?.(),
  ]);
  return before && after && new ChangeCoverage(before, after);
}

function probesOf({ probe, branches }: SourceLine): readonly number[] {
  return [probe, ...branches];
}
