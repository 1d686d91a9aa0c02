import { TargetError } from '../../../adapter.ts';
import { type Pool, withWire } from '../../connection/pool.ts';
import { isSharedOn } from '../discovery.ts';
import type { FaultInjector } from '../faultInjector.ts';
import { awaitHealth } from '../health.ts';
import { databasesOf, dropDatabase, removeLeftovers } from '../homes.ts';
import type { ManifestPlace } from '../manifest.ts';
import { leftoversText } from '../message.ts';
import { livingRuns } from '../presence.ts';
import { profileOfRelease } from '../profileInForce.ts';
import type { TargetClock } from '../targetClock.ts';
import { readFormer } from './formerFiles.ts';
import { itemText } from './items.ts';
import { LeftFaults } from './leftFaults.ts';
import { type Note, noteIn } from './notes.ts';
import { type Duty, dutiesOf, textsOf, type Undone, undoAll } from './putBack.ts';

/** Where killed runs are looked for. */
export interface Scene {
  readonly pool: Pool;
  readonly clock: TargetClock;
  /** The user's state folder. */
  readonly memory: ManifestPlace | undefined;
  readonly faults: FaultInjector | undefined;
  readonly tell: (line: string) => void;
}

/**
 * Puts back what killed runs have changed, drops their databases, and says so. Runs that are alive are left alone.
 * @returns who has the configuration changed right now, in words; undefined when nobody has
 * @throws TargetError when something cannot be put back, after all else was
 */
export async function clearUpKilledRuns(scene: Scene): Promise<string | undefined> {
  const { pool, clock, memory, tell } = scene;
  const names = await withWire(pool, databasesOf);
  const former = readFormer(memory);
  const living = await withWire(pool, (wire) => livingRuns(wire, names, clock() / 1000, former.killed));
  const notes = names.flatMap((name) => noteIn(name) ?? []);
  const inUse = notes.filter(({ run }) => living.has(run));
  // What a living run has set since is put back when that one has ended.
  const left = notes.filter((note) => !inUse.some((other) => itemText(other) === itemText(note)));
  const leftFaults = new LeftFaults(names, living);
  await undoAround(scene, [...dutiesIn(left), ...former.duties], () => heal(scene, leftFaults));
  if (former.failure !== undefined) throw former.failure;
  const done = names.filter((name) => !leftFaults.kept.includes(name));
  const removed = leftoversText(await withWire(pool, (wire) => removeLeftovers(wire, done, living)));
  if (removed !== '') tell(removed);
  return inUse[0] === undefined ? former.tuner : `the run tabletproof_${inUse[0].run}`;
}

function dutiesIn(notes: readonly Note[]): readonly Duty[] {
  return [...new Set(notes.map(({ run }) => run))].flatMap((run) => {
    const own = notes.filter((note) => note.run === run);
    return dutiesOf(own, (wire, { database }) => dropDatabase(wire, database));
  });
}

/** Ends the faults that killed runs have left. The frontend needs some heartbeats to notice that a backend is back. */
async function heal({ pool, faults, tell }: Scene, left: LeftFaults): Promise<void> {
  await faults?.heal();
  await withWire(pool, async (wire) => {
    await left.end(wire, faults, tell);
    if (faults !== undefined && !(await isSharedOn(wire))) await awaitHealth(wire, profileOfRelease(''));
  });
}

/** Healing may fail or take minutes, so it comes after a first attempt. A backend that is paused can be told nothing before it. */
async function undoAround({ pool, tell }: Scene, duties: readonly Duty[], between: () => Promise<void>): Promise<void> {
  const first = await undoAll(pool, duties);
  tellOf(first, tell);
  await between();
  const failed = first.filter(({ kind }) => kind === 'failed').map(({ undo }) => undo);
  const second = await undoAll(
    pool,
    duties.filter((duty) => failed.includes(duty)),
  );
  tellOf(second, tell);
  const failures = textsOf(second, 'failed');
  if (failures.length > 0) throw new TargetError('unable', `after a run that was killed, ${failures.join('. ')}`);
}

function tellOf(results: readonly Undone[], tell: Scene['tell']): void {
  const texts = textsOf(results, 'put back');
  if (texts.length > 0) tell(`put back what a killed run had changed: ${texts.join(', ')}`);
  for (const line of textsOf(results, 'left')) tell(line);
}
