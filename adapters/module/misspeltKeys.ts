/** No compiler checks a module that is only run, and a system whose declaration is ignored gets a wrong verdict. */

import { defaultDesign } from '../../model/design.ts';
import { closest } from '../../model/util/closest.ts';
import { isObject } from '../../model/util/json.ts';
import { TargetError } from '../adapter.ts';
import { declarableItems } from '../stdio/declared.ts';
import type { PlainSystem } from './plainCluster.ts';

/** Three wrong letters would make `fakeTimers` of `hasTimers`. */
const TOLERANCE = 2;

type Named = Pick<PlainSystem, 'name' | 'capabilities'>;

/** The keys that may be absent, each with a test of whether a value could be meant for it. */
const optionalKeys: Readonly<
  Record<Exclude<keyof PlainSystem, keyof Named | 'open'>, (value: unknown, system: Named) => boolean>
> = {
  config: (value) => declarableItems.some(({ name, alias = name }) => hasKey(value, name) || hasKey(value, alias)),
  design: (value) => Object.keys(defaultDesign).some((key) => hasKey(value, key)),
  takesSkew: (value) => typeof value === 'boolean',
  fakeTimers: (value) => typeof value === 'boolean',
  law: (value, { capabilities }) => typeof value === 'function' && capabilities.includes('laws'),
};

function hasKey(value: unknown, key: string): boolean {
  return isObject(value) && key in value;
}

/**
 * A system may have members of its own. So a key counts as misspelt only if it resembles an absent one, and its value fits that.
 *
 * @throws TargetError if the system has such a key.
 */
export function expectNoMisspeltKey(system: Named): void {
  // Descriptors give the values without running the system's getters.
  for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(system))) {
    const fitting = Object.entries(optionalKeys).filter(([known, fits]) => !(known in system) && fits(value, system));
    const meant = closest(
      key,
      fitting.map(([known]) => known),
      TOLERANCE,
    );
    if (meant !== undefined)
      throw new TargetError('nonsense', `${system.name} has the unknown key ${key} (did you mean ${meant}?)`);
  }
}
