import {
  type ChangedMethod,
  type Code,
  type Hits,
  otherChangedFiles,
  type SourceLine,
} from '../../adapters/adapter.ts';
import type { Prefix } from '../scenarios/edits.ts';
import type { Side } from './examining/promises.ts';
import type { Drawn, Guide } from './scenarios/draw.ts';
import { Edits } from './scenarios/edits.ts';
import type { Both, CodeChange, ComparisonOptions } from './types.ts';

/** Follows how much of the code in which the builds differ has run, and knows the ways to it. Only the base can show the way to a deleted line. */
export class ChangeCoverage implements Guide {
  readonly changed: readonly ChangedMethod[];
  readonly otherFiles: readonly string[];
  readonly #edits: Both<Edits>;

  constructor(base: Code, target: Code) {
    this.#edits = { base: new Edits(base, target), target: new Edits(target, base) };
    this.changed = [...this.#edits.target.changed, ...this.#edits.base.changed];
    this.otherFiles = otherChangedFiles(target, base);
  }

  /** Notes what a run has hit on one build. */
  add(side: Side, drawn: Drawn, hits: Hits): void {
    this.#edits[side].add(drawn, hits);
  }

  /** The methods that the target has otherwise, or alone. */
  get ofTarget(): readonly ChangedMethod[] {
    return this.#edits.target.changed;
  }

  /** What the next run may vary. */
  prefixes(): readonly Prefix[] {
    return [...this.#edits.base.prefixes(), ...this.#edits.target.prefixes()];
  }

  /** What differs, and what of it has not run so far. */
  summary(): CodeChange {
    const isHit = (probe: number): boolean => this.#edits.target.isHit(probe);
    const [all, ran] = [this.#placesOf(() => true), new Set(this.#placesOf(({ probe }) => isHit(probe)))];
    return {
      methods: [...new Set(this.changed.map(({ method }) => method.name))],
      otherFiles: this.otherFiles,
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
