import { createHash } from 'node:crypto';
import type { PublishRequest, VacuumRequest } from '../messages/lake.ts';
import type { Folder } from './folder.ts';

/** One version of a tablet. */
interface Metadata {
  /** The transaction that has made it, and when that was committed; 0 for the first version. */
  readonly transactionId: number;
  readonly commitSeconds: number;
  /** The objects that hold its rows. */
  readonly segments: readonly string[];
}

/**
 * A tablet in an object store (storage/lake). It has objects for rows, transactions and versions, named as those of StarRocks, with
 * JSON in them. Nothing is cached, so that an object which is gone is missed at once.
 */
export class LakeTablet {
  readonly #folder: Folder;
  readonly #name: string;

  constructor(id: number, folder: Folder) {
    this.#folder = folder;
    this.#name = hex(id);
  }

  /** Writes the first version, which is empty. */
  create(): Promise<void> {
    return this.#put(1, { transactionId: 0, commitSeconds: 0, segments: [] });
  }

  /** Stores rows, and the log that names them (delta_writer.cpp). */
  async write(transactionId: number, rows: readonly string[]): Promise<void> {
    // A restored cluster uses the ids of transactions again.
    const id = createHash('md5')
      .update([transactionId, ...rows].join())
      .digest('hex');
    const segments = rows.length === 0 ? [] : [`data/${this.#name}_${id}.dat`];
    for (const segment of segments) await this.#folder.write(segment, JSON.stringify(rows));
    await this.#folder.write(this.#log(transactionId), JSON.stringify(segments));
  }

  /**
   * Applies the logs of transactions to a version, and writes the last of the new ones. It may be asked again when the logs are gone
   * (transactions.cpp).
   * @throws Refusal when the version or a log is missing
   */
  async publish({ baseVersion, newVersion, transactions }: PublishRequest): Promise<void> {
    const { id: transactionId = 0, commitSeconds = 0 } = transactions.at(-1) ?? {};
    const isApplied = (await this.#folder.find(this.#log(transactionId))) === undefined;
    if (isApplied && (await this.#find(newVersion))?.transactionId === transactionId) return;
    const segments = [...(await this.#get(baseVersion)).segments];
    for (const { id } of transactions) segments.push(...JSON.parse(await this.#folder.read(this.#log(id))));
    await this.#put(newVersion, { transactionId, commitSeconds, segments });
    // Of several at once the frontend has the logs deleted later.
    if (transactions.length === 1) await this.deleteLog(transactionId);
  }

  /** Removes what a transaction has written. */
  async abort(transactionId: number): Promise<void> {
    await this.#folder.remove(JSON.parse((await this.#folder.find(this.#log(transactionId))) ?? '[]'));
    await this.deleteLog(transactionId);
  }

  /** Removes the log of a transaction. */
  deleteLog(transactionId: number): Promise<void> {
    return this.#folder.remove([this.#log(transactionId)]);
  }

  /** The rows of a version. @throws Refusal when an object of it is missing */
  async rowsAt(version: number): Promise<readonly string[]> {
    const { segments } = await this.#get(version);
    const texts = await Promise.all(segments.map((segment) => this.#folder.read(segment)));
    return texts.flatMap((text): readonly string[] => JSON.parse(text));
  }

  /**
   * Removes the versions before the one to retain, if that was committed before the time of grace. Nothing is ever compacted, so no rows
   * become garbage (vacuum.cpp, collect_files_to_vacuum).
   * @param oldest no version before it is left
   * @returns the oldest version that is left now; undefined when it is too early
   */
  async vacuum(request: VacuumRequest, oldest: number): Promise<number | undefined> {
    const { minRetainVersion: kept, graceSeconds, retained = [] } = request;
    const metadata = await this.#find(kept);
    if (metadata === undefined || (graceSeconds > 0 && metadata.commitSeconds >= graceSeconds)) return undefined;
    for (let version = Math.max(1, oldest); version < kept; version += 1)
      if (!retained.includes(version)) await this.#folder.remove([this.#version(version)]);
    return kept;
  }

  /** Removes all of its objects. */
  async delete(): Promise<void> {
    for (const kind of ['data', 'log', 'meta']) await this.#folder.clear(`${kind}/${this.#name}_`);
  }

  #put(version: number, metadata: Metadata): Promise<void> {
    return this.#folder.write(this.#version(version), JSON.stringify(metadata));
  }

  async #get(version: number): Promise<Metadata> {
    return JSON.parse(await this.#folder.read(this.#version(version)));
  }

  async #find(version: number): Promise<Metadata | undefined> {
    const text = await this.#folder.find(this.#version(version));
    return text === undefined ? undefined : JSON.parse(text);
  }

  #version(version: number): string {
    return `meta/${this.#name}_${hex(version)}.meta`;
  }

  #log(transactionId: number): string {
    return `log/${this.#name}_${hex(transactionId)}.log`;
  }
}

function hex(number: number): string {
  return number.toString(16).toUpperCase().padStart(16, '0');
}
