import * as fc from 'fast-check';
import { withoutContext } from '../../engine/search/index.ts';
import { type Shrinks, shrinksOf } from '../../properties/fastCheck.ts';
import type { SystemDriver } from './driver.ts';
import type { AnyKind, Step, SystemScenario } from './kind.ts';

/**
 * Random scenarios for one driver. A run takes seconds, so they are long from the first on, and shrinking drops steps
 * before it simplifies any. Fixed scenarios are short already, and fail more reliably than their parts.
 */
export class SystemScenarios extends fc.Arbitrary<SystemScenario> {
  readonly #steps: fc.Arbitrary<Step[]>;

  constructor(
    private readonly kind: AnyKind,
    driver: SystemDriver,
    maxSteps = kind.maxSteps ?? 10,
  ) {
    super();
    this.#steps = fc.array(kind.steps(driver), {
      minLength: Math.ceil(maxSteps / 2),
      maxLength: maxSteps,
      size: 'max',
    });
  }

  override generate(random: fc.Random): fc.Value<SystemScenario> {
    const steps = this.#steps.generate(random, undefined).value;
    return this.#scenario([...(this.kind.prelude ?? []), ...(this.kind.effective?.(steps) ?? steps)]);
  }

  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return typeof value === 'object' && value !== null && 'steps' in value && !('name' in value);
  }

  override shrink({ steps }: SystemScenario): Shrinks<SystemScenario> {
    return shrinksOf(this.#smaller(steps));
  }

  *#smaller(steps: readonly Step[]): Generator<fc.Value<SystemScenario>> {
    for (let size = Math.ceil(steps.length / 2); size >= 1; size = Math.floor(size / 2))
      for (let from = steps.length - size; from >= 0; from -= size) yield this.#scenario(steps.toSpliced(from, size));
    for (const [nth, step] of steps.entries())
      for (const simpler of this.kind.simpler?.(step) ?? []) yield this.#scenario(steps.with(nth, simpler));
  }

  #scenario(steps: readonly Step[]): fc.Value<SystemScenario> {
    return withoutContext({ system: this.kind.name, steps });
  }
}
