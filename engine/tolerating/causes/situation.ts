import type { Observation } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import { type Facts, Folders } from '../../../properties/questions/index.ts';
import type { Failure } from '../../running/checker/judge.ts';
import { DisplacedDatabases } from './displaced.ts';
import { watchMiscounted } from './miscounted.ts';
import { mayConcern, watchReplaced } from './replaced.ts';
import { watchRevived } from './revived.ts';

/** Facts about a run, which hold for its failures while they last. The others are noted by the property that fails. */
export const situations: readonly string[] = [
  'revivedReplica',
  'onlySourceRevived',
  'replacedUnderLoad',
  'afterDoubtfulRestore',
  'databaseDisplaced',
  'miscountedPath',
  'pathWithoutSlots',
];

/** The facts about a run that hold for a failure of one step. */
export type Situation = (failure: Failure) => Facts;

/** Told of each step. A step without a command is time that has passed by itself. */
export type SituationWatcher = (before: Observation, after: Observation, command?: Command) => Situation;

/** Follows one run. */
export function watchSituation(): SituationWatcher {
  const revivedIn = watchRevived();
  const replacedIn = watchReplaced();
  const miscountedIn = watchMiscounted();
  const displaced = new DisplacedDatabases();
  let wasDamaged = false;
  let afterDoubtfulRestore = false;
  return (before, after, command) => {
    wasDamaged ||= command !== undefined && mayDamageSnapshots(command);
    afterDoubtfulRestore ||= command?.do === 'restore' && (wasDamaged || isDoubtful(command, before));
    displaced.follow(command, before.sharedData, after.sharedData);
    const replaced = replacedIn(before, after, command);
    const revived = revivedIn(before, after);
    const facts = {
      revivedReplica: revived.wasThere,
      afterDoubtfulRestore,
      ...miscountedIn(before, after, command),
    };
    return ({ message }) => ({
      ...facts,
      databaseDisplaced: displaced.concern(message),
      replacedUnderLoad: mayConcern(message, replaced),
      onlySourceRevived: mayConcern(message, revived.withoutSource),
    });
  };
}

function mayDamageSnapshots({ do: kind }: Command): boolean {
  return ['damageSnapshot', 'failStore', 'breakStore', 'vacuum', 'stepClock', 'copyVolume'].includes(kind);
}

/** Whether a restore has several snapshots to choose from, or anything about it is not whole. */
function isDoubtful({ source, flaw, killedAfter }: Extract<Command, { do: 'restore' }>, before: Observation): boolean {
  const { isUp = false, bucket } = before.sharedData ?? {};
  const folders = bucket?.folders ?? [];
  const isPlainRestore = isUp && flaw === undefined && killedAfter === undefined && folders.every(Folders.isRestorable);
  return !isPlainRestore || (source.from === 'meta' && folders.length > 1);
}
