import { allCapabilities, type LawName, lawNames } from '../adapters/adapter.ts';
import type { Counterexample } from '../engine/index.ts';
import { FIXED_SOURCE } from '../engine/index.ts';
import type { Fixture, LawCase } from '../fixtures/documents.ts';
import { kindFound, wasFoundByFrontendRun, wasFoundOn, wasFoundWith } from '../fixtures/origin.ts';
import { jsonText } from '../fixtures/write.ts';
import { type Designed, withDesign } from '../model/design.ts';
import type { Scenario } from '../model/scenario.ts';
import { checkOf } from '../properties/incidents.ts';
import { defaultTimingsFile, worstFile } from './findings.ts';
import { type NamedTarget, targetFile } from './namedTarget.ts';
import { replayFileOf, slug } from './report.ts';
import { steppedBugReport } from './stepped/bugReport.ts';
import { traceMarkdown } from './story/markdown.ts';
import type { Story } from './story/story.ts';
import { plain } from './text.ts';
import { transcriptOf } from './transcript.ts';

/** Longest message that a fixture keeps, in UTF-16 units. */
const STORY_LENGTH = 2_000;

/** What the target has answered to each command, for `promote`. */
export const outcomesFile = 'outcomes.json';

const mutantPrefix = 'memory:';

/** What was judged, as far as a counterexample needs to know it. */
export interface Judged extends Designed {
  readonly target: string;
  /** The profile's name. */
  readonly profile: string;
  readonly properties: readonly { readonly id: string; readonly title: string }[];
}

/**
 * The files of a counterexample: what replays it, its trace, the SQL that reproduces it, and the name of its target. None is a test:
 * a test runner would collect it, and repeat on the target what has broken it.
 *
 * @param story what broke.
 * @param judged the campaign that found it.
 * @param named the target, when it can be named.
 */
export function counterexampleFiles(
  story: Story,
  judged: Judged,
  named: NamedTarget | undefined,
): ReadonlyMap<string, string> {
  const { counterexample } = story;
  const { evidence, worst, withDefaultTimings } = counterexample;
  const further = [
    [worstFile, worst?.scenario, judged],
    [defaultTimingsFile, withDefaultTimings?.scenario, { ...judged, target: `${judged.target}&timings=default` }],
  ] as const;
  const replayed = replayFileOf(counterexample);
  const bugReport = steppedBugReport(story);
  return new Map([
    [replayed, jsonText(caseOf(counterexample, judged))],
    ['trace.md', traceMarkdown(story)],
    ...(bugReport === undefined ? [] : [['bug-report.md', bugReport] as const]),
    ...further.flatMap(([name, scenario, on]) =>
      scenario === undefined ? [] : [[name, jsonText(fixtureOf(counterexample, scenario, on))] as const],
    ),
    ...(evidence.form === 'law'
      ? []
      : [
          ['transcript.sql', transcriptOf(evidence.scenario)] as const,
          [outcomesFile, jsonText(evidence.trace.map(({ outcome }) => outcome))] as const,
        ]),
    ...(named === undefined || named.isRecorded ? [] : [[targetFile, jsonText(named)] as const]),
  ]);
}

/**
 * A counterexample as a document that can be replayed, and that passes once the bug is gone.
 *
 * @param counterexample what broke.
 * @param judged the campaign that found it.
 */
export function caseOf(counterexample: Counterexample, judged: Judged): Fixture | LawCase {
  const { evidence } = counterexample;
  return evidence.form === 'law'
    ? lawCaseOf(counterexample, evidence.calls, judged)
    : fixtureOf(counterexample, evidence.scenario, judged);
}

function fixtureOf(counterexample: Counterexample, scenario: Scenario, judged: Judged): Fixture {
  const { property, kind, clauses, message, foundRun, foundSource } = counterexample;
  return {
    kind: 'tabletproof-fixture',
    version: 1,
    id: `${slug(property)}-${slug(kind)}`,
    title: titleOf(counterexample, judged),
    clauses,
    properties: [property],
    story: plain(
      `${kind}, found in ${foundSource === FIXED_SOURCE ? 'a fixed scenario' : `run ${foundRun}`} on ${judged.target}: ${message}`,
      STORY_LENGTH,
    ),
    found: { kind, target: plain(judged.target, STORY_LENGTH) },
    ...mutantOf(judged),
    ...conventionsOf(counterexample),
    scenario: withDesign(scenario, judged.design),
    expect: 'pass',
  };
}

/** The kind of failure that a fixture of a report has shown on that target; undefined when it is of another target. */
export function kindFoundOn(fixture: Fixture, target: string): string | undefined {
  return wasFoundOn(fixture, plain(target, STORY_LENGTH)) ? kindFound(fixture) : undefined;
}

function lawCaseOf(
  counterexample: Counterexample,
  calls: readonly { readonly law: string; readonly args: readonly unknown[]; readonly answer: unknown }[],
  judged: Judged,
): LawCase {
  return {
    kind: 'tabletproof-law',
    version: 1,
    property: counterexample.property,
    title: titleOf(counterexample, judged),
    clauses: counterexample.clauses,
    ...mutantOf(judged),
    ...conventionsOf(counterexample),
    profile: judged.profile,
    divergence: counterexample.kind,
    message: counterexample.message,
    calls: calls.map((call) => ({ ...call, law: lawNamed(call.law) })),
  };
}

/** The questions are the kit's own, so that an unknown one is a mistake of ours. */
function lawNamed(name: string): LawName {
  const law = lawNames.find((known) => known === name);
  if (law === undefined) throw new Error(`a property asks for ${name}, which is no law`);
  return law;
}

/** What was held against a target must fail again when it is replayed. */
function conventionsOf({ basis }: Counterexample): { readonly conventions?: true } {
  return basis?.is === 'convention' ? { conventions: true } : {};
}

function mutantOf({ target }: Judged): { readonly mutant?: string } {
  return target.startsWith(mutantPrefix) ? { mutant: target.slice(mutantPrefix.length) } : {};
}

function titleOf({ property }: Counterexample, { properties }: Judged): string {
  return properties.find(({ id }) => id === property)?.title ?? property;
}

/** Whether a fixture of a report was found on a frontend that was not stepped. */
export function wasFoundInRealTime(fixture: Fixture): boolean {
  if (needsSteppedFrontend(fixture)) return false;
  // With shared data a wait in real time ends early, which fixtures rely on wherever they were found.
  const mayBeReal = fixture.scenario.topology.sharedData !== undefined || wasFoundByFrontendRun(fixture);
  return mayBeReal && !wasFoundWith(fixture, 'clock=virtual');
}

/** Whether a fixture was found on a frontend with StarRocks' default timings, for which its waits are made. */
export function needsDefaultTimings(fixture: Fixture): boolean {
  return wasFoundWith(fixture, 'timings=default');
}

/** Whether a fixture is about a check inside a frontend, or has a command that the reference does not take. */
export function needsSteppedFrontend({ properties, scenario }: Fixture): boolean {
  return (
    properties.some((property) => checkOf({ property }) !== undefined) ||
    scenario.commands.some((command) => !allCapabilities.includes(command.do))
  );
}
