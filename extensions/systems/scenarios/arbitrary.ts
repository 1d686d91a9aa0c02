import * as fc from 'fast-check';
import { withoutContext } from '../../../engine/search/index.ts';
import type { SystemDriver } from './driver.ts';
import type { AnyKind, DrawnScenario, SystemScenario } from './kind.ts';

/**
 * Random scenarios for one driver. A run takes seconds, so they are long from the first on, and shrinking drops steps
 * before it simplifies any. Fixed scenarios are short already, and fail more reliably than their parts.
 */
export class SystemScenarios extends fc.Arbitrary<SystemScenario> {
  readonly #drawn: fc.Arbitrary<DrawnScenario>;

  constructor(
    private readonly kind: AnyKind,
    driver: SystemDriver,
    maxSteps = kind.maxSteps ?? 10,
  ) {
    super();
    const [step, lengths] = [kind.steps?.(driver), { minLength: Math.ceil(maxSteps / 2), maxLength: maxSteps }];
    const drawn =
      kind.swarm?.(driver, maxSteps) ?? (step && fc.record({ steps: fc.array(step, { ...lengths, size: 'max' }) }));
    if (drawn === undefined) throw new TypeError(`the kind ${kind.name} has neither steps nor swarm`);
    this.#drawn = drawn;
  }

  override generate(random: fc.Random): fc.Value<SystemScenario> {
    return withoutContext({ system: this.kind.name, ...this.#drawn.generate(random, undefined).value });
  }

  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return typeof value === 'object' && value !== null && 'steps' in value && !('name' in value);
  }

  override shrink(scenario: SystemScenario): IteratorObject<fc.Value<SystemScenario>> {
    return this.#smaller(scenario);
  }

  *#smaller(scenario: SystemScenario): Generator<fc.Value<SystemScenario>> {
    const { steps } = scenario;
    for (let size = Math.ceil(steps.length / 2); size >= 1; size = Math.floor(size / 2))
      for (let from = steps.length - size; from >= 0; from -= size)
        yield withoutContext({ ...scenario, steps: steps.toSpliced(from, size) });
    for (const [nth, step] of steps.entries())
      for (const simpler of this.kind.simpler?.(step) ?? [])
        yield withoutContext({ ...scenario, steps: steps.with(nth, simpler) });
  }
}
