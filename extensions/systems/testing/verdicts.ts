import { checkSystem, type SystemOptions, type SystemResult } from '../runner/checkSystem.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import { inFakeTime } from './fakeTime.ts';

/** Checks a system in fake time, by its fixed scenarios unless the options ask for more. */
export function check(open: OpenSystem, options: SystemOptions = {}): Promise<SystemResult> {
  return inFakeTime(() => checkSystem(open, { runs: 0, ...options }));
}

/** The ids of the properties with this verdict. */
export function withVerdict(wanted: string, { properties }: SystemResult): readonly string[] {
  return properties.filter(({ verdict }) => verdict === wanted).map(({ id }) => id);
}

/** All that keeps a result from being spotless, unconfirmed findings included. */
export function complaints({ properties, findings }: SystemResult): readonly string[] {
  const found = findings.map(({ failure, scenario }) => `${failure.message} in ${JSON.stringify(scenario.steps)}`);
  return [...found, ...properties.flatMap(({ id, reason }) => (reason === undefined ? [] : `${id}: ${reason}`))];
}
