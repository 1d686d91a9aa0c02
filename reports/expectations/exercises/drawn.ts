import { allCapabilities, type Capability } from '../../../adapters/adapter.ts';
import { aLongTime, aWhile, drillCount, seeded, walk, walkDrill } from '../../../engine/index.ts';
import type { Fixture } from '../../../fixtures/documents.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import { endingsOf, mayHinder, snapshotRest, tabletsIn } from '../rest.ts';

/** What many programs lack, or what lets little be said afterwards. Most of these scenarios do without. */
const rare: readonly Capability[] = [
  ...(['failDisk', 'replaceDisk', 'fillDisk', 'loseReplica', 'setReplicaStatus', 'dropBackend'] as const),
  ...(['beginSchemaChange', 'endSchemaChange', 'stallPublish', 'choices'] as const),
];
const everything: ReadonlySet<Capability> = new Set(allCapabilities);
const common: ReadonlySet<Capability> = new Set([...everything].filter((each) => !rare.includes(each)));

/**
 * Most faults end some invariant, so a scenario with all of them is soon checked by few. Each of these sets has scenarios of its own,
 * which a small system can run too.
 */
const fewFaults: readonly (readonly [Suite, ...Capability[]])[] = [
  ['replication', 'failWrites', 'stallClones'],
  ['replication', 'crashBackend', 'restartBackend'],
  ['replication', 'alterReplicationNum', 'beginLoad', 'commitLoad'],
  ['replication', 'decommissionBackend', 'addBackend'],
  ['balancing', 'addBackend'],
  ['balancing', 'addBackend', 'stallClones'],
  ['snapshot', 'breakStore'],
  ['snapshot', 'failStore', 'breakStore'],
  ['snapshot', 'failStore', 'disableSnapshots'],
  ['snapshot', 'crashFrontend', 'restartFrontend', 'createObject', 'writeTable'],
  ['snapshot', 'checkpoint', 'createObject', 'writeTable'],
  ['snapshot', 'changeLeader', 'failStore', 'breakStore'],
  ['snapshot', 'crashFrontend', 'restartFrontend', 'changeLeader', 'failStore', 'breakStore', 'disableSnapshots'],
];
const basics: readonly Capability[] = [
  'virtualTime',
  'exclusive',
  'advance',
  'heal',
  'createTable',
  'load',
  'query',
  'enableSnapshots',
];
const WALKS_OF_A_SET = 3;

const snapshotClauses = ['S03', 'S06', 'S07', 'S09'];
const clauses = ['R05', 'R11', 'R12', 'R14', 'R29'];

/** All that these scenarios can be about. Drawing them takes seconds, which a selection of other clauses can spare. */
export const drawnClauses: readonly string[] = [...clauses, ...snapshotClauses];

const suites: readonly Suite[] = ['replication', 'replication', 'balancing'];
const WALKS = 36;
const LENGTH = 100;

/** Runners look rows up one by one, and would be slow with more. */
const MOST_TABLETS = 60;

const prefix = 'exercise-drawn-';

/** Whether it is one of these. Too much in it depends on a system's choices to expect results, so it has invariants only. */
export function isDrawn({ id }: Fixture): boolean {
  return id.startsWith(prefix);
}

/** Scenarios as `certify` draws them: each drill, then random ones. They go where no exercise was written for. */
export function drawnExercises(profile: Profile, seed: number): readonly Fixture[] {
  const random = seeded(seed);
  const options = (suite: string, capabilities = common) => ({ profile, suite, capabilities, length: LENGTH });
  const drills = (['replication', 'operations', 'balancing'] as const).flatMap((suite) =>
    Array.from({ length: drillCount(suite) }, (_, turn) => {
      const play = (able = common) => walkDrill(options(suite, able), random, turn);
      return play() ?? play(everything) ?? [];
    }).flat(),
  );
  const walks = Array.from({ length: WALKS }, (_, nth) =>
    walk(options(suites[nth % suites.length] ?? 'replication', nth % 4 === 3 ? everything : common), random),
  );
  const narrow = fewFaults.flatMap(([suite, ...faults]) =>
    Array.from({ length: WALKS_OF_A_SET }, () => walk(options(suite, new Set([...basics, ...faults])), random)),
  );
  const scenarios = [...drills, ...walks, ...narrow].filter(({ commands }) => tabletsIn(commands) <= MOST_TABLETS);
  return scenarios.map((scenario, nth) => ({
    ...{
      kind: 'tabletproof-fixture',
      version: 1,
      id: `${prefix}${nth + 1}`,
      clauses: hasTablets(scenario) ? clauses : snapshotClauses,
      properties: [],
    },
    ...{ title: `a drawn scenario about ${scenario.suite}, and the rest after it`, expect: 'pass' },
    scenario: hasTablets(scenario) ? comingToRest(scenario, nth % 2 === 1) : replacedAndPurged(scenario),
  }));
}

function hasTablets({ topology }: Scenario): boolean {
  return topology.sharedData === undefined;
}

function replacedAndPurged(scenario: Scenario): Scenario {
  return { ...scenario, commands: [...scenario.commands, ...snapshotRest], choices: [] };
}

/** @param lingers whether the faults first stay for long, which shows what becomes of tasks that cannot get on. */
function comingToRest(scenario: Scenario, lingers: boolean): Scenario {
  const commands = scenario.commands.filter((command) => !mayHinder(command));
  return { ...scenario, commands: [...commands, ...(lingers ? [aLongTime] : []), ...rest(commands)], choices: [] };
}

/** Ends what is under way, gives the system time to notice its losses and then to repair them, and reads all tables. */
function rest(commands: readonly Command[]): readonly Command[] {
  const tables = new Set(commands.flatMap((each) => (each.do === 'createTable' ? [each.table] : [])));
  return [
    ...endingsOf(commands),
    ...([{ do: 'heal' }, aWhile, { do: 'heal' }, aLongTime] as const),
    ...[...tables].map((table): Command => ({ do: 'query', table })),
  ];
}
