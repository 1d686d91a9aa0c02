/**
 * Decides which faults a run injects, from the option `--nemesis` and from the driver's methods and promises. It gives
 * the reason for each fault that is left out, for the report.
 */

import { didYouMean } from '../../../model/util/closest.ts';
import { adviceFor } from './advice.ts';
import type { SystemDriver } from './driver.ts';

/** What decides whether a run injects a fault. */
export interface NamedFault {
  /** Its name in histories, in `--nemesis` and in `notPromised`. */
  readonly name: string;
  /** Its name in a list of what was not tried. Without one, the fault is always on. */
  readonly title?: string;
  /** It is injected only if `--nemesis` has its name. */
  readonly isOnlyByName?: boolean;
  /** The driver's methods that it calls. The first injects it, and returns the proof. */
  readonly needs: readonly string[];
  /** Whether it means anything for this sort of system. Where it does not, no report misses it. */
  appliesTo?(driver: SystemDriver): boolean;
  /** Whether it could be injected, but could not touch this system. No scenario has it then, and no report misses it. */
  isIdleOn?(driver: SystemDriver): boolean;
  /** What a user is told who names it where it does not apply. */
  readonly misplaced?: string;
  /** Why this design cannot be given the fault, although its driver has the methods. */
  obstacle?(driver: SystemDriver): string | undefined;
}

/** A fault that a run leaves out. */
export interface UnusedFault {
  readonly fault: NamedFault;
  readonly reason: string;
  /** The user has asked for it by name. */
  readonly isNamed: boolean;
}

/** The words of `--nemesis`. */
export function namesIn(nemesis: string | readonly string[] = []): readonly string[] {
  return [nemesis].flat().flatMap((each) => each.split(',').map((name) => name.trim()));
}

/** What is wrong with the first name that is none of these faults. */
export function strayName(names: readonly string[], faults: readonly NamedFault[]): string | undefined {
  const known = [...faults.map(({ name }) => name), 'all', 'none'];
  const stray = names.find((name) => !known.includes(name));
  return stray === undefined
    ? undefined
    : `no fault ${stray}${didYouMean(stray, known)}; there are: ${known.join(', ')}`;
}

/** The methods that a driver lacks for a fault. One that it calls unavailable lacks its own, which another may share. */
export function lackingFor({ name, needs }: NamedFault, driver: SystemDriver): readonly string[] {
  const isOff = driver.unavailable?.[name] !== undefined;
  return needs.filter((method, nth) => Reflect.get(driver, method) === undefined || (isOff && nth === 0));
}

/** Those of the faults that a driver offers. */
export function offeredBy<Fault extends NamedFault>(driver: SystemDriver, faults: readonly Fault[]): readonly Fault[] {
  return faults
    .filter((fault) => fault.appliesTo?.(driver) !== false && lackingFor(fault, driver).length === 0)
    .filter((fault) => fault.obstacle?.(driver) === undefined && fault.isIdleOn?.(driver) !== true);
}

function reasonAgainst(fault: NamedFault, driver: SystemDriver, names: readonly string[]): string | undefined {
  const { name, needs } = fault;
  const { misplaced = 'it is for another sort of store' } = fault;
  if (fault.appliesTo?.(driver) === false) return names.includes(name) ? misplaced : undefined;
  const declared = driver.notPromised?.[name];
  // A user who names a fault wants to see what it does, whatever the design promises.
  if (declared !== undefined && !names.includes(name)) return `not promised: ${declared}`;
  const isAmongAll = !fault.isOnlyByName && (names.length === 0 || names.includes('all'));
  if (!isAmongAll && !names.includes(name)) return `add ${name} to --nemesis`;
  const lacking = lackingFor(fault, driver);
  if (lacking.length === 0) return fault.obstacle?.(driver);
  const hasFailed = lacking.some((method) => driver.unavailable?.[method] !== undefined);
  const isUnasked = names.length === 0 && lacking[0] === needs[0] && !hasFailed;
  return driver.unavailable?.[name] ?? (isUnasked ? `see --nemesis ${name}` : adviceFor(lacking, driver));
}

/** Those of the optional faults that the driver lacks or does not promise, or that the user has left out. */
export function unusedFaults(
  faults: readonly NamedFault[],
  driver: SystemDriver,
  names: readonly string[],
): readonly UnusedFault[] {
  return faults.flatMap((fault) => {
    const reason = fault.title === undefined ? undefined : reasonAgainst(fault, driver, names);
    return reason === undefined ? [] : { fault, reason, isNamed: names.includes(fault.name) };
  });
}
