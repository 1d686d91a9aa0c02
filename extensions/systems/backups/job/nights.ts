/**
 * Implements the driver's `renewSource()` and `backup()` for a backup job file. The first moves the job's clock by some
 * days and writes a new version of the data to be saved, and the second runs the job's `backup` command.
 */

import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../../../host/durations.ts';
import type { Interceptor, SourceFault } from '../driver.ts';
import { START } from '../steps.ts';
import { CallGate, type HeldCall } from './calls/gate.ts';
import { DAY_MS, type JobClock } from './clock.ts';
import type { JobCommands } from './commands.ts';
import { entryAt } from './fence/layout.ts';
import type { Workplace } from './fence/workplace.ts';
import { bypassesLibraries } from './libfaketime.ts';
import type { JobShell } from './shell.ts';
import type { JobSource } from './sources/source.ts';
import type { JobStore } from './stores/store.ts';

/** What a job runs in. */
export interface Surroundings {
  readonly commands: JobCommands;
  readonly shell: JobShell;
  readonly clock: JobClock;
  readonly source: JobSource;
  readonly store: JobStore;
  readonly place: Workplace;
}

/** The driver's `renewSource` and `backup`. */
export class Nights {
  private readonly its: Surroundings;
  /** The first program that libfaketime cannot reach, of those whose starts were intercepted. */
  bypassing: string | undefined;
  #underWay = 0;
  #fault: SourceFault | undefined;
  #lastRequestMs = 0;
  #ofPrograms: Interceptor | undefined;
  #programsGate: CallGate | undefined;

  constructor(its: Surroundings) {
    this.its = its;
    its.store.onRequest = () => {
      this.#lastRequestMs = Date.now();
    };
  }

  readonly renewSource = async (days: number, fault?: SourceFault): Promise<number> => {
    const { clock, source, shell, store } = this.its;
    await this.#nextSecond();
    clock.advance(days);
    store.age(days);
    await source.write(clock.day, new Date(clock.nowMs), fault);
    shell.dateLocks(new Date(Date.now() - days * DAY_MS));
    this.#fault = fault;
    return clock.day;
  };

  readonly interceptPrograms = (interceptor?: Interceptor): void => {
    this.#ofPrograms = interceptor;
  };

  readonly backup = async (): Promise<void> => {
    const { clock, commands, shell, source, store } = this.its;
    commands.runs += 1;
    if (this.#underWay > 0) {
      this.#lastRequestMs = Date.now();
      await this.#nextSecond();
      clock.tick();
      shell.dateLocks(new Date(clock.nowMs));
    }
    this.#underWay += 1;
    try {
      const own = [...source.wordsForRun(), ...this.#wordsForPrograms()];
      // A command can have only one gate. A source that changes needs its own, and so do the starts of programs.
      const hasOwnGate = (this.#fault === 'changing' || this.#ofPrograms !== undefined) && own.length > 0;
      await store.backUp((ofStore) => commands.run('backup', {}, hasOwnGate ? own : [...own, ...ofStore]));
    } finally {
      this.#underWay -= 1;
      await source.endRun();
    }
  };

  #wordsForPrograms(): readonly string[] {
    if (this.#ofPrograms === undefined) return [];
    this.#programsGate ??= new CallGate(this.its.place, 'programs', { calls: ['execve'] }, (call) =>
      this.#beforeStart(call),
    );
    return this.#programsGate.words;
  }

  async #beforeStart(call: HeldCall): Promise<undefined> {
    const { path } = call.pathOf(0, undefined, 'kept');
    // A search of the PATH tries each of its folders.
    if (entryAt(this.its.place.outside(path)) === undefined) return;
    if (bypassesLibraries(this.its.place.outside(call.pathOf(0, undefined, 'followed').path)))
      this.bypassing ??= basename(path);
    this.#lastRequestMs = Date.now();
    const serve = async () => ({ status: 0, changed: [] });
    await this.#ofPrograms?.({ text: `${START}${basename(path)}`, kind: 'start', serve });
  }

  /** Where the names of backups come from the real clock, each run gets a second of its own. */
  async #nextSecond(): Promise<void> {
    if (!this.its.clock.isMoved || this.its.commands.usesRealTime)
      await sleep(
        Math.max(0, 1000 * Math.floor(this.#lastRequestMs / 1000) + durations.backups.nextSecondMs - Date.now()),
      );
  }
}
