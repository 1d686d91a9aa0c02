import { catalogKinds } from '../../adapters/adapter.ts';
import type { Command, CommandKind } from '../../model/scenario.ts';
import type { ClusterObject } from '../../model/snapshot/commands.ts';
import type { CatalogView } from '../../model/views/sharedData.ts';
import {
  convention,
  excuses,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
} from '../questions/index.ts';
import { followsConfiguration } from './conditions.ts';
import { tableNamed } from './differences.ts';
import { faultyStore, hasNoAnswer } from './excuses.ts';

const statements: readonly CommandKind[] = ['enableSnapshots', 'disableSnapshots', 'setConfig', ...catalogKinds];

/** A cluster that refuses or ignores statements would have nothing to take snapshots of (S02, S03, S07, S10). */
export const statementProperties: readonly SharedDataProperty[] = [
  {
    id: 'RF-6',
    title: 'with shared data, too, a statement that the documentation allows is carried out, and a refusal says why',
    clauses: ['S02', 'S03', 'S07', 'S10'],
    basis: stated('Automated cluster snapshot', 'snapshots are switched on and off by these statements', 'S02'),
    basisOfKinds: {
      'no reason': convention('ErrorReport', 'every error has a message'),
    },
    level: 'should',
    of: 'sharedData',
    suite: 'snapshot',
    needs: [],
    form: 'outcome',
    on: statements,
    judge: judgeStatement,
  },
];

const mayBeRefused = excuses<[SharedDataStep]>({
  ...faultyStore,
  'the object may lie elsewhere than the drop says': ({ command, outcome, before }) =>
    command.do === 'dropObject' && outcome.kind === 'refused' && !isSurelyThere(before.catalog, command.object),
  'a committed load may keep its table from being dropped': ({ command, outcome, story }) =>
    command.do === 'dropObject' && outcome.kind === 'refused' && holdsCommitted(story, command.object),
});

function holdsCommitted({ committed, written }: SharedDataStep['story'], object: ClusterObject): boolean {
  return [...committed.keys()].some(
    (load) => object.kind === 'database' || (object.kind === 'table' && written.get(load) === object.name),
  );
}

/** Scenarios are drawn on the reference, where an object may lie elsewhere. The catalog shows the place of tables alone. */
function isSurelyThere(catalog: CatalogView, object: ClusterObject): boolean {
  if (object.kind === 'table') return tableNamed(catalog, object.name)?.database === object.database;
  if (object.kind === 'loadJob') return catalog.tables.every(({ name }) => name === object.table);
  return !('database' in object) || catalog.databases.every((name) => name === object.database);
}

function judgeStatement(step: SharedDataStep, say: Say): void {
  const { command, outcome } = step;
  if (hasNoAnswer(say, step)) return;
  if (outcome.kind === 'refused' && outcome.message.trim() === '')
    say.violated('no reason', `${command.do} was refused without a word`);
  if (!isPermitted(step) || mayBeRefused(say, step)) return;
  say.exercised();
  if (outcome.kind === 'refused')
    say.violated(`${command.do} refused`, `nothing forbids ${JSON.stringify(command)}, but: ${outcome.message}`);
  else if (!isShown(step))
    say.violated(
      `${command.do} without effect`,
      `${JSON.stringify(command)} was accepted, but the cluster does not show it`,
    );
}

/** SN-11 and SN-14 judge ON and OFF. */
function isPermitted(step: SharedDataStep): boolean {
  const { command, before } = step;
  const { catalog } = before;
  switch (command.do) {
    case 'setConfig':
      return intervalMsSetBy(command) > 0 && followsConfiguration(step);
    case 'createVolume':
      return !hasVolume(catalog, command.volume);
    case 'alterVolume':
    case 'setDefaultVolume':
    case 'describeVolume':
      return hasVolume(catalog, command.volume);
    case 'dropVolume':
      return isUnused(step, command.volume);
    case 'createObject':
      return !has(catalog, command.object) && canCreate(catalog, command.object);
    case 'dropObject':
      return has(catalog, command.object);
    case 'writeTable':
    case 'readTable':
      return tableNamed(catalog, command.table)?.loads !== undefined;
    default:
      return false;
  }
}

function isShown({ command, outcome, after }: SharedDataStep): boolean {
  const { catalog } = after;
  switch (command.do) {
    case 'setConfig':
      return after.intervalMs === intervalMsSetBy(command);
    case 'createVolume':
    case 'dropVolume':
      return hasVolume(catalog, command.volume) === (command.do === 'createVolume');
    case 'setDefaultVolume':
      return catalog.volumes.every(({ name, isDefault }) => isDefault === (name === command.volume));
    case 'createObject':
    case 'dropObject':
      return has(catalog, command.object) === (command.do === 'createObject');
    case 'writeTable':
      return (
        (outcome.kind === 'loaded' && outcome.status === 'COMMITTED') ||
        tableNamed(catalog, command.table)?.loads?.includes(command.load) !== false
      );
    default:
      return true;
  }
}

function intervalMsSetBy({ name, value }: Extract<Command, { do: 'setConfig' }>): number {
  return name === 'automated_cluster_snapshot_interval_seconds' && /^\d{1,9}$/.test(value) ? Number(value) * 1000 : 0;
}

function hasVolume({ volumes }: CatalogView, volume: string): boolean {
  return volumes.some(({ name }) => name === volume);
}

/** A database is bound to the volume that was the default when it was made, and no view tells which that was. */
function isUnused({ before: { catalog, jobs }, story }: SharedDataStep, volume: string): boolean {
  const isEmpty = catalog.databases.length + catalog.recycled.length + jobs.length === 0;
  return (
    isEmpty &&
    story.automation.state === 'off' &&
    catalog.volumes.some(({ name, isDefault }) => name === volume && !isDefault)
  );
}

function has(catalog: CatalogView, object: ClusterObject): boolean {
  if (object.kind === 'grant') return catalog.grants.includes(`${object.user} -> ${object.table}`);
  if (object.kind === 'table') return tableNamed(catalog, object.name) !== undefined;
  return catalog[`${object.kind}s`].includes(object.name);
}

/** Catalogs, functions and continuous loads need something outside the cluster, which may be missing. */
function canCreate(catalog: CatalogView, object: ClusterObject): boolean {
  switch (object.kind) {
    case 'table':
      return (
        catalog.databases.includes(object.database) &&
        (object.volume === undefined || hasVolume(catalog, object.volume))
      );
    case 'view':
      return catalog.databases.includes(object.database);
    case 'grant':
      return catalog.users.includes(object.user) && tableNamed(catalog, object.table) !== undefined;
    default:
      return object.kind !== 'catalog' && object.kind !== 'function' && object.kind !== 'loadJob';
  }
}
