import type { Property, Suite } from './property.ts';

/** The suites that the others build on. Whatever they say of a single step, they say of every scenario. */
const foundations: readonly Suite[] = ['replication', 'snapshot'];

/** What else never may happen to data or tasks, although it takes a whole run to see, or belongs to another suite. */
const alsoSafety: ReadonlySet<string> = new Set([
  ...['CK-3', 'SC-2', 'SC-6', 'SC-11', 'CL-3', 'CL-4', 'CL-8', 'CL-11', 'CL-12', 'CL-13', 'SC-29', 'DU-3'],
  ...['CK-13', 'DC-4', 'SC-22', 'LB-8', 'LB-14'],
]);

/**
 * Whether the property says that something bad never happens. Such a one is judged whichever suites were chosen. What must happen in
 * the end is not among them: a system may not have begun with that suite yet.
 */
export function isSafety({ id, suite, form }: Property): boolean {
  return alsoSafety.has(id) || (foundations.includes(suite) && form !== 'law' && form !== 'eventually');
}
