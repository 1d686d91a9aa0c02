import { type PropertyResult, type RunResult, scopesOf, subjectResults } from '../../engine/index.ts';
import { grouped } from '../../model/util/lists.ts';
import { subjectDefinitions } from '../../properties/subjects.ts';
import type { ListedPromise, PromiseGroup } from '../document/blocks.ts';
import { capitalized, counted } from '../text.ts';
import { contradictedIn } from './losses.ts';
import { subjectTitle } from './subjectTitle.ts';

// What reports list under "Promises kept" and "Not checked". A promise is a property, named by its title.

type Judged = Pick<RunResult, 'properties' | 'goals' | 'scopes' | 'counterexamples'>;

const mainIds: readonly string[] = Object.values(subjectDefinitions).flatMap(({ main }) => main);

/** Whether a subject cannot pass without this promise. */
export function isMainPromise({ id }: { readonly id: string }): boolean {
  return mainIds.includes(id);
}

/** The properties that were put to the test and held, and that no tolerated loss contradicts. The main promises come first. */
export function keptIn(result: Judged): readonly PropertyResult[] {
  const contradicted = contradictedIn(result);
  const passed = result.properties.filter(({ verdict, unconfirmed }) => verdict === 'pass' && unconfirmed !== true);
  const kept = passed.filter((property) => !contradicted.includes(property));
  return [...kept.filter(isMainPromise), ...kept.filter((property) => !isMainPromise(property))];
}

/** The promises that held, by subject. A promise of several subjects is listed under the first. */
export function keptGroups(result: Judged): readonly PromiseGroup[] {
  const scopes = scopesOf(result);
  const subjects = scopes.map(({ subject }) => subject);
  const bySubject = grouped(keptIn(result), ({ id }) => scopes.find(({ own }) => own.includes(id))?.subject ?? 'other');
  return [...subjects, 'other' as const].flatMap((subject) => {
    const members = bySubject.get(subject);
    if (members === undefined) return [];
    const heading = subject === 'other' ? 'Other promises' : capitalized(subjectTitle(subject, result));
    return [{ heading, promises: members.map(listedAsKept) }];
  });
}

/** The title of a promise that held. A title may also describe a habit of StarRocks, which a system with a note does not have. */
export function keptTitle({ title, notes = [] }: PropertyResult): string {
  const kinds = [...new Set(notes.map(({ kind }) => `"${kind}"`))];
  return kinds.length === 0 ? title : `${title}, apart from the note ${kinds.join(' and ')}`;
}

function listedAsKept(property: PropertyResult): ListedPromise {
  return { id: property.id, title: keptTitle(property), detail: `checked ${counted(property.exercised, 'time')}` };
}

/** The properties of the run that have neither passed nor failed. */
export function uncheckedIn({ properties }: Pick<RunResult, 'properties'>): readonly PropertyResult[] {
  return properties.filter(({ verdict }) => verdict === 'unknown' || verdict === 'vacuous');
}

/** The promises that were not checked, by the reason. */
export function uncheckedGroups(result: Pick<RunResult, 'properties' | 'bailed'>): readonly Required<PromiseGroup>[] {
  const unchecked = uncheckedIn(result);
  const reasonOf = ({ unable, unshown, verdict, reason, reasonId }: PropertyResult): string => {
    if (reasonId === 'not-applicable') return `: ${reason}`;
    if ((unable ?? unshown) !== undefined) return ', because the target lacks a command or a view that is needed';
    if (result.bailed) return ', because the run ended at its first violation (see --bail)';
    return `, because ${verdict === 'vacuous' ? 'no scenario reached the situation in question' : 'no result could be had'}`;
  };
  return [...grouped(unchecked, reasonOf)].map(([reason, members]) => ({
    heading: `${counted(members.length, 'promise')}${reason}`,
    promises: members.map(({ id, title, reason: detail }) => ({ id, title, detail })),
  }));
}

/** One line with the subjects that were no part of the run; none if all were. */
export function otherSubjectLines(result: Judged): readonly string[] {
  const others = subjectResults(result).filter(({ properties }) => properties === 0);
  const titles = others.map(({ subject }) => subjectDefinitions[subject].title);
  return titles.length === 0 ? [] : [`not part of this run: ${titles.join('; ')}`];
}
