import type { Capability } from '../adapter.ts';

/**
 * What a system can do that takes commands as they are, and no statements. The command that makes a function names no JAR, so no file
 * can be missing there, whether the system says so or not.
 */
export function capabilitiesOf(declared: readonly Capability[]): ReadonlySet<Capability> {
  return new Set<Capability>(declared.includes('createObject') ? [...declared, 'localFiles'] : declared);
}
