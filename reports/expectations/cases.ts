import type { Capability, SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { wireShown } from '../../adapters/stdio/wireObservation.ts';
import { variantsUnder, variedAdapter } from '../../adapters/variants/catalog.ts';
import type { Fixture, LawCase } from '../../fixtures/documents.ts';
import { withDesign } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import type { Outcome, Scenario } from '../../model/scenario.ts';
import { properties, propertiesWithSafety } from '../../properties/catalog.ts';
import { isRelease } from '../../properties/questions/index.ts';
import { scopeOf } from '../../properties/subjects.ts';
import { lawClaims } from './claims/laws.ts';
import { isDrawn } from './exercises/drawn.ts';
import { type Expectation, fits, isMet, type Match, matches } from './expectation.ts';
import { type Expected, expectationsOf } from './expectations.ts';
import { type Invariant, invariantsOf } from './invariants.ts';
import { linking } from './links.ts';
import { answerSight, sighting } from './sights.ts';

/**
 * A need that the runner must meet, not the system: to check `never`, and every kind of match. The first runners do neither, and let
 * a match pass that they do not know. By this need they skip a case that they would pass wrongly.
 */
export const fullRunner = 'runner2';

/** What version 2 adds to a fixture and to a law. */
interface WithExpected<Step> {
  readonly version: 2;
  /** What a system and its runner must be able to do for it. */
  readonly needs: readonly (Capability | typeof fullRunner)[];
  /** The fault that it stands for is not known to miss an expectation: only `tabletproof replay` is sure to notice it. */
  readonly needsJudge?: true;
  /** One for each command or question. */
  readonly expected: readonly Step[];
}

/** A fixture that any language can check. */
export type ScenarioCase = Omit<Fixture, 'version'> &
  WithExpected<{ readonly after: string; readonly shows: readonly Expectation[] }> & {
    readonly never?: readonly Invariant[];
  };

/** The same of a law. */
export type QuestionCase = Omit<LawCase, 'version'> & WithExpected<{ readonly answer?: Match }>;

export type Case = ScenarioCase | QuestionCase;

/**
 * A fixture or a law with what every sound system must answer and show.
 *
 * @param outcomes what the faulty system has answered to the commands, where it is no planted fault that could be asked again.
 */
export function withExpected(document: Fixture | LawCase, named: Profile, outcomes: readonly Outcome[] = []): Case {
  const profile = withDesign(named, document.kind === 'tabletproof-law' ? undefined : document.scenario.design);
  const mutant = mutantNamed(document.mutant ?? '');
  const faulty = mutant && memoryAdapter(profile, mutant);
  return document.kind === 'tabletproof-law'
    ? questionCase(document, profile)
    : scenarioCase(document, profile, faulty, outcomes);
}

/** What a system must be able to do for a fixture or a law. Expectations rely on nothing happening but the commands. */
export function needsOf(document: Fixture | LawCase): readonly Capability[] {
  if (document.kind === 'tabletproof-law') return ['laws'];
  const { commands, topology } = document.scenario;
  const kinds = commands.map((command) => command.do);
  const kind = topology.sharedData === undefined ? 'createTable' : 'enableSnapshots';
  const hasFiles = commands.some((command) => command.do === 'createObject' && command.object.kind === 'function');
  return [
    ...new Set<Capability>([kind, ...kinds, ...(hasFiles ? ['localFiles' as const] : []), 'virtualTime', 'exclusive']),
  ].sort();
}

function scenarioCase(
  fixture: Fixture,
  profile: Profile,
  faulty: SyncAdapter | undefined,
  outcomes: readonly Outcome[],
): ScenarioCase {
  const { scenario, expect, ...head } = fixture;
  const expected =
    isDrawn(fixture) || isConvention(fixture.properties, profile) ? [] : expectationsOf(scenario, profile);
  // Releases break some invariants, and their profiles allow it.
  const never = isRelease(profile) ? [] : invariantsFor(fixture, profile);
  const isUnexpected =
    faulty === undefined ? answersOtherwise(outcomes, expected) : !meets(faulty, scenario, expected, []);
  const restsOnNever = !isUnexpected && faulty !== undefined && !meets(faulty, scenario, [], never);
  const isCaught = isUnexpected || restsOnNever;
  return {
    ...{
      ...head,
      version: 2,
      needs: restsOnNever || isDrawn(fixture) ? [...needsOf(fixture), fullRunner] : needsOf(fixture),
    },
    // A fixture that no property has found stands for no fault.
    ...(isCaught || fixture.properties.length === 0 ? {} : { needsJudge: true }),
    ...{ scenario, expect },
    expected: scenario.commands.map((command, nth) => ({ after: command.do, shows: expected[nth] ?? [] })),
    never,
  };
}

/** Each seed draws scenarios that nobody has seen. Where the reference breaks an invariant there, that one overlooks an excuse. */
function invariantsFor(fixture: Fixture, profile: Profile): readonly Invariant[] {
  const scope = scopeOf(fixture.scenario);
  const judged = scope && propertiesWithSafety(scope).map(({ id }) => id);
  const all = invariantsOf(withDesign(fixture.scenario, profile.design)).filter(
    ({ property }) => judged?.includes(property) ?? true,
  );
  const holds = (some: readonly Invariant[]): boolean => meets(memoryAdapter(profile), fixture.scenario, [], some);
  return !isDrawn(fixture) || holds(all) ? all : all.filter((each) => holds([each]));
}

function answersOtherwise(outcomes: readonly Outcome[], expected: Expected): boolean {
  return outcomes.some((outcome, nth) =>
    expected[nth]?.some((each) => each.view.startsWith('outcome') && !isMet(each, answerSight(outcome))),
  );
}

function questionCase(law: LawCase, profile: Profile): QuestionCase {
  const property = properties.find(({ id }) => id === law.property);
  const isOpen = property?.form !== 'law' || (isConvention([law.property], profile) && property.essence === undefined);
  const answers = law.calls.map((call) => memoryAdapter(profile).law(call));
  const claims = isOpen ? [] : lawClaims(property, law.calls, answers, profile);
  const others = variantsUnder(profile).map((variant) => variedAdapter(profile, [variant]));
  const expected = law.calls.map((call, nth) => {
    const answer = claims[nth];
    return answer !== undefined && others.every((other) => matches(other.law(call), answer)) ? { answer } : {};
  });
  const isExact = expected.every(({ answer }) => typeof answer !== 'object');
  const needs: Case['needs'] = isExact ? needsOf(law) : [...needsOf(law), fullRunner];
  const document: QuestionCase = { ...law, version: 2, needs, expected };
  // Questions that nobody has answered stand for no fault.
  const isCaught =
    law.calls.every(({ answer }) => answer === undefined) || !answersAsExpected(document, ({ answer }) => answer);
  return isCaught ? document : { ...document, needsJudge: true };
}

/** A case about a habit of StarRocks leans on that habit. Under the documents, nothing in it can be expected. */
function isConvention(ids: readonly string[], profile: Profile): boolean {
  return !isRelease(profile) && properties.some(({ id, basis }) => ids.includes(id) && basis?.is === 'convention');
}

/** Whether a system passes a case, as a runner without the kit would tell. */
export function passes(system: SyncAdapter, document: Case): boolean {
  if (document.kind === 'tabletproof-law') return answersAsExpected(document, (call) => system.law(call));
  const expected = document.expected.map(({ shows }) => shows);
  return meets(system, document.scenario, expected, document.never ?? []);
}

function answersAsExpected(
  { calls, expected }: QuestionCase,
  answerTo: (call: LawCase['calls'][number]) => unknown,
): boolean {
  return calls.every((call, nth) => {
    const match = expected[nth]?.answer;
    return match === undefined || matches(answerTo(call), match);
  });
}

function meets(system: SyncAdapter, scenario: Scenario, expected: Expected, never: readonly Invariant[]): boolean {
  const [session, sight, link] = [system.open(scenario.topology), sighting(), linking()];
  return scenario.commands.every((command, nth) => {
    const [outcome, observation] = [session.apply(command, scenario.choices[nth] ?? []), session.observe()];
    const [seen, views] = [
      sight(outcome, observation),
      link(command, outcome, wireShown(observation, observation.ended)),
    ];
    const shows = ({ view, where, from = 0, until = nth + 1 }: Invariant) =>
      from <= nth && nth < until && views[view]?.some((row) => fits(row, where));
    return (expected[nth] ?? []).every((each) => isMet(each, seen)) && !never.some(shows);
  });
}
