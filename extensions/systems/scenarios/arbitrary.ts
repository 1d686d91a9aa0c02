import * as fc from 'fast-check';
import { chanceFor, withoutContext } from '../../../engine/search/index.ts';
import type { Step } from './check.ts';
import type { SystemDriver } from './driver.ts';
import type { AnyKind, SystemScenario } from './kind.ts';
import type { Repertoire } from './repertoire.ts';
import { drawSchedule } from './schedule.ts';
import { Steering } from './steering.ts';

/** Of the seed of a scenario. */
export const LARGEST_SEED = 2 ** 31 - 1;

/** A simulated scenario with more steps than this is worth further seeds while it is shrunk. */
const FEW_STEPS = 6;
const FURTHER_SEEDS = 8;

/** A long scenario is first shrunk to so many of its last steps. */
const LAST_STEPS = 5;

/** So many scenarios of a run are steered. They hold nearly all pairs, and a shard draws those of the others too. */
const STEERED_SCENARIOS = 12;

/** The shares of the usual length at which a scenario may already bring all that is new in it. */
const SHORTER = [1 / 3, 2 / 3];

interface SteeredScenario {
  readonly scenario: SystemScenario;
  readonly hasNewPair: boolean;
}

/**
 * Random scenarios for one driver. A run takes seconds, so they are long from the first on, and shrinking drops steps
 * before it simplifies any. Fixed scenarios are short already, and fail more reliably than their parts.
 */
export class SystemScenarios extends fc.Arbitrary<SystemScenario> {
  private readonly kind: AnyKind;
  readonly #isSimulated: boolean;
  readonly #repertoires: readonly [Repertoire<Step>, ...Repertoire<Step>[]];
  readonly #length: number;
  /** The steered scenarios of the latest seed, as far as they have been drawn. */
  #steered: { readonly seed: number; readonly steering: Steering; readonly drawn: SteeredScenario[] } | undefined;

  constructor(kind: AnyKind, driver: SystemDriver, length?: number) {
    super();
    this.kind = kind;
    this.#isSimulated = driver.isSimulated === true;
    this.#repertoires = kind.repertoires(driver);
    this.#length = length ?? this.#repertoires[0].length;
  }

  /** How many of them a run plays unless the user says so: up to the last that steering gives a new pair. */
  usualRuns(seed = 1): number {
    const areNew = Array.from({ length: STEERED_SCENARIOS }, (_, nth) => this.#steeredAt(seed, nth).hasNewPair);
    return Math.max(this.#repertoires[0].runs, areNew.lastIndexOf(true) + 1);
  }

  override generate(random: fc.Random): fc.Value<SystemScenario> {
    return withoutContext(this.#draw(random));
  }

  /** The scenario with this place in a run, from 0. It depends on nothing else, so that each shard can draw its own. */
  nthOfRun(seed: number, nth: number): SystemScenario {
    return nth < STEERED_SCENARIOS ? this.#steeredAt(seed, nth).scenario : this.#draw(chanceFor(seed, 'cases', nth));
  }

  /**
   * The same, but the last of the usual ones is only as long as its new pairs need. Often just one is left for it, and
   * its other steps would repeat what has been tried.
   */
  nthOfBriefRun(seed: number, nth: number): SystemScenario {
    if (nth >= STEERED_SCENARIOS || nth + 1 !== this.usualRuns(seed)) return this.nthOfRun(seed, nth);
    const drawnWith = (length: number) => {
      const steering = new Steering();
      for (let earlier = 0; earlier < nth; earlier += 1) this.#draw(chanceFor(seed, 'cases', earlier), steering);
      return { scenario: this.#draw(chanceFor(seed, 'cases', nth), steering, length), pairs: steering.size };
    };
    const whole = drawnWith(this.#length);
    const shorter = SHORTER.map((share) => drawnWith(Math.ceil(share * this.#length)));
    return (shorter.find(({ pairs }) => pairs >= whole.pairs) ?? whole).scenario;
  }

  /** It depends on all earlier ones, so those are drawn first. */
  #steeredAt(seed: number, nth: number): SteeredScenario {
    if (this.#steered?.seed !== seed) this.#steered = { seed, steering: new Steering(), drawn: [] };
    const { steering, drawn } = this.#steered;
    for (;;) {
      const known = drawn[nth];
      if (known !== undefined) return known;
      const { size } = steering;
      const scenario = this.#draw(chanceFor(seed, 'cases', drawn.length), steering);
      drawn.push({ scenario, hasNewPair: steering.size > size });
    }
  }

  #draw(random: fc.Random, steering?: Steering, length = this.#length): SystemScenario {
    const all = this.#repertoires;
    const repertoire = all[random.nextInt(0, all.length - 1)] ?? all[0];
    const { nodes } = repertoire;
    return {
      system: this.kind.name,
      ...(nodes !== undefined && { nodes }),
      steps: drawSchedule(repertoire, length, random, steering),
      ...(this.#isSimulated && { seed: random.nextInt(0, LARGEST_SEED) }),
    };
  }

  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return typeof value === 'object' && value !== null && 'steps' in value && !('name' in value);
  }

  override shrink(scenario: SystemScenario): IteratorObject<fc.Value<SystemScenario>> {
    return this.#withSeeds(scenario);
  }

  /** A step less changes the timing of all that follows it, so a flaw that needs no such step may now need another seed. */
  *#withSeeds(scenario: SystemScenario): Generator<fc.Value<SystemScenario>> {
    const { seed, steps } = scenario;
    yield* this.#smaller(scenario);
    if (seed === undefined || steps.length <= FEW_STEPS) return;
    for (let further = 1; further <= FURTHER_SEEDS; further += 1)
      yield* this.#smaller({ ...scenario, seed: (seed + further) % LARGEST_SEED });
  }

  *#smaller(scenario: SystemScenario): Generator<fc.Value<SystemScenario>> {
    const { steps } = scenario;
    // A scenario is cut at its failure, so the cause mostly lies in its last steps. Those may need the load.
    const load = (before: readonly Step[]) => before.filter((step) => step.do === 'startWriters');
    for (let kept = LAST_STEPS; 2 * kept < steps.length; kept *= 2)
      yield withoutContext({ ...scenario, steps: [...load(steps.slice(0, -kept)), ...steps.slice(-kept)] });
    for (let size = Math.ceil(steps.length / 2); size >= 1; size = Math.floor(size / 2))
      for (let from = steps.length - size; from >= 0; from -= size)
        yield withoutContext({ ...scenario, steps: steps.toSpliced(from, size) });
    for (const [nth, step] of steps.entries())
      for (const simpler of this.kind.simpler?.(step) ?? [])
        yield withoutContext({ ...scenario, steps: steps.with(nth, simpler) });
  }
}
