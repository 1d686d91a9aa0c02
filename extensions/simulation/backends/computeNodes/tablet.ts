import { statusCodes } from '../../wire/messages/common.ts';
import type { Transaction } from '../../wire/messages/lake.ts';
import { Refusal } from '../refusal.ts';
import type { Folder } from './folder.ts';
import { FIRST_VERSION, logName, SHARED, versionName } from './names.ts';

/** One version of a tablet. */
export interface Metadata {
  /** The global id of the transaction that has made it, and when that was committed. */
  readonly globalId?: string | undefined;
  readonly commitSeconds: number;
  /** The objects that hold its rows. */
  readonly segments: readonly string[];
  /** The objects that a compaction has replaced in this version. */
  readonly garbage?: readonly string[] | undefined;
  /** The earlier version that a vacuum visits next. */
  readonly previousGarbageVersion?: number | undefined;
}

/** One version of several tablets, by their ids. */
export type Bundle = Readonly<Record<number, Metadata>>;

/** What a transaction does to a tablet. */
export interface Change {
  /** The objects with the rows that it has written. */
  readonly segments: readonly string[];
  /** The objects that a compaction has merged into those. */
  readonly replaced?: readonly string[];
  /** The version of another tablet that a job has rewritten into those. */
  readonly rewrittenVersion?: number;
}

/** The changes of a transaction, by the ids of their tablets. */
export type Log = Readonly<Record<number, Change>>;

/**
 * A tablet in an object store (storage/lake/tablet_manager.cpp). Its objects are named as those of StarRocks, with JSON in them.
 * Nothing is cached, so that an object which is gone is missed at once.
 */
export class LakeTablet {
  readonly id: number;
  /** That of its partition. */
  readonly folder: Folder;

  constructor(id: number, folder: Folder) {
    this.id = id;
    this.folder = folder;
  }

  /** Writes the first version, for itself or for all tablets of the partition. */
  create(isShared: boolean): Promise<void> {
    const empty: Metadata = { commitSeconds: 0, segments: [] };
    return this.folder.write(versionName(isShared ? SHARED : this.id, FIRST_VERSION), empty);
  }

  /**
   * A version, from its own object or else from the shared one; undefined when it is not there.
   * @param by only a version that this transaction has made counts
   * @throws Refusal when the shared object is there, and lacks this tablet
   */
  async find(version: number, by?: Transaction): Promise<Metadata | undefined> {
    const found = (await this.folder.find<Metadata>(versionName(this.id, version))) ?? (await this.#shared(version));
    const [made, wanted] = [found?.globalId, by && globalIdOf(by)];
    return made === undefined || wanted === undefined || made === wanted ? found : undefined;
  }

  /** A version. @throws Refusal when it is not there */
  async get(version: number): Promise<Metadata> {
    return (await this.find(version)) ?? this.folder.missing(versionName(this.id, version));
  }

  /** The rows of a version. @throws Refusal when an object of it is missing */
  async rowsAt(version: number): Promise<readonly string[]> {
    const read = async (name: string) => (await this.folder.find<string[]>(name)) ?? this.folder.missing(name);
    return (await Promise.all((await this.get(version)).segments.map(read))).flat();
  }

  /** The names of the objects that make up a version. @throws Refusal when one is missing */
  async objectsAt(version: number): Promise<readonly string[]> {
    const [stored, own] = [await this.folder.names(), versionName(this.id, version)];
    const names = [stored.includes(own) ? own : versionName(SHARED, version), ...(await this.get(version)).segments];
    return names.map((name) => (stored.includes(name) ? name : this.folder.missing(name)));
  }

  /**
   * What a transaction has written for it; undefined when there is no log.
   * @throws Refusal when a combined log lacks this tablet
   */
  async writtenBy(transaction: Transaction): Promise<Change | undefined> {
    const log = await this.folder.find<Log>(logName(this.id, transaction));
    return log && this.#partOf(log, statusCodes.internalError);
  }

  async #shared(version: number): Promise<Metadata | undefined> {
    const name = versionName(SHARED, version);
    if (version === FIRST_VERSION) return this.folder.find<Metadata>(name);
    const bundle = await this.folder.find<Bundle>(name);
    return bundle && this.#partOf(bundle, statusCodes.corruption);
  }

  #partOf<Part>(shared: Readonly<Record<number, Part>>, code: number): Part {
    const part = shared[this.id];
    if (part === undefined) throw new Refusal(`a shared object has nothing of tablet ${this.id}`, code);
    return part;
  }
}

/** As it is stored. A frontend that has no global ids sends 0. */
export function globalIdOf({ globalId = 0n }: Transaction): string | undefined {
  return globalId > 0n ? String(globalId) : undefined;
}
