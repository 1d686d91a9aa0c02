import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { type Failure, isShownBy, judgedOf, judgeOf, type KnownDeviation, runAsync } from '../../../engine/index.ts';
import { wait } from '../../../model/commands/script.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { allProperties } from '../../../properties/catalog.ts';
import { checkOf, isAboutReplay } from '../../../properties/incidents.ts';
import { rescheduled, schedulesFor } from '../virtualTime/schedules.ts';

/** A fixture was shrunk on one build, and another may break a tie differently. */
const OTHER_SCHEDULES = 3;

/** These cover the period of tablet reports, which is 10 s on 3.4 and 5 s on later releases. */
const DELAYS_MS = [2000, 4000, 6000, 8000];

/** The schema of scenarios allows no more. */
const LONGEST_PAUSE_SECONDS = 20;

/** One way to replay a fixture. */
export interface Attempt {
  readonly scenario: Scenario;
  readonly schedule?: Parameters<typeof rescheduled>[1];
}

/** The bug that a replay looks for. */
export interface Sought {
  readonly entries: readonly KnownDeviation[];
  /** Whether to collect its {@link Shown.sequels}. */
  readonly hasSequels?: boolean;
}

/** How a replay has shown its bug. */
export interface Shown {
  readonly failure: Failure;
  /** An exception between a change and its entry in the journal leaves followers behind. These are the differences of the same step. */
  readonly sequels: readonly Failure[];
}

/** A stepped frontend, and the profile by which it is judged. */
export interface JudgedBuild {
  readonly adapter: AsyncAdapter;
  readonly profile: Profile;
}

/** The scenario as its fixture has it. */
export function asWritten(scenario: Scenario): readonly Attempt[] {
  return [{ scenario }];
}

/** The scenario under other schedules. With shared data a replay takes too long for that. */
export function otherSchedules(scenario: Scenario): readonly Attempt[] {
  const count = dependsOnTiming(scenario) && scenario.topology.sharedData === undefined ? OTHER_SCHEDULES : 0;
  return schedulesFor(0, count).map((schedule) => ({ scenario, schedule }));
}

/** The scenario with longer waits and pauses, and shifted against the periodic work of a frontend. Shrinking has left its waits just long enough for one build. */
export function otherTimings(scenario: Scenario): readonly Attempt[] {
  if (!dependsOnTiming(scenario)) return [];
  const doubled = scenario.commands.map(twiceAsLong);
  const longer = DELAYS_MS.map((ms) => scenario.commands.map((command) => longerBy(ms, command)));
  const afterTable = 1 + scenario.commands.findIndex((each) => each.do === 'createTable');
  const shifted = (afterTable === 0 ? [] : DELAYS_MS).flatMap((ms) =>
    [scenario.commands, doubled].map((commands) => commands.toSpliced(afterTable, 0, wait(ms))),
  );
  return [doubled, ...longer, ...shifted].map((commands) => ({ scenario: { ...scenario, commands, choices: [] } }));
}

function twiceAsLong(command: Command): Command {
  if (command.do === 'pause') return { ...command, seconds: Math.min(LONGEST_PAUSE_SECONDS, 2 * command.seconds) };
  return command.do === 'advance' ? { ...command, seconds: 2 * command.seconds } : command;
}

function longerBy(ms: number, command: Command): Command {
  return command.do === 'advance' ? { ...command, seconds: command.seconds + ms / 1000 } : command;
}

/** Statements on a cluster without faults leave no tie to break, and a wait for a snapshot job suits every build. */
function dependsOnTiming({ commands }: Scenario): boolean {
  if (commands.some((command) => command.do === 'advance' && command.until !== undefined)) return false;
  return commands.some((command) => command.do !== 'statement' && command.do !== 'createTable');
}

/**
 * Makes the attempts until one shows the bug.
 * @throws TargetError when the build breaks off
 */
export async function replay(
  build: JudgedBuild,
  sought: Sought,
  attempts: readonly Attempt[],
): Promise<Shown | undefined> {
  for (const attempt of attempts) {
    const shown = await replayOnce(build, sought, attempt);
    if (shown !== undefined) return shown;
  }
  return undefined;
}

async function replayOnce(
  { adapter, profile }: JudgedBuild,
  sought: Sought,
  { scenario, schedule }: Attempt,
): Promise<Shown | undefined> {
  const { entries, hasSequels } = sought;
  const own = allProperties.filter(
    ({ id, check }) => entries.some(({ property }) => property === id) || (hasSequels && isAboutReplay(check)),
  );
  const properties = judgedOf({ adapter, profile, properties: own });
  const judge = judgeOf({ adapter, profile, known: entries }, properties);
  // The costly image is made after the last command, so a bug that has shown before this wait saves it.
  const commands = [...scenario.commands, wait(0)];
  const shown = (): Shown | undefined => shownIn(judge.failures, sought);
  await runAsync(rescheduled(adapter, schedule), { ...scenario, commands }, judge, () => shown() && 'stop');
  return shown();
}

function shownIn(failures: readonly Failure[], { entries, hasSequels }: Sought): Shown | undefined {
  const failure = failures.find((each) => entries.some((entry) => isShownBy(entry, each)));
  const sequels = failures.filter(
    (each) => hasSequels && each.index === failure?.index && isAboutReplay(checkOf(each)),
  );
  return failure && { failure, sequels };
}
