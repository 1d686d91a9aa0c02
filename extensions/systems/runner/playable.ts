/**
 * Checks that a driver can play a scenario, which may come from a fixture file: the kind of system, the size of the
 * cluster and the methods that the steps need must all fit. Otherwise it throws an error that says what is lacking.
 */

import { TargetError } from '../../../adapters/adapter.ts';
import { DriverError } from '../history/run.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import { plays, propertiesOf, type SystemScenario } from '../scenarios/kind.ts';
import type { Instance } from './instance.ts';

const listIn = (driver: SystemDriver, member: string): readonly unknown[] => [Reflect.get(driver, member) ?? []].flat();

const lack = (names: Iterable<string>) =>
  new TargetError('unable', `the scenario needs what the driver lacks: ${[...names].join(', ')}`);

/** The error for a scenario of a store that the target does not have. */
export function lacksStore(part: string | undefined): TargetError {
  return new TargetError('unable', `the scenario is for the store ${part}, which this target lacks`);
}

/**
 * The argument of `open` for a scenario; undefined if the usual system has its size.
 * @throws TargetError if the driver does not offer that size.
 */
export function sizeToOpen({ nodes }: SystemScenario, driver: SystemDriver): number | undefined {
  if (nodes === undefined || nodes === listIn(driver, 'nodes').length) return undefined;
  if (listIn(driver, 'clusterSizes').includes(nodes)) return nodes;
  throw lack([`${nodes} among its clusterSizes`]);
}

/**
 * @throws TargetError if the driver cannot take a step.
 * @throws DriverError if `open` has ignored the size.
 */
export function expectPlayable({ system, steps, only = [], nodes }: SystemScenario, { kind, driver }: Instance): void {
  if (!plays(kind, system))
    throw new TargetError('unable', `the scenario is for a ${system} driver, and this is a ${kind.name} one`);
  const { length } = listIn(driver, 'nodes');
  if (nodes !== undefined && nodes !== length)
    throw new DriverError('open', `was asked for ${nodes} nodes, and gave ${length}`);
  const lacking = new Set([
    ...steps.flatMap((step) => (kind.lacking?.(step, driver) ?? []).map((name) => `${name} (for the step ${step.do})`)),
    ...only.filter((id) => !propertiesOf(kind).some((each) => each.id === id)),
  ]);
  if (lacking.size > 0) throw lack(lacking);
}
