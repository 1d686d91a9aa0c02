import { allQuorums, type Departures, defaultDesign, departuresOf, MOST_KEPT } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import { isObject } from '../../model/util/json.ts';
import { show } from '../documents/schemaErrors.ts';

/** Each key of a design, with a test of its value and the words for what is allowed. */
const allowed: Readonly<Record<keyof Departures, readonly [(value: unknown) => boolean, string]>> = {
  writeQuorums: [
    (value) => Array.isArray(value) && value.length > 0 && value.every((each) => allQuorums.includes(each)),
    "a list of one or more of 'ONE', 'MAJORITY' and 'ALL'",
  ],
  reads: [(value) => value === 'any' || value === 'quorum', "'any' or 'quorum'"],
  keep: [
    (value) => typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= MOST_KEPT,
    `a whole number from 1 to ${MOST_KEPT}`,
  ],
  slots: [(value) => value === 'together' || value === 'in turn', "'together' or 'in turn'"],
  groups: [(value) => value === 'tables' || value === 'one', "'tables' or 'one'"],
};

/** What is wrong with a design that a user has written, to follow the words "the design"; undefined when nothing is. */
export function flawOfDesign(declared: unknown): string | undefined {
  if (!isObject(declared)) return `is ${show(declared)}; expected an object`;
  const tests = new Map(Object.entries(allowed));
  for (const [key, value] of Object.entries(declared)) {
    const test = tests.get(key);
    if (test === undefined) return `has the unknown key ${key}; there are: ${Object.keys(defaultDesign).join(', ')}`;
    const [fits, expected] = test;
    if (value !== undefined && !fits(value)) return `has ${key} = ${JSON.stringify(value)}; expected ${expected}`;
  }
  const { groups, writeQuorums } = declared;
  return groups === 'one' && Array.isArray(writeQuorums) && new Set(writeQuorums).size > 1
    ? "has groups = 'one' and several writeQuorums; a single group has one write quorum"
    : undefined;
}

/** Whether a value from a user is a design. */
export function isDesign(declared: unknown): declared is Departures {
  return flawOfDesign(declared) === undefined;
}

/** The profile with the design that a system declares. That replaces any other, for what a system does not declare is as in StarRocks. */
export function designedAs(profile: Profile, declared: Departures): Profile {
  const { design: former, ...rest } = profile;
  const designed = departuresOf(declared);
  return former === undefined && designed.design === undefined ? profile : { ...rest, ...designed };
}
