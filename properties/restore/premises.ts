import type { Restore, RestoredVolume } from '../../model/snapshot/commands.ts';
import {
  type Capture,
  declines,
  excuses,
  Folders,
  Restores,
  type Say,
  type SharedDataStep,
} from '../questions/index.ts';
import { UNKNOWN_CONTENT, UNKNOWN_SOURCE } from '../snapshots/endedRestore.ts';
import { faultyStore } from '../snapshots/excuses.ts';

/**
 * Whether the store works, the file is right in every way, and the snapshot that must be restored is whole. Where the kit has
 * spoiled nothing and still cannot tell, it says why.
 */
export function mustSucceed(step: SharedDataStep, say: Say, command: Restore): boolean {
  const isMeantWell = command.killedAfter === undefined && isFileRight(step, command);
  if (!isMeantWell || mayFail(say, step)) return false;
  const source = Restores.sourceOf(step, command);
  if (source === undefined) return !declines(say, UNKNOWN_SOURCE);
  const chosen = Restores.chosenFrom(step, command, source);
  if (chosen === undefined || !Folders.isRestorable(chosen)) return false;
  if (source.folders.some((folder) => step.story.damaged.has(folder.name))) return !declines(say, UNKNOWN_CONTENT);
  return !declines(
    say,
    doubtAbout(Restores.captureOf(step.story, chosen.name), [...(command.volumes ?? []), source.volume]),
  );
}

const mayFail = excuses<[SharedDataStep]>(faultyStore);

function doubtAbout(capture: Capture | undefined, listed: readonly RestoredVolume[]): string | undefined {
  if (capture?.isOver !== true) return UNKNOWN_CONTENT;
  const knowsAll = Restores.momentsOf(capture).every(({ catalog }) =>
    listed.every((volume) => catalog.volumes.some(({ name }) => name === volume.name)),
  );
  return knowsAll ? undefined : 'the snapshot may not know a volume of the file';
}

/** Whether no section of the file has a flaw. */
function isFileRight({ before }: SharedDataStep, command: Restore): boolean {
  const { flaw, frontends = [], computeNodes = [], volumes = [] } = command;
  const hosts = frontends.map(({ host }) => host);
  // The FE that was seen leading is the one that is restored, so the file must not list it.
  const leaders = before.frontends.filter(({ role }) => role === 'leader').map(({ host }) => host);
  if (flaw !== undefined || hosts.some((host) => leaders.includes(host))) return false;
  return [hosts, computeNodes, volumes.map(({ name }) => name)].every((names) => new Set(names).size === names.length);
}

/** Why a snapshot cannot be restored, in words; undefined when it can. */
export function brokenSource({ folders }: Restores.Source, command: Restore): string | undefined {
  const [folder] = folders;
  if (folder === undefined) return 'there is no such folder';
  if (command.source.from === 'meta')
    return folders.some(Folders.isRestorable) ? undefined : 'none of the folders below it is complete';
  return Folders.isRestorable(folder) ? undefined : 'its folder is incomplete or damaged';
}
