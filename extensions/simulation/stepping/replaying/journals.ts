import type { SnapshotFolderView } from '../../../../model/views/sharedData.ts';

/** The journal of one process, with a line for each entry. It is known once that process has stopped. */
interface Journal {
  text: string;
}

/** The journals of the processes of a scenario. A new process needs the one that its metadata comes from. */
export class Journals {
  #current: Journal = { text: '' };
  readonly #snapshots = new Map<string, { readonly id: number; readonly journal: Journal }>();

  /** Snapshots that are seen for the first time are of the process that leads now. */
  noteSnapshots(folders: readonly Pick<SnapshotFolderView, 'name' | 'feJournalId'>[]): void {
    for (const { name, feJournalId: id } of folders)
      if (id > 0 && !this.#snapshots.has(name)) this.#snapshots.set(name, { id, journal: this.#current });
  }

  /** The process is about to stop. */
  keep(text: string): void {
    this.#current.text = text;
  }

  /** What is on the disk now may come from any journal. */
  loseTrack(): void {
    this.#current = { text: '' };
  }

  /** The journal of a new process that has begun after this id; undefined unless exactly one fits. */
  inheritedAt(id: number, isRestored: boolean): string | undefined {
    const ofSnapshots = [...this.#snapshots.values()].filter((each) => each.id === id).map(({ journal }) => journal);
    const [journal, other] = new Set(isRestored ? ofSnapshots : [this.#current]);
    const length = (journal?.text ?? '').split('\n').length - 1;
    this.loseTrack();
    return other === undefined && id > 0 && (isRestored ? length >= id : length === id) ? journal?.text : undefined;
  }
}
