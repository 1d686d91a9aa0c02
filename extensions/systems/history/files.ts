/** Stores the histories of a run in its report, as JSON lines, while it goes on. */
import type { Shard } from '../../../engine/search/index.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import type { OutputFolder } from '../../../fixtures/outputFolder.ts';
import { HISTORY_FOLDER } from '../../../reports/cases/histories.ts';
import { inReport } from '../../../reports/folders/report.ts';
import type { HistoryEvent } from './events.ts';

/** Of the histories that the report does not cite, the oldest are removed beyond this size. */
const MOST_SPARE_BYTES = 256 * 2 ** 20;
const BUFFERED_BYTES = 64 * 1024;

/** Where histories go. */
export interface HistoryPlace {
  /** The folder of the report. Without it nothing is stored. */
  readonly out?: string | undefined;
  readonly shard?: Shard | undefined;
}

interface Stored {
  buffer: string;
  bytes: number;
  isCited: boolean;
  isClosed: boolean;
}

/** The histories of one run. The run keeps the folder of its report open for as long as they grow. */
export class HistoryFiles {
  readonly place: HistoryPlace;
  private readonly mostSpareBytes: number;
  /** Why one could not be written. */
  problem: string | undefined;
  readonly #files = new Map<string, Stored>();
  readonly #shown = new Set<string>();
  #count = 0;

  constructor(place: HistoryPlace, mostSpareBytes = MOST_SPARE_BYTES) {
    this.place = place;
    this.mostSpareBytes = mostSpareBytes;
  }

  /** Those that are there, by their paths within the report. */
  get names(): readonly string[] {
    return [...this.#files.keys()];
  }

  /** Begins a history, and gives its path within the report. The first one removes those of the last run. */
  begin(): string {
    const { out, shard } = this.place;
    this.#count += 1;
    const name = `${HISTORY_FOLDER}/${shard ? `shard${shard.index}-` : ''}${this.#count}.jsonl`;
    if (this.#count === 1) this.#remove((path) => path.startsWith(`${HISTORY_FOLDER}/`));
    if (out !== undefined) this.#files.set(name, { buffer: '', bytes: 0, isCited: false, isClosed: false });
    return name;
  }

  append(name: string, event: HistoryEvent): void {
    const file = this.#files.get(name);
    if (file === undefined) return;
    file.buffer += `${JSON.stringify(event)}\n`;
    // Writing at a fault would delay what the kit does next.
    const isDue = event.type === 'opened' || event.type === 'ended' || event.type === 'closed';
    if (isDue || file.buffer.length > BUFFERED_BYTES) this.#flush(name, file);
    file.isClosed = event.type === 'closed';
    if (file.isClosed) this.#prune();
  }

  /** Stores a whole history if it is the first to show one of these things. A simulation can make any other again. */
  storeIfFirst(name: string, text: string, shown: readonly string[]): void {
    this.keepFirst(name, shown);
    const file = this.#files.get(name);
    if (file?.isCited) this.#flush(name, Object.assign(file, { buffer: text, isClosed: true }));
    else this.#files.delete(name);
  }

  /** Writes what is still buffered, since a report cites it. */
  flush(name: string): void {
    const file = this.#files.get(name);
    if (file !== undefined) this.#flush(name, file);
  }

  /** Keeps a history for good if it is the first to show one of these things. */
  keepFirst(name: string, shown: readonly string[]): void {
    const file = this.#files.get(name);
    if (file !== undefined) file.isCited ||= shown.some((each) => !this.#shown.has(each));
    for (const each of shown) this.#shown.add(each);
  }

  #flush(name: string, file: Stored): void {
    this.#attempt((report) => report.append(name, file.buffer));
    [file.bytes, file.buffer] = [file.bytes + file.buffer.length, ''];
  }

  #prune(): void {
    let bytes = 0;
    for (const [name, file] of [...this.#files].reverse()) {
      if (file.isCited || !file.isClosed) continue;
      bytes += file.bytes;
      if (bytes > this.mostSpareBytes && this.#files.delete(name)) this.#remove((path) => path === name);
    }
  }

  #remove(isChosen: (path: string) => boolean): void {
    this.#attempt((report) => report.remove(isChosen));
  }

  /** Thrown from here, an error would pass for one of the driver. Nothing is written after it, so no history has a gap. */
  #attempt(work: (report: OutputFolder) => void): void {
    try {
      if (this.place.out !== undefined && this.problem === undefined) inReport(this.place.out, work);
    } catch (error) {
      this.problem = `a history could not be stored: ${messageOf(error)}`;
    }
  }
}
