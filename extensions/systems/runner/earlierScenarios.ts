/** A failure may need what earlier scenarios have done to its system. */
import type * as fc from 'fast-check';
import { withoutContext } from '../../../engine/search/index.ts';
import { SystemScenarios } from '../scenarios/arbitrary.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import type { SystemFailure } from './outcome.ts';

/** The scenario with all that its system had played before, or undefined if it lacks none of that. */
export function withEarlier(scenario: SystemScenario, { played = [] }: SystemFailure): SystemScenario | undefined {
  return scenario.earlier === undefined && played.length > 1
    ? { ...scenario, earlier: played.slice(0, -1) }
    : undefined;
}

/** How many steps it has, with those of its earlier scenarios. */
export function sizeOf({ steps, earlier = [] }: SystemScenario): number {
  return earlier.reduce((sum, each) => sum + each.steps.length, steps.length);
}

/** Shrinking drops earlier scenarios first. It keeps one, since the scenario alone has been tried. */
export class ScenariosWithEarlier extends SystemScenarios {
  override canShrinkWithoutContext(value: unknown): value is SystemScenario {
    return Object.hasOwn(Object(value), 'earlier') || super.canShrinkWithoutContext(value);
  }

  override shrink(scenario: SystemScenario): IteratorObject<fc.Value<SystemScenario>> {
    return this.#smaller(scenario);
  }

  *#smaller(scenario: SystemScenario): Generator<fc.Value<SystemScenario>> {
    const { earlier = [], system } = scenario;
    for (let size = Math.floor(earlier.length / 2); size >= 1; size = Math.floor(size / 2))
      for (let from = 0; from < earlier.length; from += size)
        yield withoutContext({ ...scenario, earlier: earlier.toSpliced(from, size) });
    if (scenario.name === undefined)
      for (const { value } of super.shrink(scenario)) yield withoutContext({ ...scenario, ...value });
    for (const [nth, { name, steps }] of earlier.entries())
      for (const { value } of name === undefined ? super.shrink({ system, steps }) : [])
        yield withoutContext({ ...scenario, earlier: earlier.with(nth, { steps: value.steps }) });
  }
}
