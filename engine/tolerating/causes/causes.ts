import type { Observation } from '../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import { Folders, type Subject } from '../../../properties/questions/index.ts';
import { DisplacedDatabases } from './displaced.ts';
import { watchFullVacuum } from './fullVacuum.ts';
import { watchHandOvers } from './handOver.ts';
import { watchMiscounted } from './miscounted.ts';
import {
  watchFollowerCredits,
  watchForgottenWriters,
  watchLeavingClones,
  watchReplaced,
  watchRunningClones,
} from './replaced.ts';
import { watchRevived } from './revived.ts';

/** The causes of known deviations that show in the course of a run. Other facts are noted by the property that fails. */
export const causeNames = [
  'revivedReplica',
  'onlySourceRevived',
  'replacedUnderLoad',
  'writersForgotten',
  'leavingCloneCredited',
  'runningCloneCredited',
  'creditedByFollower',
  'afterDoubtfulRestore',
  'databaseDisplaced',
  'exposedToFullVacuum',
  'leaderLostInHandOver',
  'miscountedPath',
  'pathWithoutSlots',
] as const;

export type CauseName = (typeof causeNames)[number];

/** For each cause, the subjects on which it holds in one step. */
export type Causes = Readonly<Record<CauseName, readonly Subject[]>>;

/** Whether a fact is the name of a cause. */
export function isCause(fact: string): fact is CauseName {
  return causeNames.some((name) => name === fact);
}

/** Whether a failure is about the subject of a cause. One that names no subject is about the cluster alone. */
export function concerns({ tablets, ...failed }: Subject = {}, { tablet, tablets: _, ...others }: Subject): boolean {
  const own = new Map(Object.entries(failed));
  const isOnTablet = tablet === undefined || tablet === failed.tablet || tablets?.includes(tablet) === true;
  return isOnTablet && Object.entries(others).every(([part, value]) => own.get(part) === value);
}

const wholeCluster: Subject = {};

/**
 * Follows one run.
 *
 * @returns to be told of each step. One without a command is time that has passed by itself.
 */
export function watchCauses(): (
  before: Observation,
  after: Observation,
  command?: Command,
  outcome?: Outcome,
) => Causes {
  const [revivedIn, replacedIn, miscountedIn] = [watchRevived(), watchReplaced(), watchMiscounted()];
  const [lostIn, exposedIn] = [watchHandOvers(), watchFullVacuum()];
  const [forgottenIn, leavingIn, runningIn] = [watchForgottenWriters(), watchLeavingClones(), watchRunningClones()];
  const replayedIn = watchFollowerCredits();
  const displaced = new DisplacedDatabases();
  let wasDamaged = false;
  let isAfterDoubtfulRestore = false;
  return (before, after, command, outcome) => {
    wasDamaged ||= command !== undefined && mayDamageSnapshots(command);
    isAfterDoubtfulRestore ||= command?.do === 'restore' && (wasDamaged || isDoubtful(command, before));
    displaced.follow(command, before.sharedData, after.sharedData);
    const revived = revivedIn(before, after);
    return {
      revivedReplica: revived.withOne.map(ofTablet),
      onlySourceRevived: revived.withoutSource.map(ofTablet),
      replacedUnderLoad: replacedIn(before, after, command, outcome).map(ofTablet),
      writersForgotten: forgottenIn(before, after, command, outcome).map(ofTablet),
      leavingCloneCredited: leavingIn(before, after, command, outcome).map(ofTablet),
      runningCloneCredited: runningIn(before, after, command, outcome).map(ofTablet),
      creditedByFollower: replayedIn(before, after, command).map(ofTablet),
      afterDoubtfulRestore: isAfterDoubtfulRestore ? [wholeCluster] : [],
      databaseDisplaced: displaced.subjects,
      exposedToFullVacuum: exposedIn(after.sharedData, command, outcome),
      leaderLostInHandOver: lostIn(before, command),
      ...miscountedIn(before, after, command),
    };
  };
}

function ofTablet(tablet: string): Subject {
  return { tablet };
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
