import { allCapabilities, type Capability } from '../../adapters/adapter.ts';
import { aLongTime, aWhile, drillCount, seeded, walk, walkDrill } from '../../engine/index.ts';
import type { Fixture } from '../../fixtures/documents.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import type { Suite } from '../../properties/questions/index.ts';
import { endingsOf, mayHinder, tabletsIn } from '../rest.ts';

/** What many programs lack, or what lets little be said afterwards. Most of these scenarios do without. */
const rare: readonly Capability[] = [
  ...(['failDisk', 'replaceDisk', 'fillDisk', 'loseReplica', 'setReplicaStatus', 'dropBackend'] as const),
  ...(['beginSchemaChange', 'endSchemaChange', 'stallPublish', 'choices'] as const),
];
const everything: ReadonlySet<Capability> = new Set(allCapabilities);
const common: ReadonlySet<Capability> = new Set([...everything].filter((each) => !rare.includes(each)));

const clauses = ['R05', 'R11', 'R12', 'R14', 'R29'];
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
  const scenarios = [...drills, ...walks].filter(({ commands }) => tabletsIn(commands) <= MOST_TABLETS);
  return scenarios.map((scenario, nth) => ({
    ...{ kind: 'tabletproof-fixture', version: 1, id: `${prefix}${nth + 1}`, clauses, properties: [] },
    ...{ title: `a drawn scenario about ${scenario.suite}, and the rest after it`, expect: 'pass' },
    scenario: comingToRest(scenario),
  }));
}

function comingToRest(scenario: Scenario): Scenario {
  const commands = scenario.commands.filter((command) => !mayHinder(command));
  return { ...scenario, commands: [...commands, ...rest(commands)], choices: [] };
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
