import type { Dirent } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { MissingInputError } from '../../../fixtures/errors.ts';
import type { Decisions } from './decisions.ts';
import { InvalidRecordingError } from './errors.ts';
import type { Disagreement, RecordingFormat } from './format.ts';
import { recordingFormatNamed, recordingFormats } from './registry.ts';
import { type RowSyntax, readRows } from './rows.ts';
import { readText } from './text.ts';

/** What the check of one file found. */
export interface FileReport {
  /** The file's name within the folder. */
  readonly file: string;
  /** Rows of data; header and empty lines are none. */
  readonly rows: number;
  readonly agree: number;
  readonly disagree: number;
  /** The first disagreements, each with its line, for a reader. */
  readonly firstDisagreements: readonly string[];
}

/** A file that was not checked. */
export interface SkippedFile {
  readonly file: string;
  readonly reason: string;
}

/** What the check of a folder of recordings found. */
export interface VectorsReport {
  readonly profile: string;
  /** By name. */
  readonly files: readonly FileReport[];
  readonly skipped: readonly SkippedFile[];
}

/** How many disagreements of a file are told. */
const DISAGREEMENTS_TOLD = 5;

/**
 * Checks how a system decides against recorded behaviour: every `*.csv` and `*.jsonl` of a folder, `.gz` or not, whose name is the one of a
 * known kind of recording. Subfolders are not entered.
 *
 * @param directory the folder.
 * @param decisions what is judged.
 * @throws MissingInputError when there is no such folder.
 * @throws InvalidRecordingError at the first row that does not have the form of its recording.
 */
export async function checkVectors(directory: string, decisions: Decisions): Promise<VectorsReport> {
  const files: FileReport[] = [];
  const skipped: SkippedFile[] = [];
  for (const entry of await entriesOf(directory)) {
    const recording = recordingOf(entry);
    if ('reason' in recording) skipped.push(recording);
    else files.push(await checkFile(directory, recording, decisions));
  }
  return { profile: decisions.profile.name, files, skipped };
}

/** A file of a known kind. */
interface Recording {
  readonly file: string;
  readonly syntax: RowSyntax;
  readonly format: RecordingFormat;
}

async function entriesOf(directory: string): Promise<readonly Dirent[]> {
  try {
    const entries = await readdir(directory, { withFileTypes: true });
    // By code unit, not by locale: the report must be the same everywhere.
    return entries.sort((left, right) => (left.name < right.name ? -1 : 1));
  } catch (error) {
    throw new MissingInputError(directory, 'no such folder of recordings (*.csv or *.jsonl, optionally .gz)', error);
  }
}

const RECORDING_NAME = /^(?<name>.+)\.(?<syntax>csv|jsonl)(\.gz)?$/;

function recordingOf(entry: Dirent): Recording | SkippedFile {
  const file = entry.name;
  if (entry.isDirectory()) return { file, reason: 'a folder: recordings are read from one folder only' };
  const { name, syntax } = RECORDING_NAME.exec(file)?.groups ?? {};
  if (name === undefined)
    return { file, reason: 'not a recording: its name ends in neither .csv, .jsonl nor one of them with .gz' };
  const format = recordingFormatNamed(name);
  if (format === undefined) return { file, reason: `no checker for ${name}: there are ${knownNames()}` };
  return { file, syntax: syntax === 'csv' ? 'csv' : 'jsonl', format };
}

function knownNames(): string {
  return recordingFormats.map((format) => format.name).join(', ');
}

async function checkFile(
  directory: string,
  { file, syntax, format }: Recording,
  decisions: Decisions,
): Promise<FileReport> {
  const disagreements: string[] = [];
  let rows = 0;
  let disagree = 0;
  for (const { line, value } of readRows(file, syntax, await readText(join(directory, file)))) {
    rows += 1;
    const result = format.check(value, decisions);
    if (result === 'agree') continue;
    if ('malformed' in result) throw new InvalidRecordingError(file, line, result.malformed, format.row);
    disagree += 1;
    if (disagreements.length < DISAGREEMENTS_TOLD) disagreements.push(told(file, line, result));
  }
  return { file, rows, agree: rows - disagree, disagree, firstDisagreements: disagreements };
}

function told(file: string, line: number, { where, expected, actual }: Disagreement): string {
  return `${file}:${line}: ${where}: recorded ${expected}, the laws say ${actual}`;
}
