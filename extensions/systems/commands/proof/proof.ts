/**
 * Turns the kept state of a library's finding into a folder for its maintainer, which works without the kit.
 * `reproduce.sh` reads that state, and `real-disk.sh` has the library itself reach the failure on a real file system.
 */

import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { holdsSecret, redact } from '../../../../adapters/secrets/redact.ts';
import { shellWord } from '../../../../reports/shellWord.ts';
import { runsForEachId } from '../../clients/commands.ts';
import { WITHHELD } from '../../stores/crashPoints/keep.ts';
import type { FailedState } from '../../stores/driver/library.ts';
import { valueFor } from '../../stores/workloads/values.ts';
import type { StoreFile } from '../file.ts';
import { commandsOf, type Needs, needsOf, supplyList } from './supplies.ts';

/** A store file, and where it has run. */
export interface Library {
  readonly file: StoreFile;
  /** That of the store file. */
  readonly folder: string;
  /** The value of `$DATA`. */
  readonly data: string;
  readonly settleMs: number;
  /** Runs a script with the variables of the commands, and with this path as `$0`. */
  runScript(script: string, path: string): Promise<unknown>;
}

/** A read of the scripts may take so many times as long as one of the kit, since they may meet a slower machine. */
const PATIENCE = 4;

const REPRODUCE = [
  'usage: sh reproduce.sh [FOLDER]',
  'This runs the command that reads on a copy of store/, and compares its output with acknowledged.txt.',
  'keys.txt has the values that each overwritten key may have, and - where it may be absent.',
];

const REAL_DISK = [
  'usage, as root: sh real-disk.sh [FOLDER]',
  'This uses no prepared files. It runs the program on a loop disk, brings the fault about at one call after the other, and reads.',
];

const BOTH = [
  'It ends with 1 if the failure shows, with 0 if it does not, and with 2 if it cannot run or finds another failure.',
  'The commands run in program/, or in FOLDER if that is given. The library itself must be installed for them.',
  'If there is a supply.txt, it lists the files that you must add to program/, and the variables that you must export.',
];

/**
 * The script runs again in namespaces of its own, which end with the first shell, also after `kill -9`. All its files
 * lie in a file system in memory that only these namespaces have, so no process, mount, loop disk or file is left.
 */
const AS_ROOT = `[ "$(id -u)" = 0 ] || { echo 'This needs root, since it mounts a loop disk.' >&2; exit 2; }
if [ -z "$IS_UNSHARED" ]; then
  apart='setpriv --pdeathsig KILL unshare --mount --pid --kill-child --mount-proc'
  $apart true || exit 2
  IS_UNSHARED=yes $apart sh "$0" "$@" &
  wait $!
  exit
fi
mount -t tmpfs work /dev/shm || exit 2
export TMPDIR=/dev/shm`;

/**
 * Writes one id with the user's own settings, and keeps that store in `sound/` if it can also be read at another path.
 * It tells a wrong key from the failure, and says no more of the key than the failed state does.
 */
const SOUND_STORE = `folder=$first_folder
export DATA="$work/first"
mkdir "$DATA" "$work/sound" && new_lines 1 1 >"$work/sound/written.txt" || exit
set_up && store <"$work/sound/written.txt" && cp -a "$DATA" "$work/sound/store" && mv "$DATA" "$work/moved" || exit
DATA=$work/moved
[ -z "$(judge "$work/sound/written.txt" "$work/sound/written.txt" /dev/null)" ] && mv "$work/sound" "$here"`;

const partOfScript = (name: string): string => readFileSync(new URL(`./${name}`, import.meta.url), 'utf8');
const linesOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

function assignments(variables: Readonly<Record<string, unknown>>, before = ''): readonly string[] {
  return Object.entries(variables).map(([name, value]) => `${before}${name}=${shellWord(String(value))}`);
}

function commonSettings({ file, folder, data, settleMs }: Library, variables: Needs['variables']): readonly string[] {
  return [
    ...assignments({
      runs_for_each_id: runsForEachId(file) ? 'yes' : 'no',
      value_bytes: file.valueBytes ?? 0,
      limit_seconds: Math.ceil((PATIENCE * settleMs) / 1000),
      first_folder: folder,
      first_data: data,
      tracer: '',
    }),
    ...assignments(variables, 'export '),
  ];
}

function writeScript(path: string, comment: readonly string[], parts: readonly string[]): void {
  const lines = comment.flatMap((text) => redact(text).split(/[\r\n]+/)).map((line) => `# ${line}`.trimEnd());
  writeFileSync(path, ['#!/bin/sh', ...lines, '', ...parts].join('\n'), { mode: 0o755 });
}

/** Undefined where the script has no means: it makes only ext4 and XFS, brings one crash about, and fails calls only while ids are written. */
function realDiskSettings({
  fileSystems,
  failedCall,
  isPowerLoss,
  isAfterRestart,
  search,
  symptom,
}: FailedState): readonly string[] | undefined {
  const fileSystem = fileSystems.find((name) => name === 'ext4' || name === 'XFS')?.toLowerCase();
  const ofCall = failedCall?.includes('sync(') ? 'failed-sync' : 'full-disk';
  if (fileSystem === undefined || (failedCall !== undefined && search === 'failed-compaction')) return undefined;
  if (isAfterRestart || symptom === 'unwritable' || symptom === 'stale') return undefined;
  return assignments({
    file_system: failedCall === undefined ? fileSystem : 'ext4',
    way: failedCall === undefined ? (isPowerLoss ? 'power-loss' : 'kill') : ofCall,
    moment: search,
    symptom,
  });
}

function copyPrograms(destination: string, folder: string, { programs }: Needs): void {
  makeFolders(destination);
  for (const path of programs) {
    const copy = join(destination, path);
    makeFolders(dirname(copy));
    copyFileSync(join(folder, path), copy, constants.COPYFILE_FICLONE);
  }
}

async function addSoundStore(destination: string, library: Library): Promise<void> {
  const script = [...commonSettings(library, commandsOf(library.file)), partOfScript('common.sh'), SOUND_STORE];
  const sound = resolve(destination, 'sound');
  const holdsNoSecret = (): boolean =>
    readdirSync(sound, { recursive: true, encoding: 'utf8' })
      .map((name) => join(sound, name))
      .every((path) => !lstatSync(path).isFile() || !holdsSecret(readFileSync(path)));
  const isFit = await library.runScript(script.join('\n'), sound).then(holdsNoSecret, () => false);
  if (!isFit) rmSync(sound, { recursive: true, force: true });
}

/** Adds the scripts, the programs that the commands name, and the trace to a folder that `keepState` has written. */
export async function addProof(destination: string, library: Library, state: FailedState): Promise<void> {
  const { valueBytes } = library.file;
  const at = (name: string): string => join(destination, name);
  const finding = [state.crash, `allowed by ${state.rule}`, ''];
  const needs = needsOf(library.file, library.folder);
  const common = [...commonSettings(library, needs.variables), '', partOfScript('common.sh')];
  // The script runs one command at a time, and so compacts only while nothing is written.
  const isBeside = library.file.onlineCompaction !== undefined && state.search === 'compaction';
  const ofRealDisk = isBeside ? undefined : realDiskSettings(state);
  // A library has no server that this script could start.
  rmSync(at('start.sh'));
  copyPrograms(at('program'), library.folder, needs);
  const supplies = supplyList(needs);
  if (supplies.length > 0) {
    writeFileSync(at('supply.txt'), linesOf(supplies));
    if (!existsSync(at(WITHHELD))) await addSoundStore(destination, library);
  }
  const written = valueBytes === undefined ? [] : state.written.map((id) => `${id} ${valueFor(id, { valueBytes })}`);
  writeFileSync(at('written.txt'), linesOf(written));
  const keys = state.keys.map(({ key, values }) => [key, ...values.map((value) => value || '-')].join(' '));
  writeFileSync(at('keys.txt'), linesOf(keys));
  writeFileSync(at('invented.txt'), linesOf(state.invented));
  writeFileSync(at('trace.txt'), redact(linesOf([...finding, ...state.operations])));
  writeScript(
    at('reproduce.sh'),
    [...finding, ...REPRODUCE, ...BOTH],
    [...assignments({ symptom: state.symptom }), ...common, partOfScript('reproduce.sh')],
  );
  if (ofRealDisk === undefined) return;
  const parts = [AS_ROOT, ...ofRealDisk, ...common, partOfScript('realDisk.sh')];
  writeScript(at('real-disk.sh'), [...finding, ...REAL_DISK, ...BOTH], parts);
}
