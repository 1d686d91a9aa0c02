/**
 * Decides which faults a run injects, from the option `--nemesis` and from the driver's methods and promises. It gives
 * the reason for each fault that is left out, for the report.
 */

import { didYouMean } from '../../../model/util/closest.ts';
import { adviceFor } from '../advice.ts';
import type { Store, SystemDriver } from '../driver.ts';
import type { Fault } from './fault.ts';

/** A fault that a run leaves out. */
export interface UnusedFault {
  readonly fault: Fault;
  readonly reason: string;
  /** The user has asked for it by name. */
  readonly isNamed: boolean;
}

/** The words of `--nemesis`. */
export function namesIn(nemesis: string | readonly string[] = []): readonly string[] {
  return [nemesis].flat().flatMap((each) => each.split(',').map((name) => name.trim()));
}

/** What is wrong with the first name that is none of these faults. */
export function strayName(names: readonly string[], faults: readonly Fault[]): string | undefined {
  const known = [...faults.map(({ name }) => name), 'all', 'none'];
  const stray = names.find((name) => !known.includes(name));
  return stray === undefined
    ? undefined
    : `no fault ${stray}${didYouMean(stray, known)}; there are: ${known.join(', ')}`;
}

/** The methods that a driver lacks for a fault. One that it calls unavailable lacks its own, which another may share. */
export function lackingFor({ name, needs }: Fault, driver: SystemDriver): readonly string[] {
  const isOff = driver.unavailable?.[name] !== undefined;
  return needs.filter((method, nth) => Reflect.get(driver, method) === undefined || (isOff && nth === 0));
}

/** Only the kinds of stores have faults, and their drivers were validated. */
function isStore(driver: SystemDriver): driver is Store {
  return 'nodes' in driver;
}

function obstacleTo(fault: Fault, driver: SystemDriver): string | undefined {
  return isStore(driver) ? fault.obstacle?.(driver) : undefined;
}

/** Those of the faults that a driver offers. */
export function offeredBy(driver: SystemDriver, faults: readonly Fault[]): readonly Fault[] {
  return faults.filter((fault) => lackingFor(fault, driver).length === 0 && obstacleTo(fault, driver) === undefined);
}

function reasonAgainst(fault: Fault, driver: SystemDriver, names: readonly string[]): string | undefined {
  const { name, needs } = fault;
  const declared = driver.notPromised?.[name] ?? driver.notPromised?.[fault.promisedWith ?? name];
  // A user who names a fault wants to see what it does, whatever the design promises.
  if (declared !== undefined && !names.includes(name)) return `not promised: ${declared}`;
  if (names.length > 0 && !names.includes('all') && !names.includes(name)) return `add ${name} to --nemesis`;
  const lacking = lackingFor(fault, driver);
  if (lacking.length === 0) return obstacleTo(fault, driver);
  const hasFailed = lacking.some((method) => driver.unavailable?.[method] !== undefined);
  const isUnasked = names.length === 0 && lacking[0] === needs[0] && !hasFailed;
  return driver.unavailable?.[name] ?? (isUnasked ? `see --nemesis ${name}` : adviceFor(lacking, driver));
}

/** Those of the optional faults that the driver lacks or does not promise, or that the user has left out. */
export function unusedFaults(
  faults: readonly Fault[],
  driver: SystemDriver,
  names: readonly string[],
): readonly UnusedFault[] {
  return faults.flatMap((fault) => {
    const reason = fault.title === undefined ? undefined : reasonAgainst(fault, driver, names);
    return reason === undefined ? [] : { fault, reason, isNamed: names.includes(fault.name) };
  });
}
