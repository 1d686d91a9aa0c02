import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, test } from 'vitest';
import { isBreakdown } from '../../properties/breakdown.ts';
import { properties as builtIn, propertiesWithSafety } from '../../properties/catalog.ts';
import { customProperties } from '../../properties/custom/index.ts';
import type { Property, Suite } from '../../properties/questions/index.ts';
import { suites as allSuites } from '../../properties/questions/index.ts';
import { isCheckedIn, selectedAmong, suitesFor, suitesOf, whyNotChecked } from '../../properties/selection.ts';
import { isBaseSuite, isInSuites } from '../../properties/subjects.ts';
import { noteLines } from '../basis.ts';
import { type Findings, newCauses } from '../findings.ts';
import { fixedScenarioForecast } from '../forecast.ts';
import { inform, withoutSecrets } from '../redactor.ts';
import { additionsFor } from '../remedies.ts';
import { headingOf } from '../story/markdown.ts';
import { subjectLines, wouldCatchLines } from '../subjects.ts';
import { issueLine } from '../summary.ts';
import { plain } from '../text.ts';
import { judge, profileOf, type RunCampaign } from './judging.ts';
import { type ConformanceSettings, expectValidSettings, folderOf, shardOf } from './options.ts';
import { withProgress } from './progress.ts';
import { realTimers } from './realTimers.ts';
import { type Ending, endingOf, findingsText, whyNoVerdict } from './telling.ts';
import { Violation } from './violation.ts';

/** This turns vitest's limit off. Connecting and each command have limits of their own, and a slow machine must not fail a sound system. */
const NO_TIMEOUT = 0;

/** Declares the tests of `conformance`. */
export function declareConformance(options: ConformanceSettings, campaign: RunCampaign): void {
  expectValidSettings(options);
  const custom = customProperties(options.customProperties ?? []);
  const all = [...builtIn, ...custom].filter((each) => isCheckedIn(each, options.suites ?? allSuites));
  const selected = selectedAmong(all, options, profileOf(options));
  const suites = options.suites ?? suitesOf(selected);
  const isNarrowed = (options.properties ?? []).length + (options.clauses ?? []).length > 0;
  const run = isNarrowed || suites.every(isBaseSuite) ? suitesFor(selected, suites) : suites;
  const properties = shardOf(selected, options.shard);
  const watched = shardOf(safetyBeyond(options), options.shard);
  const declared = describe('conformance', () => {
    let judged: Findings;
    beforeAll(async () => {
      using _ = realTimers();
      const out = folderOf(options, declared.suite?.id ?? '');
      judged = await withoutSecrets(() =>
        judge({ ...options, out }, run, [...properties, ...watched], async (planned) => {
          if (planned.runs > 0) for (const line of await fixedScenarioForecast(planned)) inform(line);
          return campaign(withProgress(planned, inform));
        }),
      );
      inform(openingLines(judged).join('\n'));
    }, options.timeoutMs ?? NO_TIMEOUT);
    declareJudged(options, () => judged);
    const endingFor = endingsOf(options, () => judged);
    for (const [nth, suite] of suites.entries()) {
      const undeclared = properties.filter((each) => !isCheckedIn(each, suites.slice(0, nth)));
      declareSuite(suite, undeclared, options, endingFor);
    }
    for (const property of custom.filter((each) => !selected.includes(each))) {
      const why = all.includes(property) ? 'it was not selected' : whyNotChecked(property);
      test(testName(property), ({ skip }) => skip(`not checked: ${why}`));
    }
    if (watched.length > 0) declareSafety(watched, () => judged);
    if (options.deviations !== undefined) declareUpToDate(() => judged);
  });
}

/** What is printed before vitest lists the tests. A red run begins with its findings, and leaves their steps to the tests. */
function openingLines(judged: Findings): readonly string[] {
  const { result, out } = judged;
  const found = newCauses(judged).map(([story]) => plain(`Violation: ${headingOf(story)}: ${story.seen}`));
  if (found.length > 0) return [...found, `report: ${join(out, 'report.html')}`];
  return [
    plain(issueLine(judged)),
    ...wouldCatchLines(result),
    ...subjectLines(result),
    // The default reporter shows neither the annotations of a test that passes nor why one is skipped.
    ...noteLines(result).map((line) => `note: ${line}`),
    ...additionsFor(result.properties),
  ];
}

const testName = ({ id, level, title }: Property): string => `${id} (${level}): ${title}`;

function declareSuite(
  suite: Suite,
  properties: readonly Property[],
  { tags }: ConformanceSettings,
  endingFor: (id: string) => Ending,
): void {
  const declared = properties.filter((each) => isCheckedIn(each, [suite]));
  if (declared.length === 0) return;
  describe(suite, () => {
    for (const property of declared) {
      const { id, level } = property;
      const tagged = tags === true ? { tags: [level, suite] } : {};
      // Trying again would only ask the same campaign.
      test(testName(property), { retry: 0, ...tagged }, async ({ annotate, skip }) => {
        const ending = endingFor(id);
        if (ending.kind === 'note') await annotate(ending.why);
        if (ending.kind === 'skip' || ending.kind === 'waits') skip(ending.why);
        if (ending.kind === 'fail') throw new Violation(ending.why);
      });
    }
  });
}

/** What is watched besides the chosen suites. Whoever names properties or clauses gets those alone. */
function safetyBeyond({ suites = allSuites, properties = [], clauses = [] }: ConformanceSettings): readonly Property[] {
  if (properties.length + clauses.length > 0) return [];
  return propertiesWithSafety(suites).filter((each) => each.check === undefined && !isInSuites(each, suites));
}

function declareSafety(watched: readonly Property[], judged: () => Findings): void {
  test('nothing unsafe happened beyond the chosen suites', { retry: 0 }, () => {
    const failures = watched.flatMap(({ id }) => {
      const ending = endingOf(id, judged());
      return ending.kind === 'fail' ? [ending.why] : [];
    });
    if (failures.length > 0) throw new Violation([...new Set(failures)].join('\n\n'));
  });
}

/** Gives the ending of each test. A filter may leave only tests that wait for the failure of another, which must not be green. */
function endingsOf({ shard }: ConformanceSettings, judged: () => Findings): (id: string) => Ending {
  const isPart = shard !== undefined;
  let hasFailed = false;
  let hasWaited = false;
  afterEach(({ task }) => {
    hasFailed ||= task.result?.state === 'fail';
  }, NO_TIMEOUT);
  afterAll(() => {
    if (hasWaited && !hasFailed)
      throw new Violation(
        findingsText(judged(), () => true) || (whyNoVerdict(judged().result, isPart) ?? 'no verdict'),
      );
  }, NO_TIMEOUT);
  return (id) => {
    const ending = endingOf(id, judged(), isPart);
    hasWaited ||= ending.kind === 'waits';
    return ending;
  };
}

/**
 * Skipped tests are green, so one test fails when the system has broken down, or nothing else was judged. Its name says whether that is
 * the reference.
 */
function declareJudged({ adapter, shard }: ConformanceSettings, judged: () => Findings): void {
  test(`${adapter === undefined ? 'the built-in reference' : 'the system'} was checked`, { retry: 0 }, () => {
    const broken = findingsText(judged(), isBreakdown);
    if (broken !== '') throw new Violation(broken);
    const why = whyNoVerdict(judged().result, shard !== undefined);
    if (why !== undefined) throw new Violation(why);
  });
}

function declareUpToDate(judged: () => Findings): void {
  test('the known deviations are up to date', { retry: 0 }, () => {
    const { outdated = [] } = judged().result.deviations ?? {};
    if (outdated.length > 0) throw new Violation(outdated.join('\n'));
  });
}
