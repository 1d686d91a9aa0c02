/** Scenarios in which jobs alter tables with shared data, while snapshots are made and the frontend cleans up. */

import { inTurn, oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import * as Script from '../../../../model/commands/script.ts';
import type { Unmodelled } from '../../../../model/commands/unmodelled.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';
import type { Alteration, Stall } from '../../sharedData/stepped/alters.ts';
import { hasFullVacuum } from './fullVacuum.ts';
import { tableNamed } from './steppedGarbage.ts';

const { crashFrontend, createObject, restartFrontend, setting, wait } = Script;

/** Each job has a table to itself, so that one scenario has most of them. */
const jobs: readonly Alteration[] = ['changeSchema', 'addRollup', 'switchFileBundling', 'addSyncView', 'addColumn'];
const tables = ['t1', 't2', 't3', 't4'];
/** The daemon of a job has a round each minute. It begins the publication in one, and ends the job in the next. */
const untilEnded = wait(130_000);
/** Longer than a round of each vacuum, and of the search for unused shards. */
const untilCleaned = wait(70_000);
const INTERVAL_SECONDS = 120;
/** With time for the job. */
const untilSnapshot = wait(1000 * (INTERVAL_SECONDS + 25));
const fullVacuums = [
  setting('lake_fullvacuum_partition_naptime_seconds', 1),
  setting('lake_fullvacuum_meta_expired_seconds', 0),
  Script.fullVacuumOn,
];
/** Where the jobs stay for a while. The second scenario has no snapshots, so only a job keeps the version that it has yet to read. */
const holds = ['stallAlterAnswers', 'stallAlters', 'publication'] as const;

/** Draws the commands of one scenario. */
class Writer {
  readonly #nodes: readonly string[];
  readonly #random: Random;
  /** A schema change or a recovery of these tables would leave the leader and a follower with different expressions for the view. */
  readonly #withView = new Set<string | undefined>();
  #loads = 0;

  constructor(nodes: readonly string[], random: Random) {
    this.#nodes = nodes;
    this.#random = random;
  }

  onNodes(action: Stall | 'endDelays'): Command[] {
    return this.#nodes.map((backend) => ({ do: 'unmodelled', action, backend }));
  }

  loads(): Command[] {
    return tables.map((table) => {
      this.#loads += 1;
      return Script.write(`l${this.#loads}`, table);
    });
  }

  /** Jobs on all tables, which stay at one place while loads go on, the frontend cleans up, and one thing happens to it or to a table. */
  round(hold: (typeof holds)[number], kinds: readonly Alteration[], first: number): Command[] {
    const begun = tables.flatMap((table, nth) =>
      this.#withView.has(table) ? [] : [onTable(inTurn(kinds, first + nth), table)],
    );
    for (const { action, table } of begun) if (action === 'addSyncView') this.#withView.add(table);
    const [held, released] =
      hold === 'publication'
        ? [[publications(true)], [publications(false)]]
        : [this.onNodes(hold), this.onNodes('endDelays')];
    // A load would block while publications are held.
    const loads = () => (hold === 'publication' ? [] : this.loads());
    const meanwhile = [...loads(), untilCleaned, ...this.#event(), ...loads(), untilSnapshot];
    const ending = [...released, untilEnded, untilCleaned];
    // StarRocks is known to lose the data of snapshots that are made while a publication waits.
    if (hold === 'publication')
      return [...this.loads(), storeBroken(true), ...held, ...begun, ...meanwhile, ...ending, storeBroken(false)];
    // While no newer snapshot can be stored, the kept one needs the tablets that the jobs replace.
    const outage = [storeBroken(true), ...ending, storeBroken(false)];
    return [...this.loads(), ...held, ...begun, ...meanwhile, ...(oneIn(this.#random, 4) ? ending : outage)];
  }

  #event(): readonly Command[] {
    const table = oneOf(this.#random, tables);
    const drop: Command = { do: 'dropObject', object: tableNamed(table) };
    return oneOf(this.#random, [
      [],
      [],
      [crashFrontend, restartFrontend],
      [onTable('cancelAlter', table)],
      this.#withView.has(table) ? [drop] : [drop, untilCleaned, { do: 'recoverTable', table }],
      [{ ...drop, force: true }],
    ]);
  }
}

/**
 * The nth of these scenarios, from 0. Its first jobs replace tablets that a snapshot holds, and its second ones meet the tables and
 * the clean-up that the first have left. One in four has no snapshots, since these keep much that a job needs as well.
 */
export function duringAlters(nth: number, options: WalkOptions, random: Random): Scenario {
  const { profile, suite, topology } = options;
  if (topology?.sharedData === undefined) throw new RangeError('the target has no cluster with shared data');
  const writer = new Writer(topology.sharedData.computeNodes, random);
  const hasSnapshots = nth % 4 !== 1;
  const hasQueue = nth % 3 !== 2;
  const kinds: readonly Alteration[] = hasQueue ? ['addTwoRollups', ...jobs] : jobs;
  const commands = [
    Script.snapshotInterval(INTERVAL_SECONDS),
    // Bundling came with the daemon for full vacuums, which is known to ignore what a snapshot needs.
    ...(hasFullVacuum(options) ? [setting('enable_file_bundling', oneIn(random, 2))] : []),
    ...(hasFullVacuum(options) && !hasSnapshots && oneIn(random, 2) ? fullVacuums : []),
    // This is the default. Only their age protects the shards of a rollup that waits for another.
    ...(hasQueue ? [setting('shard_group_clean_threshold_sec', 3_600)] : []),
    createObject({ kind: 'database', name: 'd1' }),
    ...tables.map((table) => createObject(tableNamed(table))),
    ...writer.loads(),
    // The check of deletions begins with the first of these commands, and must see each snapshot being made.
    ...writer.onNodes('endDelays').slice(0, 1),
    ...(hasSnapshots ? [Script.snapshotsOn, untilSnapshot, untilSnapshot] : []),
    ...writer.round(inTurn(holds, nth), kinds, Math.floor(nth / 2)),
    ...[untilSnapshot, untilSnapshot],
    ...writer.round(inTurn(holds, nth + 1), [...kinds, 'dropRollup'], random.below(kinds.length + 1)),
    untilEnded,
    ...writer.loads(),
    untilSnapshot,
    ...tables.map((table): Command => ({ do: 'readTable', table })),
  ];
  return { profile: profile.name, suite, topology, commands, choices: commands.map(() => []) };
}

function onTable(action: Alteration, table: string): Unmodelled {
  return { do: 'unmodelled', action, table };
}

function storeBroken(on: boolean): Command {
  return { do: 'breakStore', on };
}

function publications(areHeld: boolean): Command {
  return { do: 'holdPublish', on: areHeld };
}
