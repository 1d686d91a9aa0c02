/**
 * Implements the driver's `restoreThrough()` for a backup job file. It runs the job's `restore`, and lets the kit fail
 * each request to a bucket, each read of a folder with backups, and each write to the disk of the restore.
 */

import { basename, relative } from 'node:path';
import { messageOf } from '../../../../fixtures/errors.ts';
import type { Interceptor, JobRequest, TriedRestore } from '../driver.ts';
import { type CallAnswer, CallGate, type HeldCall } from './calls/gate.ts';
import { changingCalls, openedBy, openingCalls, operationOf, readingCalls } from './calls/operations.ts';
import { errorNumbers } from './calls/relay.ts';
import { entryAt } from './fence/layout.ts';
import { isWithin } from './fence/mirror.ts';
import type { Listings } from './listings.ts';
import type { Surroundings } from './nights.ts';
import { RANDOM_SUFFIX } from './stores/folderStore.ts';

/** Pipes and sockets have no path, and these paths lead to no disk. */
const ON_A_DISK = /^\/(?!dev\/|proc\/|sys\/|memfd:)/;

type Operation = Omit<JobRequest, 'serve'>;

/** One for each open job. */
export class FailingRestores {
  private readonly its: Surroundings;
  private readonly listings: Listings;
  private readonly hasGate: boolean;
  #interceptor: Interceptor | undefined;
  #gate: CallGate | undefined;

  /** @param hasGate whether the machine lets the kit hold file operations. Otherwise only requests can fail. */
  constructor(its: Surroundings, listings: Listings, hasGate: boolean) {
    this.its = its;
    this.listings = listings;
    this.hasGate = hasGate;
  }

  readonly restore = async (id: string, interceptor: Interceptor): Promise<TriedRestore> => {
    const { place, store } = this.its;
    const watched = { calls: [...changingCalls.calls, ...readingCalls.calls] };
    if (this.hasGate) this.#gate ??= new CallGate(place, 'restores', watched, (call) => this.#before(call));
    this.#interceptor = interceptor;
    store.members.intercept(interceptor);
    try {
      // A command can have only one gate, so the words of the store are left out.
      return await this.listings.restoreBy(id, (command) => store.backUp(() => command(this.#gate?.words ?? [])));
    } catch (error) {
      return { failure: messageOf(error) };
    } finally {
      store.members.intercept();
      this.#interceptor = undefined;
    }
  };

  async #before(call: HeldCall): Promise<CallAnswer> {
    const operation = this.#operationOf(call);
    let answer: CallAnswer;
    const serve: JobRequest['serve'] = async (how) => {
      if (how !== 'pass') answer = how === 'fill' ? 'ENOSPC' : 'EIO';
      return { status: answer === undefined ? 0 : errorNumbers[answer], changed: [] };
    };
    if (operation) await this.#interceptor?.({ ...operation, serve });
    return answer;
  }

  /** What a restore changes in the store, such as a lock, always works. */
  #operationOf(call: HeldCall): Operation | undefined {
    const { place, store } = this.its;
    const folder = store.variables.BACKUP_DIR;
    const exists = (path: string): boolean => entryAt(place.outside(path)) !== undefined;
    const isStored = (path: string): boolean => folder !== undefined && isWithin(path, folder);
    const change = operationOf(call, exists);
    if (change !== undefined) {
      const { verb, path } = change;
      const text = `${verb} ${basename(path).replace(RANDOM_SUFFIX, 'XXXXXX')}`;
      const needsRoom = verb === 'write' || verb === 'mkdir';
      return ON_A_DISK.test(path) && !isStored(path) ? { text, kind: 'put', needsRoom } : undefined;
    }
    const verb = readingCalls.calls.includes(call.name) ? 'read' : openingCalls.calls.includes(call.name) && 'open';
    if (!verb || folder === undefined) return undefined;
    const path = verb === 'read' ? call.fileOf(0) : openedBy(call).path;
    return isStored(path) && exists(path)
      ? { text: `${verb} ${relative(folder, path) || '.'}`, kind: 'read' }
      : undefined;
  }
}
