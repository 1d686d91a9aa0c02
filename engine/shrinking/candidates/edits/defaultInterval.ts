import { profileNamed } from '../../../../model/profile.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import { without } from '../../../scenarios/edits.ts';

const intervalName = 'automated_cluster_snapshot_interval_seconds';

/** A wait of more intervals than this is shortened first. */
const MOST_INTERVALS = 100;

/**
 * The scenario with snapshots at the default interval instead of the first one that a command sets. Times grow until the next such
 * command, so that they still end as far into the same job. Under any other interval, such times would hold thousands of jobs.
 */
export function* atDefaultInterval(scenario: Scenario): Generator<Scenario> {
  const defaultSeconds = (profileNamed(scenario.profile)?.snapshotIntervalMs ?? 0) / 1000;
  const [first, next] = scenario.commands.flatMap((command, place) =>
    command.do === 'setConfig' && command.name === intervalName ? [{ place, seconds: Number(command.value) }] : [],
  );
  if (first === undefined || !(first.seconds > 0 && first.seconds < defaultSeconds)) return;
  const early = stretched(scenario.commands.slice(0, next?.place), first.place, first.seconds, defaultSeconds);
  if (early.some((command) => command.do === 'advance' && command.seconds > MOST_INTERVALS * defaultSeconds)) return;
  yield without(
    { ...scenario, commands: [...early, ...scenario.commands.slice(early.length)] },
    new Set([first.place]),
  );
}

/** Every interval since ON is as much longer as the default is. */
function stretched(commands: readonly Command[], from: number, seconds: number, longer: number): readonly Command[] {
  let sinceOn = 0;
  const until = (time: number): number => time + Math.floor(time / seconds) * (longer - seconds);
  return commands.map((command, place) => {
    if (command.do === 'enableSnapshots') sinceOn = 0;
    if (place < from || command.do !== 'advance') return command;
    const start = sinceOn;
    sinceOn += command.seconds;
    return { ...command, seconds: until(sinceOn) - until(start) };
  });
}
