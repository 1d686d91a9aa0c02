import type { Obeys } from '../../../model/commands/switches.ts';
import type { CloneRequest, TaskResult } from '../wire/messages/agent.ts';
import { copyFiles } from './download.ts';
import type { Life } from './machine.ts';
import { migrate, using } from './migration.ts';
import { given, Refusal } from './refusal.ts';
import { dropRulesOf } from './releases.ts';
import type { Disk, Tablet } from './tablet.ts';

/** What switches do to clones. */
export type ObeyedByClones = Obeys<'clone', { 'clones fail': true; 'clones stall': true }>;

/** Copies a tablet from another backend, or the versions that the local one lacks (storage/task/engine_clone_task.cpp). */
export function clone(life: Life, request: CloneRequest): Promise<TaskResult> {
  const { tabletId, isLocal, pathHash } = request;
  return isLocal === true ? migrate(life, tabletId, life.machine.storage.diskAt(pathHash)) : fetchCopy(life, request);
}

async function fetchCopy(life: Life, request: CloneRequest): Promise<TaskResult> {
  const { storage } = life.machine;
  const { witness, peers } = life.context;
  const startMs = life.context.clock.now();
  const version = request.version ?? 0;
  const sourceId = peers.get(request.sources[0]?.host ?? '')?.id;
  if (sourceId !== undefined)
    witness.note(life.machine, request.tabletId, { saw: 'cloneOrder', version, sourceId: String(sourceId) });
  const local = storage.tablets.get(request.tabletId);
  const formerBytes = local?.bytes ?? 0;
  const tablet = await (local
    ? using(life, local, false, () => repair(life, request, local))
    : copyWhole(life, request));
  // _set_tablet_info
  const isStale = tablet.copy.version < version;
  if (isStale && tablet !== local && !dropRulesOf(life.context.version).keepsStaleClone) storage.drop(tablet, false);
  else {
    witness.holds(life.machine, tablet);
    storage.willChange(tablet.disk, request.tabletId, life.context.clock.now());
    storage.tablets.set(request.tabletId, tablet);
  }
  if (isStale) throw new Refusal('new version less than committed version');
  return { tablets: [tablet.info()], copiedBytes: tablet.bytes - formerBytes, copyMs: msSince(life, startMs) };
}

async function repair(life: Life, request: CloneRequest, local: Tablet): Promise<Tablet> {
  const version = bounded(request.version ?? 0);
  const missing = local.missing(version, sourceOf(life, request).original);
  if (missing.length === 0) return local;
  const { snapshot, original } = await download(life, request, local.disk, missing);
  local.rowBytes = original.rowBytes;
  life.machine.storage.willChange(local.disk, request.tabletId, life.context.clock.now());
  local.load(snapshot, version);
  if (life.machine.storage.tablets.get(request.tabletId) !== local)
    throw new Refusal('clone success, but get tablet info failed.');
  return local;
}

async function copyWhole(life: Life, request: CloneRequest): Promise<Tablet> {
  const { storage } = life.machine;
  const disk = request.pathHash === undefined ? storage.diskFor(request.medium) : storage.diskAt(request.pathHash);
  storage.purge(request.tabletId);
  const { snapshot, original } = await download(life, request, disk);
  return original.copiedTo(disk, snapshot.copy);
}

function sourceOf({ context }: Life, { sources, tabletId }: CloneRequest) {
  const { host } = given(sources[0], 'a source');
  const source = context.peers.get(host);
  return { host, source, original: source?.isUp === true ? source.storage.tablets.get(tabletId) : undefined };
}

/** The snapshot is taken first, so what is loaded during the download is not in it (_do_clone, _clone_copy). */
async function download(life: Life, request: CloneRequest, disk: Disk, missing?: readonly number[]) {
  const { host, source, original } = sourceOf(life, request);
  const snapshot = original?.snapshot(missing);
  if (source === undefined || original === undefined || snapshot === undefined)
    throw new Refusal(`make snapshot failed. backend_ip: ${host}`);
  life.context.onSnapshot?.(snapshot);
  await copyFiles(life, source, request.tabletId);
  const bytes = original.rowBytes * snapshot.copy.rowsets.flatMap(({ loads }) => loads).length;
  if (!life.machine.storage.hasRoom(disk, bytes)) throw new Refusal('Disk reach capacity limit');
  return { snapshot, original };
}

/** The missing versions are listed one by one, and no run comes near so many. */
const MOST_VERSIONS = 100_000;

function bounded(version: number): number {
  return given(version <= MOST_VERSIONS ? version : undefined, `a version below ${MOST_VERSIONS}`);
}

function msSince({ context }: Life, startMs: number): number {
  return context.clock.now() - startMs;
}
