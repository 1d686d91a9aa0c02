import { carriesOut } from '../../../adapters/adapter.ts';
import { heal, query } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { oneIn, type Random } from '../random.ts';
import { untilSettled } from '../tablets/openings/steps.ts';
import type { WalkOptions } from '../walking/plan.ts';
import { settings } from './disturbances.ts';
import { swarm } from './swarm.ts';
import { topics } from './topics.ts';

/** Properties take all other settings from the profile. */
const followedSettings = [
  'tablet_sched_slot_num_per_path',
  'tablet_sched_max_scheduling_tablets',
  'tablet_sched_max_balancing_tablets',
  'tablet_sched_disable_balance',
  'drop_backend_after_decommission',
];

/** Whether it is a setting of swarm scenarios that properties do not follow. */
export function isUnfollowedSetting(command: Command): boolean {
  if (command.do !== 'setConfig' || followedSettings.includes(command.name)) return false;
  return [...settings, ...Object.values(topics).flatMap((topic) => topic.settings)].some(
    ([name]) => name === command.name,
  );
}

/** A swarm scenario for properties to check. Every other one ends with time for all repairs. */
export function settledSwarm(options: WalkOptions, random: Random, turn: number): Scenario {
  const drawn = swarm(options, random, turn);
  const followed = drawn.commands.filter((each) => !isUnfollowedSetting(each));
  const end = oneIn(random, 2) ? [heal, ...commitsFor(followed), untilSettled(options.profile), query] : [];
  const commands = [...followed, ...end.filter((command) => carriesOut(options, command))];
  return { ...drawn, commands, choices: commands.map(() => []) };
}

/** Commits the loads that these commands leave open. */
export function commitsFor(commands: readonly Command[]): readonly Command[] {
  const ended = commands.flatMap((each) => (each.do === 'commitLoad' || each.do === 'abortLoad' ? [each.load] : []));
  return commands.flatMap((each) =>
    each.do === 'beginLoad' && !ended.includes(each.load) ? [{ do: 'commitLoad', load: each.load }] : [],
  );
}
