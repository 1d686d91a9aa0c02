import { showKinds } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { memoized } from '../../model/util/memo.ts';
import { clausesOfSubjects, scopeOf } from '../../properties/subjects.ts';
import { answerClaims } from './claims/answers.ts';
import type { Claim, Moment } from './claims/claim.ts';
import { sharedDataClaims } from './claims/sharedData.ts';
import { tabletClaims } from './claims/tablets.ts';
import { type Expectation, isBounds, isMet, type Match, type Pattern } from './expectation.ts';
import { horizonOf } from './horizon.ts';
import { type Member, memberOf, panelOf, withoutBalancing } from './panel.ts';

/** For each command of a scenario, what is expected after it. */
export type Expected = readonly (readonly Expectation[])[];

const looks: ReadonlySet<Command['do']> = new Set([...showKinds, 'query', 'readReplica', 'readTable']);

/** Making a panel costs more than running a short scenario on it, so each is made once for a profile. */
const tabletPanel = memoized((profile: Profile) => panelOf(profile, false));
const sharedDataPanel = memoized((profile: Profile) => panelOf(profile, true));

/**
 * What every sound system shows in a scenario. Claims say what the documents promise, in the numbers of the reference; a panel of
 * sound systems then strikes out each one that any of them does not meet.
 */
export function expectationsOf(scenario: Scenario, profile: Profile): Expected {
  const { commands, topology } = scenario;
  const hasSharedData = topology.sharedData !== undefined;
  const reference = memberOf(memoryAdapter(profile));
  const sights = reference(scenario);
  const known = commands.slice(0, horizonOf(scenario, sights));
  let claims = known.map((command, nth) =>
    claimsAt(
      { command, past: commands.slice(0, nth + 1), sight: sights[nth] ?? (() => []), topology },
      hasSharedData,
    ).filter(isInScopeOf(scenario)),
  );
  const panel = hasSharedData ? sharedDataPanel(profile) : tabletPanel(profile);
  for (const member of [reference, ...withoutBalancing(scenario, profile), ...panel]) {
    const seen = member({ ...scenario, commands: known });
    claims = claims.map((ofStep, nth) =>
      ofStep
        .map((claim) => claim.filter((form) => isMet(form, seen[nth] ?? (() => []))))
        .filter(({ length }) => length > 0),
    );
  }
  return withoutRepetition(
    claims.map((ofStep) => merged(ofStep.flatMap((claim) => claim.slice(0, 1)))),
    commands,
  );
}

/** Whether a system meets all that is expected in a scenario. */
export function meetsAll(member: Member, scenario: Scenario, expected: Expected): boolean {
  return member(scenario).every((sight, nth) => (expected[nth] ?? []).every((each) => isMet(each, sight)));
}

/** The case of a subject expects nothing of what a system with only that subject lacks, such as repairs. */
function isInScopeOf(scenario: Scenario): (claim: Claim) => boolean {
  const scope = scopeOf(scenario);
  if (scope === undefined) return () => true;
  const wanted = clausesOfSubjects(scope);
  return (claim) =>
    claim.every(({ clauses }) => clauses.length === 0 || clauses.some((clause) => wanted.includes(clause)));
}

function claimsAt(moment: Moment, hasSharedData: boolean): readonly Claim[] {
  if (looks.has(moment.command.do)) return answerClaims(moment);
  return [...answerClaims(moment), ...(hasSharedData ? sharedDataClaims(moment) : tabletClaims(moment))];
}

/** What is said of the same rows is said once. */
function merged(expectations: readonly Expectation[]): readonly Expectation[] {
  const byRows = new Map<string, Expectation>();
  for (const next of expectations) {
    const key = JSON.stringify([next.view, next.where]);
    const { view, where, count = next.count, each, clauses } = byRows.get(key) ?? { ...next, each: undefined };
    const pattern = joined(each, next.each);
    byRows.set(key, {
      ...{
        view,
        ...(where && { where }),
        ...(count === undefined ? {} : { count }),
        ...(pattern && { each: pattern }),
      },
      clauses: [...new Set([...clauses, ...next.clauses])].sort(),
    });
  }
  return [...byRows.values()];
}

function joined(one: Pattern | undefined, other: Pattern | undefined): Pattern | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  return {
    ...one,
    ...Object.fromEntries(Object.entries(other).map(([column, match]) => [column, both(one[column], match)])),
  };
}

function both(one: Match | undefined, other: Match): Match {
  if (!isBounds(one) || !isBounds(other)) return other;
  const lists = (['has', 'lacks'] as const).flatMap((key) =>
    one[key] && other[key] ? [[key, [...one[key], ...other[key]]]] : [],
  );
  const bounds = { ...one, ...other, ...Object.fromEntries(lists) };
  return bounds.min !== undefined && bounds.min === bounds.max ? bounds.min : bounds;
}

/** What was expected of a view already is said again only after time has passed, and at the end. */
function withoutRepetition(expected: Expected, commands: readonly Command[]): Expected {
  let said = new Set<string>();
  return commands.map((command, nth) => {
    const all = expected[nth] ?? [];
    if (looks.has(command.do)) return all;
    const before = command.do === 'advance' || nth === commands.length - 1 ? new Set() : said;
    said = new Set(all.filter(({ view }) => !view.startsWith('outcome')).map((each) => JSON.stringify(each)));
    return all.filter((each) => !before.has(JSON.stringify(each)));
  });
}
