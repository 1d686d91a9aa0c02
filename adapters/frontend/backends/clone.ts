import type { Obeys } from '../../../model/commands/switches.ts';
import { blankCopy, cloned, hasSingly, missingVersions } from '../../../model/replication/copies.ts';
import type { Copy } from '../../../model/replication/state.ts';
import type { CloneRequest, TaskResult } from '../wire/messages/agent.ts';
import { wait } from './clock.ts';
import type { Life, Machine } from './machine.ts';
import { given, Refusal } from './refusal.ts';
import { type Disk, Tablet } from './tablet.ts';

/** What switches do to clones. */
export type Obeyed = Obeys<'clone', { 'clones fail': true; 'clones stall': true }>;

/** Copies a tablet from another backend, or the versions that the local one lacks (storage/task/engine_clone_task.cpp). */
export function clone(life: Life, request: CloneRequest): Promise<TaskResult> {
  const { tabletId, isLocal, pathHash } = request;
  return isLocal === true ? migrate(life, tabletId, life.machine.storage.diskAt(pathHash)) : fetchCopy(life, request);
}

async function fetchCopy(life: Life, request: CloneRequest): Promise<TaskResult> {
  const { storage } = life.machine;
  const { witness, peers } = life.surroundings;
  const startMs = life.surroundings.clock.now();
  const version = request.version ?? 0;
  const sourceId = peers.get(request.sources[0]?.host ?? '')?.id;
  if (sourceId !== undefined)
    witness.note(life.machine, request.tabletId, { saw: 'cloneOrder', version, sourceId: String(sourceId) });
  const local = storage.tablets.get(request.tabletId);
  const missing = local === undefined ? undefined : missingVersions(local.copy, bounded(version));
  const formerBytes = local?.bytes ?? 0;
  const tablet = local !== undefined && missing?.length === 0 ? local : await download(life, request, local, missing);
  if (tablet === local || tablet.copy.version >= version) witness.holds(life.machine, tablet);
  // _set_tablet_info
  if (tablet.copy.version < version) throw new Refusal('new version less than committed version');
  storage.tablets.set(request.tabletId, tablet);
  return { tablets: [tablet.info()], copiedBytes: tablet.bytes - formerBytes, copyMs: msSince(life, startMs) };
}

/** Moves a tablet to another disk of its backend (storage/task/engine_storage_migration_task.cpp). */
export async function migrate(life: Life, tabletId: number, disk: Disk): Promise<TaskResult> {
  const startMs = life.surroundings.clock.now();
  movable(life.machine, tabletId, disk);
  await copyFiles(life, life.machine, tabletId);
  const tablet = movable(life.machine, tabletId, disk);
  tablet.disk = disk;
  return { tablets: [tablet.info()], copiedBytes: tablet.bytes, copyMs: msSince(life, startMs) };
}

function movable({ storage }: Machine, tabletId: number, disk: Disk): Tablet {
  const tablet = storage.tablets.get(tabletId);
  if (tablet === undefined) throw new Refusal(`Not found tablet: ${tabletId}`);
  if (!tablet.isReady) throw new Refusal('storage migrate failed, tablet is in schemachange process.');
  if (tablet.disk === disk) return tablet;
  if (tablet.pending.size > 0) throw new Refusal('could not migration because has unfinished txns.');
  if (!storage.hasRoom(disk, tablet.bytes)) throw new Refusal(`No space left to migration. tablet_id: ${tabletId}`);
  return tablet;
}

/** The snapshot is taken first, so what is loaded during the download is not in it (_do_clone, _clone_copy). */
async function download(
  life: Life,
  { tabletId, sources, pathHash, medium }: CloneRequest,
  local: Tablet | undefined,
  missing: readonly number[] | undefined,
): Promise<Tablet> {
  const { storage } = life.machine;
  const disk = local?.disk ?? (pathHash === undefined ? storage.diskFor(medium) : storage.diskAt(pathHash));
  const { host } = given(sources[0], 'a source');
  const source = life.surroundings.peers.get(host);
  const original = source?.isUp === true ? source.storage.tablets.get(tabletId) : undefined;
  const snapshot = original === undefined ? undefined : snapshotOf(original, missing);
  if (source === undefined || original === undefined || snapshot === undefined)
    throw new Refusal(`make snapshot failed. backend_ip: ${host}`);
  await copyFiles(life, source, tabletId);
  const bytes = original.rowBytes * snapshot.rowsets.flatMap(({ loads }) => loads).length;
  if (!storage.hasRoom(disk, bytes)) throw new Refusal('Disk reach capacity limit');
  const tablet = local ?? new Tablet(original.identity, disk, blankCopy(0));
  tablet.rowBytes = original.rowBytes;
  tablet.copy = cloned(tablet.copy, snapshot, Number.POSITIVE_INFINITY);
  return tablet;
}

/** Exactly the missing versions, or else all, unless there is a gap (storage/snapshot_manager.cpp, snapshot_incremental and snapshot_full). */
function snapshotOf({ copy, newest }: Tablet, missing: readonly number[] | undefined): Copy | undefined {
  if (missing !== undefined && hasSingly(copy, missing))
    return { ...copy, version: 0, rowsets: copy.rowsets.filter(({ first }) => missing.includes(first)) };
  return newest === copy.version ? copy : undefined;
}

async function copyFiles({ machine, surroundings, signal }: Life, source: Machine, tabletId: number): Promise<void> {
  await wait(surroundings.clock, surroundings.cloneMs);
  signal.throwIfAborted();
  await machine.switches.outwait('clones stall', [tabletId], signal);
  if (!source.isUp || [source, machine].some(({ switches }) => switches.has('clones fail', tabletId)))
    throw new Refusal(`download snapshot failed. backend_ip: ${source.host}`);
}

/** The missing versions are listed one by one, and no run comes near so many. */
const MOST_VERSIONS = 100_000;

function bounded(version: number): number {
  return given(version <= MOST_VERSIONS ? version : undefined, `a version below ${MOST_VERSIONS}`);
}

function msSince({ surroundings }: Life, startMs: number): number {
  return surroundings.clock.now() - startMs;
}
