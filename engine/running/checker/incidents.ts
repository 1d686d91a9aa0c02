import type { Check, Incident } from '../../../adapters/adapter.ts';
import { propertyOfCheck } from '../../../properties/incidents.ts';
import type { Property } from '../../../properties/questions/index.ts';
import type { Failure } from '../../search/finding.ts';

/** Reports and lists of known deviations hold no longer kinds. */
const KIND_LENGTH = 200;

/** A failure at one step of a scenario. */
export interface StepFailure extends Failure, Pick<Incident, 'stacks' | 'facts'> {
  /** Index of the command after which it was seen. */
  readonly index: number;
}

/** An incident of a run. */
export interface StepIncident extends Incident {
  /** Of the command after which it was reported. */
  readonly index: number;
}

/** Where the property of each check stands among these. */
export function placesOfChecks(properties: readonly Property[]): ReadonlyMap<Check, number> {
  const places = new Map<Check, number>();
  properties.forEach((property, nth) => {
    if (property.check !== undefined) places.set(property.check, nth);
  });
  return places;
}

/** An incident as a failure of its property. */
export function failureOf({ check, kind, message, index, stacks, facts }: StepIncident): StepFailure {
  const named = { property: propertyOfCheck[check].id, kind: kind.slice(0, KIND_LENGTH) };
  return { ...named, message, index, ...(stacks && { stacks }), ...(facts && { facts }) };
}

/** Whether it leaves a lock taken until the process ends. */
export function blocksForGood({ check, isHarmless }: Incident): boolean {
  return isHarmless !== true && (check === 'deadlock' || check === 'leak');
}
