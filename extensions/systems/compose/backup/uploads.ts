/**
 * Stores files as an application does: first the file, and then the row that names it. Whatever moment a backup has of
 * the database, each row in it must therefore have its file.
 */

import { randomBytes } from 'node:crypto';
import { counted } from '../../../../model/util/words.ts';
import type { Comparison } from '../../backups/job/sources/source.ts';
import type { Operations } from '../../clients/client.ts';
import { uploadIdOf } from './sample.ts';

/**
 * Each folder of the application gets these two subfolders. While a job is held in one, an upload goes to the other. The
 * job may thus have passed that upload, and yet `tar` never fails because a folder has changed while it was read.
 */
export const SUBFOLDERS = ['tabletproof/left', 'tabletproof/right'] as const;

/** The folders for the application's files. Each path is absolute, and is that of the backup service. */
export interface FileFolders {
  readonly folders: readonly string[];
  write(path: string, text: string): Promise<void>;
  /** The text of each of the kit's files, by its path. */
  read(): Promise<ReadonlyMap<string, string>>;
}

interface Upload {
  readonly id: string;
  readonly folder: string;
  readonly path: string;
  readonly text: string;
  /** That of the run before or during which it was stored. */
  readonly version: number;
  readonly isDuringRun: boolean;
}

/** How the files of a restore differ from its rows. */
export interface MissingFiles extends Required<Pick<Comparison, 'problem' | 'lacksFiles'>> {
  /** A folder of which none of the kit's files is back. */
  readonly emptyFolder: string | undefined;
}

/** The uploads of one copy. */
export class Uploads {
  private readonly files: FileFolders;
  readonly #all: Upload[] = [];
  #version = 0;

  constructor(files: FileFolders) {
    this.files = files;
  }

  /** What a job opens that saves the latest version: the subfolders, and their new files, which even an incremental backup reads. */
  get pathsToSave(): readonly string[] {
    const newest = this.#all.filter(({ version }) => version === this.#version).map(({ path }) => path);
    return [...this.files.folders.flatMap((folder) => SUBFOLDERS.map((each) => `${folder}/${each}`)), ...newest];
  }

  /**
   * Stores the uploads of a version, before its run.
   * @throws Error if the database refuses a write.
   */
  async renew(operations: Operations, version: number): Promise<void> {
    this.#version = version;
    for (const folder of this.files.folders)
      for (const subfolder of SUBFOLDERS) {
        const id = await this.#storeFile(folder, subfolder, false);
        if ((await operations.write(id)) !== 'ok') throw new Error('the database does not take a write');
      }
  }

  /** Stores a file in each folder while the job is held at a path, and gives the ids of the rows that are to follow. */
  async storeFilesBeside(heldAt: string): Promise<readonly string[]> {
    const [left, right] = SUBFOLDERS;
    const ids: string[] = [];
    for (const folder of this.files.folders)
      ids.push(await this.#storeFile(folder, heldAt.includes(left) ? right : left, true));
    return ids;
  }

  /**
   * Compares the restored files with the restored rows. A file without a row harms nobody.
   * @param version that of the backup. Rows of later ones come from a replayed log, which no copy of files can follow.
   */
  async missing(operations: Operations, version: number): Promise<MissingFiles | undefined> {
    if (this.#all.length === 0) return undefined;
    const [rows, restored] = [new Set(await operations.read()), await this.files.read()];
    const owed = this.#all.filter((upload) => rows.has(upload.id) && upload.version <= version);
    const lacking = owed.filter(({ path, text }) => restored.get(path) !== text);
    const older = lacking.filter((upload) => !upload.isDuringRun || upload.version < version);
    const [example] = [...older, ...lacking];
    if (example === undefined) return undefined;
    const told = older.length > 0 ? older : lacking;
    const when = `${told.length === 1 ? 'was' : 'were'} uploaded ${older.length > 0 ? 'before' : 'during'} the backup`;
    const state = restored.has(example.path) ? 'has other contents' : 'is missing';
    return {
      lacksFiles: older.length > 0 ? 'older' : 'uploaded meanwhile',
      problem: `the restored database has rows for ${counted(told.length, 'file')} that ${when} and ${told.length === 1 ? 'is' : 'are'} not in it (${example.path} ${state})`,
      emptyFolder: this.files.folders.find(
        (folder) => !this.#all.some((upload) => upload.folder === folder && restored.has(upload.path)),
      ),
    };
  }

  async #storeFile(folder: string, subfolder: string, isDuringRun: boolean): Promise<string> {
    const id = uploadIdOf(this.#all.length);
    const path = `${folder}/${subfolder}/${id}.pdf`;
    const text = randomBytes(32).toString('hex');
    this.#all.push({ id, folder, path, text, version: this.#version, isDuringRun });
    await this.files.write(path, text);
    return id;
  }
}
