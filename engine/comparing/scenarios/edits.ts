import {
  type ChangedMethod,
  type Code,
  changedMethods,
  type Hits,
  type SourceLine,
} from '../../../adapters/adapter.ts';
import type { Prefix } from '../../scenarios/edits.ts';
import type { Drawn } from './draw.ts';

/** After fewer runs all code still looks rare. */
const UNSTEERED_RUNS = 6;
/** Code needs no help if it runs in more than this share of the scenarios. */
const COMMON_SHARE = 0.6;
/** So many prefixes are kept for a probe. */
const SHORTEST = 4;
/** A changed line weighs so much more than another one of its method. */
const AIM_WEIGHT = 16;

/** How a probe has been reached. */
interface Reach {
  /** By how many scenarios. That a variation reaches it again does not make it less rare. */
  readonly runs: number;
  readonly prefixes: readonly Omit<Prefix, 'weight'>[];
}

/** The methods of one build that the other lacks or has otherwise, and the shortest ways to them. */
export class Edits {
  readonly changed: readonly ChangedMethod[];
  /** The probes of the changed lines. */
  readonly #aims: readonly number[];
  /** Those of their whole methods, which lead toward a line that has not run yet. */
  readonly #probes: readonly number[];
  readonly #reached = new Map<number, Reach>();
  #runs = 0;

  constructor(own: Code, other: Code) {
    this.changed = changedMethods(own, other);
    this.#aims = this.changed.flatMap(({ lines }) => lines.flatMap(probesOf));
    this.#probes = this.changed.flatMap(({ method }) => method.lines.flatMap(probesOf));
  }

  /** Whether any run has hit a probe of these methods. */
  isHit(probe: number): boolean {
    return this.#reached.has(probe);
  }

  /** Notes what a run has hit. Views are not compared after a pause, so a run with one does not count. */
  add({ scenario, source }: Drawn, hits: Hits): void {
    if (scenario.commands.some((command) => command.do === 'pause')) return;
    const counted = source === 'variation' ? 0 : 1;
    this.#runs += counted;
    for (const probe of this.#probes) {
      const length = hits.get(probe);
      if (length === undefined) continue;
      const { runs = 0, prefixes = [] } = this.#reached.get(probe) ?? {};
      const shortest = [...prefixes, { scenario, length }].sort((one, other) => one.length - other.length);
      this.#reached.set(probe, { runs: runs + counted, prefixes: shortest.slice(0, SHORTEST) });
    }
  }

  /** The ways to what is rare. The rarer it is, the more they weigh together. */
  prefixes(): readonly Prefix[] {
    if (this.#runs < UNSTEERED_RUNS) return [];
    const isAllHit = this.#aims.every((probe) => this.isHit(probe));
    return (isAllHit ? this.#aims : this.#probes).flatMap((probe) => {
      const { runs = 0, prefixes = [] } = this.#reached.get(probe) ?? {};
      const weight =
        (this.#aims.includes(probe) ? AIM_WEIGHT : 1) * Math.ceil(this.#runs / (1 + runs) / prefixes.length);
      return runs > COMMON_SHARE * this.#runs ? [] : prefixes.map((prefix) => ({ ...prefix, weight }));
    });
  }
}

function probesOf({ probe, branches }: SourceLine): readonly number[] {
  return [probe, ...branches];
}
