import {
  type ChangedMethod,
  type Code,
  changedMethods,
  type Hits,
  otherChangedFiles,
  type SourceLine,
} from '../../adapters/adapter.ts';
import { Corpus, type Prefix } from '../campaign/index.ts';
import type { Side } from './promises.ts';
import type { Drawn, Guide } from './steppedDraw.ts';
import type { Both, CodeChange, ComparisonOptions } from './types.ts';

/** After fewer runs all code still looks rare. */
const UNSTEERED_RUNS = 10;

/** The methods of one build that the other lacks or has otherwise, and the ways to them. */
class Edits {
  readonly corpus = new Corpus();
  readonly changed: readonly ChangedMethod[];
  /** The probes of the changed lines. */
  readonly aims: ReadonlySet<number>;
  /** Those of their whole methods, which lead toward a line that has not run yet. */
  readonly probes: readonly number[];

  constructor(own: Code, other: Code) {
    this.changed = changedMethods(own, other);
    this.aims = new Set(this.changed.flatMap(({ lines }) => lines.flatMap(probesOf)));
    this.probes = this.changed.flatMap(({ method }) => method.lines.flatMap(probesOf));
  }
}

/** Follows how much of the code in which the builds differ has run, and knows the ways to it. Only the base can show the way to a deleted line. */
export class ChangeCoverage implements Guide {
  readonly changed: readonly ChangedMethod[];
  readonly #edits: Both<Edits>;
  readonly #extent: Pick<CodeChange, 'methods' | 'otherFiles'>;

  constructor(base: Code, target: Code) {
    this.#edits = { base: new Edits(base, target), target: new Edits(target, base) };
    this.changed = [...this.#edits.target.changed, ...this.#edits.base.changed];
    const names = this.changed.map(({ method }) => method.name);
    this.#extent = { methods: [...new Set(names)], otherFiles: otherChangedFiles(target, base) };
  }

  /** Notes what a run has hit on one build. That a variation hits the same again does not make it less rare. */
  add(side: Side, run: number, { scenario, isVariation }: Drawn, hits: Hits): void {
    const { corpus, probes } = this.#edits[side];
    corpus.add(run, scenario, hits, isVariation ? probes.filter((probe) => !corpus.has(probe)) : probes);
  }

  /** What this run may continue. */
  prefixesFor(run: number): readonly Prefix[] {
    const { base, target } = this.#edits;
    return run > UNSTEERED_RUNS ? [base, target].flatMap(({ corpus, aims }) => corpus.prefixes(run - 1, aims)) : [];
  }

  /** What differs, and what of it has not run so far. */
  summary(): CodeChange {
    const isHit = (probe: number): boolean => this.#edits.target.corpus.has(probe);
    const [all, ran] = [this.#placesOf(() => true), new Set(this.#placesOf(({ probe }) => isHit(probe)))];
    return {
      ...this.#extent,
      lines: all.length,
      neverRan: all.filter((place) => !ran.has(place)),
      partlyRan: this.#placesOf(({ branches }) => !branches.every(isHit)).filter((place) => ran.has(place)),
    };
  }

  #placesOf(isMeant: (line: SourceLine) => boolean): readonly string[] {
    const places = this.#edits.target.changed.flatMap(({ method, lines }) =>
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
