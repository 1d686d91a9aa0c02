import { carriesOut, metadataForms } from '../../../adapters/adapter.ts';
import { changeLeader, wait } from '../../../model/commands/script.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { walkOptionsOf } from '../../campaign/underway.ts';
import { campaignDefaults } from '../../scenarios/defaults.ts';
import { inTurn, oneOf, type Random } from '../../scenarios/random.ts';
import { seededFor } from '../../scenarios/seeded.ts';
import { statementsWithUpgrade } from '../../scenarios/swarm/inspected/statements.ts';
import { overlapScenario } from '../../scenarios/swarm/overlaps/overlap.ts';
import type { Pair } from '../traces/pair.ts';
import type { Plan } from './trial.ts';

/** The nth plan, from 0. Two of three change the leader amid loads and repairs, and the third after statements about all else. */
export function planFor({ base, target }: Pair, seed: number, nth: number): Plan {
  const { adapter, profile } = base;
  const random = seededFor(seed, 'upgrade', nth);
  const options = walkOptionsOf({
    adapter,
    profile: adapter.behaviour ?? profile,
    suites: ['replication'],
    length: campaignDefaults.length,
  });
  // A switch may be lacking in one release, or have another default there.
  const drawn =
    nth % 3 === 1
      ? statementsWithUpgrade(options, random)
      : interrupted(overlapScenario(nth, { ...options, switches: [] }, random), random);
  const commands = drawn.commands.filter((each) => carriesOut(adapter, each) && carriesOut(target.adapter, each));
  return {
    scenario: { ...drawn, profile: profile.name, commands, choices: commands.map(() => []) },
    startsFrom: inTurn(metadataForms, nth),
  };
}

/** The scenario with only one change of the leader, right after some activity has begun. */
function interrupted(scenario: Scenario, random: Random): Scenario {
  const commands = scenario.commands.filter((each) => !endsLeader(each));
  const places = commands.flatMap((each, nth) => ('activity' in each || each.do === 'prepareLoad' ? nth + 1 : []));
  const place = places.length === 0 ? commands.length - 1 : oneOf(random, places);
  return { ...scenario, commands: commands.toSpliced(place, 0, changeLeader, wait(2_000)) };
}

function endsLeader(command: Command): boolean {
  return command.do === 'changeLeader' || (command.do === 'unmodelled' && command.action === 'killLeader');
}
