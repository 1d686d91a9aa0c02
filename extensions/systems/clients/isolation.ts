/** The option `isolation` of the built-in clients, whose levels differ from one protocol to the other. */

import type { Flaw } from '../../../model/util/flaw.ts';
import { optional, text } from '../../../model/util/schema.ts';
import type { ClientOptions } from './client.ts';

/** The key of a block that names the level. */
export type Isolation = Pick<ClientOptions, 'isolation'>;

/** Its schema. */
export const isolationKey = {
  isolation: optional(
    "The isolation level of the application's transactions, at which no update may be lost.",
    text(50, 1),
  ),
};

/** Servers spell a level as `REPEATABLE READ` or `REPEATABLE-READ`. */
const normal = (level: string): string =>
  level
    .trim()
    .toLowerCase()
    .replace(/[-_\s]+/g, ' ');

/** What is wrong with the level in a block. */
export function isolationFlaws({ isolation }: Isolation, levels: readonly string[]): readonly Flaw[] {
  if (isolation === undefined || levels.includes(normal(isolation))) return [];
  return [{ pointer: '/isolation', found: `isolation is ${isolation}`, expected: levels.join(' or ') }];
}

/**
 * The member `isolation` of a driver, if the options name a level.
 * @throws Error for a level that the protocol lacks.
 */
export function namedLevel(options: Isolation, levels: readonly string[]): { readonly isolation?: string } {
  const [flaw] = isolationFlaws(options, levels);
  if (flaw !== undefined) throw new Error(`${flaw.found}, but must be ${flaw.expected}`);
  return options.isolation === undefined ? {} : { isolation: normal(options.isolation) };
}
