/** Implements the driver's `renewSource()` and `backup()` for a backup service, with the faults that containers allow. */

import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../../../host/durations.ts';
import type { DiskCrash, Interceptor, JobRequest, SourceFault } from '../../backups/driver.ts';
import { BEGINNING, MIDDLE } from '../../backups/steps.ts';
import { FOR_A_REMOTE, remoteProgramOf } from '../file/destinations.ts';
import { viewOf } from '../file/view.ts';
import { Hold, type Reading } from './hold.ts';
import type { ComposeListings } from './listings.ts';
import type { Parts } from './parts.ts';

const { writerMs, pollMs } = durations.composeBackup;
/** The first round may have begun before the job was held. */
const ROUNDS_WHILE_HELD = 3;
/** A job that opens its files without end is held no more often than this in one run. */
const MOST_HOLDS = 100;
/** How programs say that they have not reached a server. */
const OF_THE_NETWORK = /resol|lookup|network|connect|timed? ?out|remote|upload/i;

/** The runs of one copy's job. */
export class ComposeNights {
  private readonly parts: Parts;
  private readonly listings: ComposeListings;
  /** Whether the fault of the database has taken effect in the latest run. */
  hasFaultStruck = false;
  readonly #hold: Hold;
  #fault: SourceFault | undefined;
  #interceptor: Interceptor | undefined;
  #hasWorked = false;
  /** How many rounds of writes the load has made. */
  #rounds = 0;

  constructor(parts: Parts, listings: ComposeListings) {
    this.parts = parts;
    this.listings = listings;
    this.#hold = new Hold(parts.stack, parts.layout, parts.volumes.data);
  }

  readonly renewSource = async (days: number, fault?: SourceFault): Promise<number> => {
    const { commands, database, sample, uploads, volumes } = this.parts;
    commands.day += days;
    await uploads.renew(await database.live(), commands.day);
    await sample.renew(await database.live(), commands.day);
    // A base backup would wait minutes for a slow checkpoint of the large values.
    if (!this.#hasWorked) await database.checkpoint();
    await volumes.age(days);
    if (fault === 'unreachable') await database.shutDown();
    await this.listings.begin();
    this.listings.isDisturbed = fault === 'unreachable' || fault === 'dying';
    this.#fault = fault;
    this.hasFaultStruck = fault === 'unreachable';
    return commands.day;
  };

  readonly intercept = (interceptor?: Interceptor): void => {
    this.#interceptor = interceptor;
  };

  readonly backup = async (): Promise<void> => {
    const { commands, layout, files, uploads } = this.parts;
    await this.#reach(BEGINNING);
    await this.#hold.arm();
    if (this.#fault === 'uploading') await files.startWatch(uploads.pathsToSave);
    let hasEnded = false;
    const running = commands.attempt('run').finally(() => {
      hasEnded = true;
    });
    const load = this.#fault === 'changing' ? this.#load(() => hasEnded) : undefined;
    const uploading = this.#fault === 'uploading' ? this.#upload(() => hasEnded) : undefined;
    await Promise.all([this.#inTheMiddle(() => hasEnded), load, uploading]);
    const failure = (await running).failure?.message;
    await this.fill(false);
    if (failure !== undefined && !this.#hasWorked) {
      const program = remoteProgramOf(viewOf(layout.cluster.project, layout.backup.service), layout.backup.run);
      const advice =
        program && OF_THE_NETWORK.test(failure)
          ? `. The job may call ${program}, but reaches no remote. ${FOR_A_REMOTE}`
          : '';
      throw commands.mistake(`without any fault, ${failure}${advice}`);
    }
    this.#hasWorked = true;
    if (failure !== undefined) throw new Error(failure);
  };

  readonly endFault = async (): Promise<void> => {
    await this.fill(false);
    await this.parts.database.live();
  };

  /** Kills the container of the job, and starts it again. */
  readonly killRun = async (): Promise<void> => {
    const { stack, layout, database } = this.parts;
    this.listings.isDisturbed = true;
    if (layout.backup.service === layout.node) await database.kill();
    else await stack.without([layout.backup.service], async () => {});
  };

  /** Leaves no room for backups, or gives it back. Says whether that was seen to work. */
  async fill(on: boolean): Promise<boolean> {
    const { volumes, bucket } = this.parts;
    this.listings.isDisturbed ||= on;
    await bucket?.denyUploads(on);
    if (on) return volumes.fill();
    await volumes.free();
    return true;
  }

  readonly crashDisk = async (): Promise<DiskCrash> => {
    const { database, volumes } = this.parts;
    // Variables only tell where backups may go. The first run has shown where they do.
    if (!volumes.isFolderUsed) return { states: 0, hasNoDisk: true, text: 'the backups go to a bucket' };
    this.listings.isDisturbed = true;
    const isCut = await volumes.cutPower(() => database.kill());
    const text = 'the power failed after the run, and the disk for backups lost the data that was not synced';
    return isCut
      ? { states: 1, text }
      : { states: 0, text: 'something else on this machine has synced the disk for backups' };
  };

  /** Offers a moment of the run for a fault. */
  async #reach(text: string): Promise<void> {
    const serve: JobRequest['serve'] = async (how) => {
      if (how === 'fill' && !(await this.fill(true)))
        throw this.parts.commands.mistake('the disk for backups could not be filled');
      return { status: 0, changed: [] };
    };
    await this.#interceptor?.({ text, kind: 'put', needsRoom: text === BEGINNING, serve });
  }

  async #inTheMiddle(hasEnded: () => boolean): Promise<void> {
    try {
      const reading = await this.#hold.reached(hasEnded);
      if (reading === undefined) return;
      this.listings.hasJobRead = true;
      this.hasFaultStruck ||= this.#fault !== undefined && this.#fault !== 'uploading';
      if (this.#fault === 'dying') await this.parts.database.kill();
      if (this.#fault === 'changing') await this.#change(reading);
      await this.#reach(MIDDLE);
    } finally {
      await this.#hold.release();
    }
  }

  async #change(reading: Reading): Promise<void> {
    const rounds = this.#rounds + ROUNDS_WHILE_HELD;
    const endMs = performance.now() + writerMs;
    while (this.#rounds < rounds && performance.now() < endMs) await sleep(pollMs);
    // A copy of live files is sound only by luck, for as long as the server's log reaches back to its beginning.
    if (reading === 'files' && this.parts.layout.isOffline) await this.parts.database.checkpoint();
  }

  /** Holds the job each time that it comes to the application's files, and stores an upload that it may have passed. */
  async #upload(hasEnded: () => boolean): Promise<void> {
    const { database, files, uploads } = this.parts;
    const writes: Promise<unknown>[] = [];
    try {
      const operations = await database.live();
      while (!hasEnded() && writes.length < MOST_HOLDS) {
        const path = await files.watch.heldAt();
        if (path === undefined) {
          await sleep(pollMs);
          continue;
        }
        const ids = await uploads.storeFilesBeside(path);
        const rows = Promise.allSettled(ids.map((id) => operations.write(id)));
        writes.push(rows);
        await Promise.race([rows, sleep(writerMs, undefined, { ref: false })]);
        this.hasFaultStruck = true;
        await files.watch.allow();
      }
    } finally {
      await files.watch.stop();
    }
    await Promise.all(writes);
  }

  /** The last writes come after the run, so that the loss of the disk has some to cost. */
  async #load(hasEnded: () => boolean): Promise<void> {
    const { database, sample } = this.parts;
    const operations = await database.live();
    for (; !hasEnded(); await sleep(pollMs)) {
      await sample.work(operations);
      this.#rounds += 1;
    }
    await sample.work(operations);
  }
}
