import type * as fc from 'fast-check';
import type { Abilities, Incident } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { grouped } from '../../../model/util/lists.ts';
import { oneOf } from '../random.ts';
import { generateOnce } from '../seeded.ts';
import { aimedAtCycle } from './cycles.ts';

/** A cycle gets so many attempts in the first run that shows it. */
const AT_ONCE = 6;

/** Shares out the attempts to make cycles hang. A false cycle may show in every run, and must not take the search over. */
export class CycleAttempts {
  readonly #target: Abilities;
  readonly #perRun: number;
  /** By the kind of the cycle. */
  readonly #made = new Map<string, number>();
  readonly #hung = new Set<string>();
  #runs = 0;

  /** @param perRun how many more attempts each run earns for each cycle */
  constructor(target: Abilities, perRun: number) {
    this.#target = target;
    this.#perRun = perRun;
  }

  /** The attempts after a run that has shown these incidents. Give `next` the incidents of the last attempt. */
  *after(
    scenario: Scenario,
    incidents: readonly Incident[],
    chance: fc.Random,
  ): Generator<Scenario, void, readonly Incident[]> {
    const allowed = AT_ONCE + Math.floor(this.#runs * this.#perRun);
    this.#runs += 1;
    for (const [kind, ways] of grouped(incidents, ({ aims, kind }) => aims && kind)) {
      const before = this.#made.get(kind) ?? 0;
      for (let made = before; made < Math.min(allowed, before + AT_ONCE) && !this.#hung.has(kind); made += 1) {
        this.#made.set(kind, made + 1);
        const way = generateOnce(chance, (random) => oneOf(random, ways));
        const shown = yield generateOnce(chance, (random) => aimedAtCycle(scenario, way, made, this.#target, random));
        if (shown.some((each) => isHangOf(way, each))) this.#hung.add(kind);
      }
    }
  }
}

function isHangOf({ aims = [] }: Incident, { check, facts = {} }: Incident): boolean {
  return check === 'deadlock' && aims.some(({ point }) => point.method in facts);
}
