import { allowsHandover, carriesOut, metadataForms } from '../../../adapters/adapter.ts';
import { walkOptionsOf } from '../../../engine/campaign/walkOptions.ts';
import { campaignDefaults } from '../../../engine/scenarios/defaults.ts';
import { inTurn, oneOf, type Random } from '../../../engine/scenarios/random.ts';
import { chanceFor, generateOnce } from '../../../engine/scenarios/seeded.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import {
  changeLeader,
  crashFrontend,
  createTable,
  fault,
  heal,
  load,
  markBad,
  restore,
  settle,
  switched,
  wait,
} from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { everyStatement } from '../../simulation/scenarios/everyStatement.ts';
import { statementsWithSnapshot, statementsWithUpgrade } from '../../simulation/scenarios/inspected/statements.ts';
import { overlapScenario } from '../../simulation/scenarios/overlaps/overlap.ts';
import type { Run } from '../examining/examiner.ts';
import { hasNewSwitch } from '../recovery/harm.ts';
import { isPaused } from '../traces/divergence.ts';
import type { Pair } from '../traces/pair.ts';
import { followedBy } from '../traces/waits.ts';
import type { Plan } from './trial.ts';

/** The new leader must finish a clone, a publication and a prepared load. Random events often end such work first. */
const unfinishedWork: readonly Command[] = [
  ...[createTable({ buckets: 2 }), createTable({ table: 't2' }), load('l1')],
  ...[fault('stallClones', 'b3'), markBad('b3'), wait(8_000)],
  { do: 'beginLoad', load: 'l2', table: 't2', partitions: ['p1'] },
  { do: 'prepareLoad', load: 'l2' },
  ...[...switched('stallPublish', ['b1', 'b2']), load('l3'), changeLeader, wait(2_000), heal],
  { do: 'commitLoad', load: 'l2' },
  settle,
];

const filledTable: readonly Command[] = [
  { do: 'createObject', object: { kind: 'database', name: 'd1' } },
  { do: 'createObject', object: { kind: 'table', name: 't1', database: 'd1', volume: 'v2' } },
  { do: 'writeTable', load: 'l1', table: 't1' },
];
const restoredAndUsed: readonly Command[] = [
  restore(),
  { do: 'writeTable', load: 'l2', table: 't1' },
  { do: 'readTable', table: 't1' },
];
/** A restore boots a JVM, so only one in so many plans with shared data has one. */
const RESTORE_EVERY = 20;

/** The nth plan, from 0. */
export function planFor({ base, target }: Pair, seed: number, nth: number): Plan {
  const { adapter, profile } = base;
  const hasSharedData = adapter.topology?.sharedData !== undefined;
  const options = walkOptionsOf({
    adapter,
    profile: adapter.behaviour ?? profile,
    suites: [hasSharedData ? 'restore' : 'replication'],
    length: campaignDefaults.length,
  });
  const draw = hasSharedData ? sharedScenarioFor : scenarioFor;
  const drawn = generateOnce(chanceFor(seed, 'upgrade', nth), (random) => draw(nth, options, random));
  const commands = drawn.commands.filter((each) => carriesOut(adapter, each) && carriesOut(target.adapter, each));
  return {
    scenario: { ...drawn, profile: profile.name, commands, choices: commands.map(() => []) },
    startsFrom: inTurn(metadataForms, nth),
  };
}

/**
 * A scenario of the search, in which the other build takes over once changed code has run. Undefined if none has, or that cannot be tried.
 * @param steps it takes over after just so many, whatever has run
 */
export function planFrom(
  pair: Pair,
  seed: number,
  { scenario, target: { reached = [] }, number }: Run,
  steps?: number,
): Plan | undefined {
  if ((steps === undefined && reached.length === 0) || isPaused(scenario) || hasNewSwitch(pair, scenario))
    return undefined;
  const first = Math.min(scenario.commands.length, Math.max(1, ...reached.map(({ step }) => step)));
  return generateOnce(chanceFor(seed, 'aimed upgrade', number), (random) => ({
    scenario: handedOverAt(steps ?? first + random.below(scenario.commands.length - first + 1), scenario),
    startsFrom: oneOf(random, metadataForms),
  }));
}

function handedOverAt(place: number, scenario: Scenario): Scenario {
  const part = (from: number, to?: number) => scenario.commands.slice(from, to).filter((each) => !endsLeader(each));
  const rest =
    scenario.topology.sharedData === undefined ? [changeLeader, wait(2_000), ...part(place)] : [crashFrontend];
  const commands = [...part(0, place), ...rest];
  return { ...scenario, commands, choices: commands.map(() => []) };
}

function sharedScenarioFor(nth: number, options: WalkOptions, random: Random): Scenario {
  const ending = nth % RESTORE_EVERY === 0 ? restoredAndUsed : [];
  return followedBy(statementsWithSnapshot(filledTable, options, random), [crashFrontend, ...ending]);
}

/** One in three has statements, about one kind of object or about all. The script comes once for the journal, and once for the image. */
function scenarioFor(nth: number, options: WalkOptions, random: Random): Scenario {
  if (nth % 6 === 4) return everyStatement(Math.floor(nth / 6), options, random);
  if (nth % 3 === 1) return statementsWithUpgrade(options, random);
  if (nth === 0 || nth === 3)
    return {
      profile: options.profile.name,
      suite: options.suite,
      topology: plainCluster(3),
      commands: unfinishedWork,
      choices: [],
    };
  // A switch may be lacking in one release, or have another default there.
  return interrupted(overlapScenario(nth, { ...options, switches: [] }, random), random);
}

/** The scenario with only one change of the leader, right after some activity has begun. */
function interrupted(scenario: Scenario, random: Random): Scenario {
  const commands = scenario.commands.filter((each) => !endsLeader(each));
  const places = commands.flatMap((each, nth) => ('activity' in each || each.do === 'prepareLoad' ? nth + 1 : []));
  const place = places.length === 0 ? commands.length - 1 : oneOf(random, places);
  return { ...scenario, commands: commands.toSpliced(place, 0, changeLeader, wait(2_000)) };
}

function endsLeader(command: Command): boolean {
  return (
    allowsHandover(command) ||
    command.do === 'restore' ||
    (command.do === 'unmodelled' && command.action === 'killLeader')
  );
}
