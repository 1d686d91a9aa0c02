import { media, type TaskResult } from '../wire/messages/agent.ts';
import { copyFiles } from './download.ts';
import type { Life, Machine } from './machine.ts';
import { Refusal } from './refusal.ts';
import type { Disk, Tablet } from './tablet.ts';

/**
 * Works on a tablet that no migration may move meanwhile, or moves one that nothing else works on (storage/tablet.cpp, check_migrate).
 * @throws Refusal when the other has begun first
 */
export async function using<T>({ signal }: Life, tablet: Tablet, moves: boolean, work: () => Promise<T>): Promise<T> {
  if ([...tablet.users].some((other) => !other.signal.aborted && (moves || other.moves)))
    throw new Refusal(moves ? 'Fail to get lock' : 'tablet is doing disk balance');
  const user = { moves, signal };
  tablet.users.add(user);
  return work().finally(() => tablet.users.delete(user));
}

/** Moves a tablet to a disk of another medium (agent/agent_task.cpp, run_storage_medium_migrate_task). */
export async function changeMedium(life: Life, tabletId: number, medium: number): Promise<TaskResult> {
  const { storage } = life.machine;
  if (tabletOn(life.machine, tabletId).disk.medium === media[medium]) return {};
  const disk = storage.diskFor(medium);
  if (disk.medium !== media[medium]) throw new Refusal('available storage medium type count is less than 1');
  return migrate(life, tabletId, disk);
}

/** Moves a tablet to another disk of its backend (storage/task/engine_storage_migration_task.cpp). */
export async function migrate(life: Life, tabletId: number, disk: Disk): Promise<TaskResult> {
  const { clock } = life.context;
  const [startMs, tablet] = [clock.now(), tabletOn(life.machine, tabletId)];
  if (!tablet.isReady) throw new Refusal('storage migrate failed, tablet is in schemachange process.');
  const moved = tablet.disk === disk ? tablet : await using(life, tablet, true, () => move(life, tablet, disk));
  return { tablets: [moved.info()], copiedBytes: moved.bytes, copyMs: clock.now() - startMs };
}

async function move(life: Life, tablet: Tablet, disk: Disk): Promise<Tablet> {
  const { machine } = life;
  const { copy, identity } = tablet;
  expectMovable(machine, tablet, disk);
  await copyFiles(life, machine, identity.tabletId);
  expectMovable(machine, tablet, disk);
  if (tabletOn(machine, identity.tabletId) !== tablet || tablet.newest !== copy.version)
    throw new Refusal('Version does not match');
  const moved = tablet.copiedTo(disk, copy);
  for (const each of [tablet.disk, disk]) machine.storage.willChange(each, identity.tabletId, life.context.clock.now());
  machine.storage.drop(tablet, false);
  machine.storage.tablets.set(identity.tabletId, moved);
  return moved;
}

function expectMovable({ storage }: Machine, tablet: Tablet, disk: Disk): void {
  if (tablet.pending.size + tablet.writers.size > 0)
    throw new Refusal('could not migration because has unfinished txns.');
  if (tablet.newest > tablet.copy.version) throw new Refusal('Fail to capture consistent rowsets');
  if (!storage.hasRoom(disk, tablet.bytes))
    throw new Refusal(`No space left to migration. tablet_id: ${tablet.identity.tabletId}`);
}

function tabletOn({ storage }: Machine, tabletId: number): Tablet {
  const tablet = storage.tablets.get(tabletId);
  if (tablet === undefined) throw new Refusal(`Not found tablet: ${tabletId}`);
  return tablet;
}
