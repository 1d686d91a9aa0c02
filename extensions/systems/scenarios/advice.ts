/**
 * Words the explanation that reports give when a driver lacks an optional method: the known reason, or else the advice
 * to add the method.
 */

import type { SystemDriver } from './driver.ts';

type Reasons = Pick<SystemDriver, 'unavailable'>;

/** Why a driver lacks these members, if it or the kit has given a reason. Otherwise the advice to add them. */
export function adviceFor(lacking: readonly string[], { unavailable = {} }: Reasons): string {
  const reasons = new Set(lacking.flatMap((name) => unavailable[name] ?? []));
  return reasons.size > 0 ? [...reasons].join('; ') : `add ${lacking.join(' and ')} to the driver`;
}

/** Whether the kit has taken a method from the driver because it never worked. The reason is then the method's error. */
export function hasFailed(method: string, { unavailable = {} }: Reasons): boolean {
  return unavailable[method]?.startsWith(`the driver's ${method}()`) === true;
}
