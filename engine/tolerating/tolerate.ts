/** The one place that decides whether a failure is held against the target. */
import type { Facts } from '../../properties/questions/index.ts';
import { type Counterexample, isUnconfirmed, type ScenarioFinding, type Toleration } from '../running/findings.ts';
import { isCause } from './causes/causes.ts';
import { excuses, type KnownDeviation, nameOf, type Shown } from './deviation.ts';
import { isNote } from './notes.ts';
import type { Campaign } from './terms.ts';

/** What the decision goes by. */
export type Terms = Pick<Campaign, 'adapter' | 'profile' | 'properties' | 'conventions' | 'known'> & {
  /** Stands for a list, where no facts were noted. */
  readonly isKnown?: (property: string, kind: string) => boolean;
};

/** A kind of failure, with all that was learnt about it. */
type Failed = Shown & Pick<Counterexample, 'soundSystem' | 'unconfirmed' | 'needsShortTimings'>;

/** The first rule that tolerates a failure; undefined when it is a violation. */
export function tolerate(terms: Terms, failed: Failed): Toleration | undefined {
  if (isNote(terms, failed) || failed.needsShortTimings === true) return { rule: 'convention' };
  if (failed.soundSystem !== undefined) return { rule: 'false alarm' };
  if (failed.unconfirmed === true) return { rule: 'unconfirmed' };
  const isKnown = failed.circumstances === undefined && terms.isKnown?.(failed.property, failed.kind) === true;
  return byList(terms.known ?? [], failed) ?? (isKnown ? { rule: 'known deviation' } : undefined);
}

/** The last two rules, which need nothing but the list: it must cover every occurrence of the failure. */
export function byList(known: readonly KnownDeviation[], failed: Shown): Toleration | undefined {
  const [listed, unjudged] = [new Set<string>(), new Set<string>()];
  for (const facts of failed.circumstances ?? [undefined]) {
    const entry = known.find((each) => excuses(each, failed, facts));
    const cause = known.find((each) => hasLeftUnjudged(each, facts));
    if (entry !== undefined) listed.add(nameOf(entry));
    else if (cause !== undefined) unjudged.add(nameOf(cause));
    else return undefined;
  }
  const deviations = [...new Set([...listed, ...unjudged])].sort();
  return { rule: listed.size > 0 ? 'known deviation' : 'subject not judged', deviations };
}

/** The fact `unjudgedAfter` names the deviation that was recognised on the subject of an occurrence. Lost rows never have it. */
function hasLeftUnjudged(entry: KnownDeviation, facts: Facts | undefined): boolean {
  return entry.subject !== undefined && facts?.unjudgedAfter === nameOf(entry);
}

/** The same decision about a failure as a campaign keeps it. */
export function tolerateFound(terms: Terms, found: ScenarioFinding): Toleration | undefined {
  const { failure, soundSystem } = found;
  return tolerate(terms, {
    ...failure,
    ...(soundSystem && { soundSystem }),
    ...(isUnconfirmed(found) && { unconfirmed: true }),
  });
}

/** Whether the list covers every occurrence of a failure. */
export function isTolerated(known: readonly KnownDeviation[], failed: Shown): boolean {
  return byList(known, failed) !== undefined;
}

/** Whether a report shows the failure as one of the target: as a violation, or as a known deviation. All others are set aside. */
export function accuses(terms: Terms, failed: Failed): boolean {
  const rule = tolerate(terms, failed)?.rule;
  return rule === undefined || rule === 'known deviation';
}

/** What the property has said of each way in which a failure has shown, and that the list does not cover. */
export function unexcusedFacts(known: readonly KnownDeviation[], failed: Shown): readonly Facts[] {
  const open = (failed.circumstances ?? [{}]).filter(
    (facts) => !isTolerated(known, { ...failed, circumstances: [facts] }),
  );
  const isOwn = ([fact]: readonly [string, unknown]): boolean =>
    fact !== 'explainedBy' && fact !== 'unjudgedAfter' && !isCause(fact);
  const own = open.map((facts) => Object.fromEntries(Object.entries(facts).filter(isOwn)));
  return [...new Map(own.map((facts) => [JSON.stringify(facts), facts])).values()];
}
