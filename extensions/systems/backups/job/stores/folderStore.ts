/**
 * Implements `JobStore` for a backup job that saves to a local folder. It intercepts the system calls that change the
 * folder and treats each like a request to a bucket, so that the kit can fail it, or kill the job before it.
 */

import { mkdtempSync, renameSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { straceObstacle } from '../../../../host/fileSystem/index.ts';
import { Denials } from '../../denials.ts';
import type { Interceptor, JobRequest, Served } from '../../driver.ts';
import { type CallAnswer, CallGate, type HeldCall } from '../calls/gate.ts';
import { changingCalls, type FileOperation, openedBy, openingCalls, operationOf } from '../calls/operations.ts';
import { errorNumbers } from '../calls/relay.ts';
import type { JobClock } from '../clock.ts';
import { entryAt } from '../fence/layout.ts';
import { isWithin, pathsIn } from '../fence/mirror.ts';
import type { Workplace } from '../fence/workplace.ts';
import { pathRoles } from '../file.ts';
import type { Variables } from '../sources/source.ts';
import { filesIn } from '../sources/versions.ts';
import { FolderTree } from './folderTree.ts';
import { PowerCuts } from './powerCuts.ts';
import { compressedSize, type JobStore, LEAST_BACKUP_BYTES, type PrefixedRun, type StoreChanges } from './store.ts';

/** The suffixes that `mktemp` and rsync give temporary files. They would make each run's operations look new. */
export const RANDOM_SUFFIX =
  /(?<=(^|\/)\.[^/]+\.)[A-Za-z\d]{6}$|(?<=[._-])(?=[a-z\d]*[A-Z])[A-Za-z\d]{6,10}(?=$|[./])/g;

/** Holds each change of the folder until the kit has decided about it. */
export class FolderStore implements JobStore {
  private readonly place: Workplace;
  private readonly clock: JobClock;
  readonly without: Readonly<Record<string, string>>;
  readonly variables: Variables;
  readonly faults = ['refuse', 'refuse-retries', 'refuse-rest', 'full-disk', 'kill', 'power', 'overlap'] as const;
  readonly description = '$BACKUP_DIR (for a folder at a fixed path, add `paths: {/backup: $BACKUP_DIR}`)';
  readonly members: JobStore['members'];
  onRequest = (): void => {};
  readonly #tree: FolderTree;
  /** Where the job finds the folder. */
  readonly #shownPath: string;
  readonly #denials = new Denials();
  readonly #power: PowerCuts;
  readonly #changesGate: CallGate;
  readonly #readsGate: CallGate;
  #interceptor: Interceptor | undefined;
  #read: string[] = [];
  #hasWritten = false;
  #runsUnderWay = 0;
  /** While the disk is full: how many bytes it holds. What the job removes then makes room again. */
  #capacity: number | undefined;

  private constructor(place: Workplace, clock: JobClock, without: Readonly<Record<string, string>>) {
    this.place = place;
    this.clock = clock;
    this.without = without;
    this.#tree = new FolderTree(place.folder('store'));
    this.#shownPath = place.fixedPathOf(pathRoles.store) ?? this.#tree.path;
    this.variables = { BACKUP_DIR: this.#shownPath };
    this.#power = new PowerCuts(this.#tree.path, this.#shownPath, place);
    // A clean-up lists the folder before it looks at the times of the files.
    if (clock.library) place.beforeListing = (folder) => this.#beforeListing(folder);
    this.#changesGate = new CallGate(place, 'changes', changingCalls, (call) => this.#beforeChange(call));
    this.#readsGate = new CallGate(place, 'opens', openingCalls, (call) => this.#beforeOpen(call));
    this.members = {
      ...this.#denials.faults,
      storesFiles: true,
      intercept: (interceptor) => {
        this.#interceptor = interceptor;
        this.#capacity = undefined;
      },
      recordDisk: () => this.#power.record(),
      crashDisk: (choice) => {
        const crash = this.#power.crash(choice);
        this.#dateNewFiles();
        return crash;
      },
    };
  }

  static async start(place: Workplace, clock: JobClock): Promise<FolderStore> {
    const obstacle = await straceObstacle();
    const store = new FolderStore(place, clock, obstacle === undefined ? {} : { power: obstacle });
    if (store.#shownPath !== store.#tree.path) await place.overlay?.attach(store.#tree.path, store.#shownPath);
    return store;
  }

  get names(): readonly string[] {
    return this.#tree.files;
  }

  get hasEnoughData(): boolean {
    const sizes = [...filesIn(this.#tree.path).values()].map(compressedSize);
    return sizes.reduce((sum, size) => sum + size, 0) >= LEAST_BACKUP_BYTES;
  }

  get isEmptied(): boolean {
    return this.#hasWritten && this.names.length === 0;
  }

  async whileEmpty(work: () => Promise<unknown>): Promise<void> {
    const { path } = this.#tree;
    const newFolder = (): string => mkdtempSync(join(this.place.folder('aside'), 'store-'));
    // The folder itself stays, since it may be mounted at a fixed path.
    const moveAll = (from: string, to: string): void => {
      for (const each of pathsIn(from)) renameSync(each, join(to, basename(each)));
    };
    const aside = newFolder();
    moveAll(path, aside);
    await work().finally(() => {
      moveAll(path, newFolder());
      moveAll(aside, path);
    });
  }

  async backUp(launch: PrefixedRun<unknown>): Promise<void> {
    this.#dateNewFiles();
    this.#runsUnderWay += 1;
    try {
      await launch([...this.#power.wordsForRun(), ...this.#changesGate.words]);
    } finally {
      this.#runsUnderWay -= 1;
      this.#dateNewFiles();
    }
  }

  async watchReads(launch: PrefixedRun<unknown>, read: string[]): Promise<void> {
    this.#read = read;
    await launch(this.#readsGate.words).finally(() => {
      this.#read = [];
    });
  }

  takeChanges(): StoreChanges {
    return this.#tree.takeChanges();
  }

  age(days: number): void {
    const { horizonDays, offsetMs, agedMs, library } = this.clock;
    if (days > 0 && library === undefined) this.#tree.age(agedMs, horizonDays > 0 && days > horizonDays ? offsetMs : 0);
  }

  #dateNewFiles(): void {
    if (this.clock.library) this.#tree.dateNewFiles(this.clock.offsetMs);
  }

  #beforeListing(folder: string): void {
    if (this.#runsUnderWay > 0 && this.#nameOf(folder) !== undefined) this.#dateNewFiles();
  }

  /** The path from the folder, if it lies in the folder. */
  #nameOf(path: string | undefined): string | undefined {
    return path !== undefined && isWithin(path, this.#shownPath) ? relative(this.#shownPath, path) : undefined;
  }

  #beforeOpen(call: HeldCall): CallAnswer {
    const { path, links } = openedBy(call);
    this.#read.push(...[path, ...links].flatMap((each) => this.#nameOf(each) ?? []));
    return undefined;
  }

  #beforeChange(call: HeldCall): CallAnswer | Promise<CallAnswer> {
    const exists = (path: string): boolean => entryAt(join(this.#tree.path, this.#nameOf(path) ?? '')) !== undefined;
    const operation = operationOf(call, exists);
    if (operation === undefined || (this.#nameOf(operation.path) ?? this.#nameOf(operation.from)) === undefined) return;
    this.onRequest();
    this.#hasWritten ||= operation.verb === 'write';
    return this.#request(operation);
  }

  async #request(operation: FileOperation): Promise<CallAnswer> {
    const { verb, path, from } = operation;
    const shown = (each: string): string =>
      (this.#nameOf(each) ?? '(elsewhere)').replace(RANDOM_SUFFIX, 'XXXXXX') || '.';
    const text = `${verb} ${from === undefined ? '' : `${shown(from)} to `}${shown(path)}`;
    const needsRoom = verb === 'write' || verb === 'mkdir';
    // An operation that is not served belongs to a job that is being killed, and must not happen.
    let answer: CallAnswer = 'EIO';
    const serve: JobRequest['serve'] = async (how): Promise<Served> => {
      answer = how === 'refuse' ? 'EIO' : this.#answerTo(operation, needsRoom, how === 'fill');
      return answer === undefined ? { status: 0, changed: [] } : { status: errorNumbers[answer], changed: [] };
    };
    const request: JobRequest = {
      text,
      kind: verb === 'remove' ? 'delete' : 'put',
      ...(needsRoom && { needsRoom }),
      serve,
    };
    await (this.#interceptor?.(request) ?? serve('pass'));
    return answer;
  }

  /** Denied uploads are a disk without room, on which names can still change. */
  #answerTo({ verb, path }: FileOperation, needsRoom: boolean, isFull: boolean): CallAnswer {
    this.#capacity = isFull ? (this.#capacity ?? this.#tree.usedBytes) : undefined;
    if (verb === 'remove') return this.#denials.refuses('delete', [path]) ? 'EACCES' : undefined;
    if (!needsRoom) return undefined;
    const hasRoom = this.#capacity === undefined || this.#tree.usedBytes < this.#capacity;
    return hasRoom && !this.#denials.refuses('put', [path]) ? undefined : 'ENOSPC';
  }
}
