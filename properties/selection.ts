import { holdsIn } from '../model/editions.ts';
import type { Profile } from '../model/profile.ts';
import { didYouMean } from '../model/util/closest.ts';
import { allProperties } from './catalog.ts';
import { clauses } from './clauses.ts';
import { isCustomId } from './custom/index.ts';
import type { Property, Suite } from './questions/index.ts';
import { basesOf, isBaseSuite, isInSuites } from './subjects.ts';

/** Some properties, by their ids and by those of their clauses. Where both are given, each adds to the other. */
export interface Selection {
  readonly properties?: readonly string[] | undefined;
  readonly clauses?: readonly string[] | undefined;
}

const ids = { property: allProperties.map(({ id }) => id), clause: clauses.map(({ id }) => id) };

/**
 * An id as the kit writes it, whatever its case.
 *
 * @throws RangeError when there is no such thing.
 */
export function knownId(what: keyof typeof ids, text: string): string {
  const id = text.trim().toUpperCase();
  if (ids[what].includes(id)) return id;
  throw new RangeError(
    `unknown ${what} '${text}'${didYouMean(id, ids[what])}; list them all with: npx tabletproof spec`,
  );
}

/**
 * Those of some properties that are selected; all of them when nothing is named.
 *
 * @param profile leaves out those of an edition that it is not of.
 * @throws RangeError when an id is unknown, or means none of these properties.
 */
export function selectedAmong(all: readonly Property[], selection: Selection, profile?: Profile): readonly Property[] {
  const among = all.filter((property) => profile === undefined || holdsIn(profile, property));
  const wanted = [
    ...(selection.properties ?? []).map((text) => propertyId(text, all)),
    ...(selection.clauses ?? []).map((id) => knownId('clause', id)),
  ];
  if (wanted.length === 0) return among;
  const isMeant = (property: Property, id: string): boolean => property.id === id || property.clauses.includes(id);
  const idle = wanted.find((id) => !among.some((property) => isMeant(property, id)));
  const { edition } = all.find((property) => idle !== undefined && isMeant(property, idle)) ?? {};
  if (edition !== undefined) throw new RangeError(`${idle} is checked only by the profile documented-${edition}`);
  if (idle !== undefined) throw new RangeError(`${idle} is not checked by the suites that were chosen`);
  return among.filter((property) => wanted.some((id) => isMeant(property, id)));
}

function propertyId(text: unknown, all: readonly Property[]): string {
  if (typeof text !== 'string') throw new RangeError('properties takes ids; give definitions as customProperties');
  const wanted = text.trim().toUpperCase();
  if (!isCustomId(wanted)) return knownId('property', text);
  const found = all.find(({ id }) => id.toUpperCase() === wanted);
  if (found === undefined) throw new RangeError(`${text} is not among the custom properties of the chosen suites`);
  return found.id;
}

/**
 * Whether a run of these suites checks a property. No subject lists a custom property among its own, so that is checked
 * wherever the scenarios of its suite run.
 */
export function isCheckedIn(property: Pick<Property, 'id' | 'suite'>, chosen: readonly Suite[]): boolean {
  if (isInSuites(property, chosen)) return true;
  return isCustomId(property.id) && chosen.flatMap(basesOf).some((base) => base === property.suite);
}

/** Why a run leaves a custom property out. */
export function whyNotChecked({ suite }: Property): string {
  return `its suite ${suite} is not among those of this run`;
}

/** The suites to which these properties belong. */
export function suitesOf(chosen: readonly Property[]): readonly Property['suite'][] {
  return [...new Set(chosen.map(({ suite }) => suite))];
}

/** The suites that a run of only these properties needs. Subjects stay, since a finding is replayed by the properties of its subject. */
export function suitesFor(chosen: readonly Property[], given: readonly Suite[]): readonly Suite[] {
  if (given.every(isBaseSuite)) return suitesOf(chosen);
  return given.filter((suite) => chosen.some((each) => isCheckedIn(each, [suite])));
}
