/** What a second actor does while some work is held: it repeats that, or removes or changes something that it names. */

import * as Script from '../../../model/commands/script.ts';
import { eventOf, type TableAction } from '../../../model/commands/unmodelled.ts';
import { isDerivable } from '../../../model/grammar/grammar.ts';
import type { Command, CreateTable, Topology } from '../../../model/scenario.ts';
import { oneOf, type Random } from '../random.ts';
import { type Named, namedBy } from './named.ts';

/** One thing that the second actor can do. */
export interface Move {
  readonly verb: 'repeat' | 'remove' | 'change';
  readonly object: 'request' | 'replica' | 'backend' | 'load' | 'index' | 'partition' | 'table' | 'database';
  /** The ways to do one thing to one object are numbered from 0, the plainest first. */
  readonly way: number;
  readonly commands: readonly Command[];
}

type Ways = readonly (readonly Command[])[];

/** What moves are made from. */
interface Scene extends Named {
  readonly commands: readonly Command[];
  /** A name that the scenario has not used. */
  readonly fresh: string;
  readonly random: Random;
}

/** The moves against the work of the last of these commands. */
export function movesAfter(commands: readonly Command[], topology: Topology, random: Random): readonly Move[] {
  const scene = { ...namedBy(commands, topology), commands, fresh: `r${commands.length}`, random };
  const own = topology.sharedData === undefined ? [onBackend, onParts, onTables] : [onSharedData];
  return [onRequest, ...own, onGrammar].flatMap((movesOn) => movesOn(scene));
}

function moves(verb: Move['verb'], object: Move['object'], ...ways: Ways): readonly Move[] {
  return ways.map((commands, way) => ({ verb, object, way, commands })).filter(({ commands }) => commands.length > 0);
}

/** The same request, and its like under another name. */
function onRequest({ commands, fresh }: Scene): readonly Move[] {
  const last = commands.at(-1);
  if (last === undefined || last.do === 'advance' || last.do === 'pause') return [];
  const loads = 'load' in last && 'table' in last ? [{ ...last, load: fresh }] : [];
  return moves('repeat', 'request', [last], last.do === 'createTable' ? [{ ...last, table: fresh }] : loads);
}

function onBackend({ backends, tables, fresh, random }: Scene): readonly Move[] {
  const backend = oneOf(random, backends);
  const marks = tables.flatMap(({ table, partitions: [partition = ''], buckets }) =>
    Script.times(Math.min(buckets, 3), (nth) => [Script.markBad(backend, { table, partition, bucket: nth - 1 })]),
  );
  const resized = (by: number) =>
    tables.flatMap(({ table, replicationNum: count }) => (count + by > 0 ? Script.replicate(table, count + by) : []));
  return [
    ...moves('remove', 'replica', marks, resized(-1)),
    ...moves('change', 'replica', resized(1), [{ do: 'unmodelled', action: 'cleanQueue' }]),
    ...moves('remove', 'backend', [{ do: 'dropBackend', backend }], [{ do: 'unmodelled', action: 'rejoin', backend }]),
    ...moves('change', 'backend', [Script.addBackend(fresh)], [Script.decommission(backend)], [Script.crash(backend)]),
  ];
}

function onParts(scene: Scene): readonly Move[] {
  const { tables, loads, fresh } = scene;
  const divided = { tables: tables.filter(({ partitions }) => partitions.length > 1 || hasHad(scene, /addPartition/)) };
  const ending = (how: 'abortLoad' | 'commitLoad') => loads.map((load): Command => ({ do: how, load }));
  const more = tables.map(({ table, partitions }) => Script.load(fresh + table, table, partitions));
  const replaced = doing(scene, 'addTemporaryPartition', 'replacePartition');
  const dropped = [doing(divided, 'dropPartitionByForce'), doing(divided, 'dropPartition')];
  const recovered = hasHad(scene, /^dropPartition$/) ? doing(scene, 'recoverPartition') : [];
  return [
    ...moves('remove', 'load', ending('abortLoad')),
    ...moves('change', 'load', more, ending('commitLoad')),
    ...moves('remove', 'index', hasHad(scene, /Schema|Rollup/) ? doing(scene, 'cancelAlter') : []),
    ...moves('change', 'index', doing(scene, 'changeSchema'), doing(scene, 'addRollup'), doing(scene, 'addColumn')),
    ...moves('remove', 'partition', doing(scene, 'truncate'), ...dropped, replaced),
    ...moves('change', 'partition', doing(scene, 'addPartition'), recovered, doing(scene, 'moveToSsd')),
  ];
}

function onTables(scene: Scene): readonly Move[] {
  const { tables, fresh } = scene;
  const drops = tables.map(({ table }) => ({ do: 'dropTable', table }) as const);
  const recovered = hasHad(scene, /dropWithoutForce/) ? doing(scene, 'recover') : [];
  const sibling = tables.slice(0, 1).map((each) => ({ ...each, table: fresh }));
  const byForce = drops.slice(0, 1).map((each) => ({ ...each, withDatabase: true }));
  const toBin = byForce.map((): Command => ({ do: 'unmodelled', action: 'replaceDatabase' }));
  return [
    ...moves('remove', 'table', drops, doing(scene, 'dropWithoutForce'), [...drops, ...tables]),
    ...moves('change', 'table', recovered, doing(scene, 'colocate')),
    ...moves('remove', 'database', byForce, toBin),
    ...moves('change', 'database', sibling),
  ];
}

/** The grammar knows which kind of object has a name, so only the statements that it derives are kept. */
function onGrammar({ objects }: Scene): readonly Move[] {
  const sent = (...forms: readonly string[]): readonly Command[] =>
    objects
      .flatMap((name) => forms.map((form) => form.replace('?', name)))
      .filter(isDerivable)
      .map((sql) => ({ do: 'statement', sql }));
  const others = ['VIEW', 'MATERIALIZED VIEW', 'USER', 'ROLE', 'RESOURCE GROUP', 'CATALOG', 'STORAGE VOLUME'];
  return [
    ...moves('remove', 'partition', sent('TRUNCATE TABLE ?'), sent('ALTER TABLE ? DROP PARTITION p1 FORCE')),
    ...moves(
      'remove',
      'table',
      sent('DROP TABLE ? FORCE'),
      sent('DROP TABLE ?', ...others.map((is) => `DROP ${is} ?`)),
    ),
    ...moves('change', 'table', sent('ALTER TABLE ? RENAME c'), sent('ALTER TABLE ? SWAP WITH b')),
    ...moves('remove', 'database', sent('DROP DATABASE ? FORCE'), sent('DROP DATABASE ?')),
  ];
}

/** The request that a daemon serves there is the one for snapshots. */
function onSharedData({ commands, fresh }: Scene): readonly Move[] {
  const drops = commands.flatMap((each): Command[] =>
    each.do === 'createObject' ? [{ do: 'dropObject', object: each.object }] : [],
  );
  return [
    ...moves('remove', 'request', [Script.snapshotsOff], [Script.snapshotsOff, Script.snapshotsOn]),
    ...moves('change', 'load', [Script.write(fresh)]),
    ...moves('remove', 'table', drops.toReversed()),
  ];
}

function doing({ tables }: { tables: readonly CreateTable[] }, ...actions: readonly TableAction[]): readonly Command[] {
  return tables.flatMap(({ table }) => actions.map((action): Command => ({ do: 'unmodelled', action, table })));
}

function hasHad({ commands }: Scene, event: RegExp): boolean {
  return commands.some((each) => event.test(eventOf(each)));
}
