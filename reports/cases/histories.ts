/** The stored histories and crash states within a report. */
import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { MissingInputError } from '../../fixtures/errors.ts';
import { textOf } from '../../fixtures/lines.ts';

/** Within the report. */
export const HISTORY_FOLDER = 'histories';

/** The subfolder of a report with the crash states on which a store has failed. Later runs keep them. */
export const statesFolder = 'crash-states';

/** The path of a history within a report. */
export const historyPath = /^histories\/\w[\w.-]*\.jsonl(\.gz)?$/;

/** Files by their paths within a report, each with the place where it lies now. */
export type HistoryPlaces = ReadonlyMap<string, string>;

/** Those of these histories that a report's folder has. */
export function historiesIn(folder: string, names: readonly string[] = []): HistoryPlaces {
  const places = names.map((name) => [name, join(folder, name)] as const);
  return new Map(places.filter(([, path]) => lstatSync(path, { throwIfNoEntry: false })?.isFile()));
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/**
 * The histories at a path, which is one of them, a folder of them, or a report.
 * @throws MissingInputError if a folder has none.
 */
export function historiesAt(path: string): HistoryPlaces {
  if (isFolder(join(path, HISTORY_FOLDER))) return historiesAt(join(path, HISTORY_FOLDER));
  const listed = () => readdirSync(path).filter((name) => /^[^.].*\.jsonl(\.gz)?$/i.test(name));
  const files = isFolder(path)
    ? listed()
        .sort(new Intl.Collator('en', { numeric: true }).compare)
        .map((name) => join(path, name))
    : [path];
  if (files.length === 0) throw new MissingInputError(path, 'the folder has no history (*.jsonl or *.jsonl.gz)');
  return new Map(
    files.map((file, nth) => {
      const name = `${HISTORY_FOLDER}/${basename(file)}`;
      return [
        historyPath.test(name) ? name : `${HISTORY_FOLDER}/renamed-${nth + 1}.jsonl${/\.gz$/i.test(file) ? '.gz' : ''}`,
        file,
      ];
    }),
  );
}

/** Tells histories, also those with a damaged first line, from the other files that `recording:` takes. */
export async function holdsHistories(path: string): Promise<boolean> {
  try {
    if (isFolder(path)) return !existsSync(join(path, 'recording.jsonl.gz'));
    if (statSync(path).isFile())
      for await (const text of textOf(path)) return /"tabletproof-history"|"type": *"call", *"method"/.test(text);
  } catch {
    // The reader of the other files says what is wrong with it.
  }
  return false;
}
