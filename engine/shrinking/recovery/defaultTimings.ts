import type { Adapter, AsyncAdapter } from '../../../adapters/adapter.ts';
import { wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import { checkOf } from '../../../properties/incidents.ts';
import { runAsync } from '../../running/execute.ts';
import type { WithDefaultTimings } from '../../running/findings.ts';
import { interruption } from '../../search/budget.ts';
import type { FailureKind } from '../../search/finding.ts';
import { findingKey } from '../../search/finding.ts';
import { judgeOf } from '../../tolerating/knowingJudge.ts';
import type { Campaign } from '../../tolerating/terms.ts';
import { recoveryMs } from './measure.ts';

/** The kit shortens StarRocks' intervals by factors between 1 and 90. */
const FACTORS = [1, 10, 90];
/** A shorter wait may be meant to end within a clone or a late report, which take no longer than before. */
const BRIEF_SECONDS = 5;
/** No wait becomes longer than this, which outlasts the tolerance for a dead backend and the delay of its repair. */
const LONGEST_SECONDS = 1_200;
/** So many lengths of its waits the first finding gets, however late it is. */
const FEWEST_TRIES = 2;

/** A finding, and the scenario that has shown it. */
export interface Shown extends FailureKind {
  readonly scenario: Scenario;
}

/** What judges a finding. */
export type Judging = Pick<Campaign, 'profile' | 'properties' | 'known'>;

/**
 * Tries findings on a process that has StarRocks' default timings, with ever longer waits.
 *
 * @param mayGoOn is asked before each further finding, and each further try.
 * @returns a result for each finding that was tried to the end; none if the target has no other timings.
 */
export async function triedWithDefaultTimings(
  adapter: Adapter,
  judging: Judging,
  findings: readonly Shown[],
  mayGoOn = (): boolean => true,
): Promise<readonly WithDefaultTimings[]> {
  const results: WithDefaultTimings[] = [];
  if (findings.length === 0) return results;
  await interruption(async () =>
    adapter.stepping?.withDefaultTimings?.(async (slow) => {
      for (const finding of findings)
        if (results.length === 0 || mayGoOn()) results.push(await tried(slow, judging, finding, mayGoOn));
    }),
  );
  return results;
}

async function tried(
  adapter: AsyncAdapter,
  judging: Judging,
  finding: Shown,
  mayGoOn: () => boolean,
): Promise<WithDefaultTimings> {
  const profile = adapter.inForce ?? judging.profile;
  const candidates = withLongerWaits(finding.scenario, recoveryMs(adapter, finding.scenario, profile));
  // The checks inside a frontend always run, and do not count their cases.
  let wasChecked = checkOf(finding) !== undefined;
  const notShown = (tries: number): WithDefaultTimings => (wasChecked ? { tries } : { tries, wasUnchecked: true });
  for (const [nth, candidate] of candidates.entries()) {
    if (nth >= FEWEST_TRIES && !mayGoOn()) return notShown(nth);
    const { index, exercised } = await tryOnce(adapter, { ...judging, profile }, finding, candidate);
    wasChecked ||= exercised > 0;
    if (index === undefined) continue;
    const commands = candidate.commands.slice(0, index + 1);
    return { tries: nth + 1, scenario: { ...candidate, commands, choices: commands.map(() => []) } };
  }
  return notShown(candidates.length);
}

/** The scenario with its waits multiplied, all of them or all but the brief ones, and with time at its end for what is slow to show. */
export function withLongerWaits(scenario: Scenario, lastMs: number): readonly Scenario[] {
  const stretched = (factor: number, fromSeconds: number): readonly Command[] =>
    scenario.commands.map((command) =>
      command.do === 'advance' && command.seconds >= fromSeconds
        ? { ...command, seconds: Math.max(command.seconds, Math.min(LONGEST_SECONDS, factor * command.seconds)) }
        : command,
    );
  const all = FACTORS.flatMap((factor) => [stretched(factor, 0), stretched(factor, BRIEF_SECONDS)]);
  const distinct = distinctBy(all, (commands) => JSON.stringify(commands));
  const last = scenario.commands.at(-1)?.do === 'advance' ? [wait(lastMs)] : [];
  return distinct.map((commands) => ({ ...scenario, commands: [...commands, ...last] }));
}

/** After which command the finding has shown, and how many cases its property has checked. */
async function tryOnce(
  adapter: AsyncAdapter,
  judging: Judging,
  finding: FailureKind,
  scenario: Scenario,
): Promise<{ readonly index: number | undefined; readonly exercised: number }> {
  const judge = judgeOf({ ...judging, adapter }, judging.properties);
  const failure = () =>
    judge.failures.find((each) => findingKey(each) === findingKey(finding) && each.isKnown !== true);
  await runAsync(adapter, scenario, judge, () => (failure() === undefined ? undefined : 'stop'));
  const place = judging.properties.findIndex(({ id }) => id === finding.property);
  return { index: failure()?.index, exercised: judge.exercised[place] ?? 0 };
}
