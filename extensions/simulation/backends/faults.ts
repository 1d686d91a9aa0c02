import { isSwitch } from '../../../model/commands/faults.ts';
import { isFault } from '../../../model/commands/kinds.ts';
import type { BackendAction } from '../../../model/commands/unmodelled.ts';
import type { Command, FillDisk, OnDisk } from '../../../model/scenario.ts';
import { unreachable } from '../../../model/util/exhaustive.ts';
import type { Backend } from './backend.ts';
import { Refusal } from './refusal.ts';
import type { Disk, Tablet } from './tablet.ts';

/** The tablets that a fault is about. */
export interface Aim {
  readonly tabletId?: number;
  /** A switch is turned for these alone. */
  readonly onlyTablets?: readonly number[];
}

/** What befalls a backend without a statement. */
export type UnmodelledFault = Exclude<BackendAction, 'rejoin'>;

/**
 * Makes a fault, or ends it.
 * @throws Refusal when that cannot be done there, and nothing has happened
 */
export async function injectInto(backend: Backend, command: Command, { tabletId, onlyTablets }: Aim): Promise<void> {
  if (!isFault(command)) throw new Refusal(`${command.do} is no fault of a backend`);
  if (isSwitch(command)) return backend.switches.turn(command.do, command.on, onlyTablets);
  if (backend.isUp === (command.do === 'restartBackend' || command.do === 'loseVersion'))
    throw new Refusal(backend.isUp ? 'the backend is not stopped' : 'the backend does not run');
  switch (command.do) {
    case 'crashBackend':
      return backend.crash();
    case 'restartBackend':
      return backend.start();
    case 'loseReplica':
      return backend.storage.lose(tabletOn(backend, tabletId), command.leavesRuin === true);
    case 'loseVersion':
      return backend.loseVersion(tabletOn(backend, tabletId));
    case 'compact':
      return tabletOn(backend, tabletId).compact();
    case 'failDisk':
      backend.storage.fail(diskOn(backend, command, true));
      // storage/storage_engine.cpp, _start_disk_stat_monitor
      return backend.report(true);
    case 'replaceDisk':
      Object.assign(diskOn(backend, command, false), { isOnline: true, usedBytes: 0, isData: false });
      return backend.report(false);
    case 'fillDisk':
      fill(diskOn(backend, command, true), command);
      return backend.report(false);
    default:
      return unreachable(command);
  }
}

/**
 * Makes a fault that the model does not know.
 * @throws Refusal when that cannot be done there
 */
export function disturb(backend: Backend, action: UnmodelledFault): void {
  const { storage, switches } = backend;
  const tablets = [...storage.tablets.values()];
  const effects: Record<UnmodelledFault, () => unknown> = {
    expireLoads: () => tablets.map((tablet) => tablet.expirePending()),
    forgetLoads: () => tablets.map(({ pending }) => pending.clear()),
    failPublications: () => switches.turn('failPublications', true),
    resumePublications: () => switches.turn('failPublications', false),
    loseHeartbeat: () => backend.loseHeartbeat(),
    timeOutCall: () => backend.timeOutCall(),
    delayTasks: () => switches.turn('delayTasks', true),
    slowTasks: () => switches.turn('slowTasks', true),
    delayAnswers: () => switches.turn('delayAnswers', true),
    stallAlters: () => switches.turn('stallAlters', true),
    endDelays: () =>
      (['delayTasks', 'slowTasks', 'delayAnswers', 'stallAlters'] as const).map((name) => switches.turn(name, false)),
    sweepVersions: () => [storage, ...tablets].map((each) => each.sweep()),
    removeDisk: () => storage.removeDisk(),
  };
  effects[action]();
}

function tabletOn({ storage }: Backend, tabletId = 0): Tablet {
  const tablet = storage.tablets.get(tabletId);
  if (tablet === undefined) throw new Refusal('the backend has no such data');
  return tablet;
}

function diskOn({ storage }: Backend, { disk: nth }: OnDisk<string>, isOnline: boolean): Disk {
  const disk = storage.disks[nth];
  if (disk === undefined) throw new Refusal(`the backend has no disk ${nth}`);
  if (disk.isOnline !== isOnline) throw new Refusal(`disk ${nth} is ${isOnline ? 'broken' : 'not broken'}`);
  return disk;
}

function fill(disk: Disk, { usedBytes, isData = false }: FillDisk): void {
  if (usedBytes < 0 || usedBytes > disk.totalBytes)
    throw new Refusal(`the disk has ${disk.totalBytes} bytes, of which ${usedBytes} cannot be used`);
  Object.assign(disk, { usedBytes, isData });
}
