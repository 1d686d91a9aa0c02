/**
 * Provides a folder or a single file as the data that a backup job saves, and compares the files that a restore gives.
 * As faults, it makes that data unreadable, missing or empty, or changes it while the job reads it.
 */

import { chmodSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { quote } from 'shell-quote';
import { makeFolders } from '../../../../../adapters/folders.ts';
import { messageOf } from '../../../../../fixtures/errors.ts';
import { durations } from '../../../../host/durations.ts';
import { within } from '../../../history/run.ts';
import type { DataSort, SourceChange } from '../../data.ts';
import type { SourceFault } from '../../driver.ts';
import { CallGate, type HeldCall } from '../calls/gate.ts';
import { openedBy, openingCalls, readingCalls } from '../calls/operations.ts';
import { JobError } from '../errors.ts';
import { command } from '../fence/kernelFolders.ts';
import { entryAt } from '../fence/layout.ts';
import { pathsIn } from '../fence/mirror.ts';
import type { Workplace } from '../fence/workplace.ts';
import { type LoadedJob, pathRoles } from '../file.ts';
import type { JobShell } from '../shell.ts';
import { comparisonWith, excusedSorts } from './differences.ts';
import { sampleTree } from './sample.ts';
import type { Comparison, JobSource, Variables } from './source.ts';
import { VariedFiles, writeInPlace } from './variedFiles.ts';
import { DATA_FOLDER, type Files, filesIn, names, Versions } from './versions.ts';

/** Writes each version as files, and compares the files that a restore gives. */
export class FileSource implements JobSource {
  private readonly place: Workplace;
  private readonly shell: JobShell;
  readonly variables: Variables;
  readonly faults: readonly SourceFault[];
  hasFaultStruck = false;
  readonly mayHaveBeenRead = true;
  readonly #versions: Versions;
  readonly #varied: VariedFiles;
  readonly #excused: readonly DataSort[];
  /** Where the kit keeps the source, and where the job finds it. */
  readonly #path: string;
  readonly #shownPath: string;
  #isAttached = false;
  /** Ends the fault that lasts only as long as the run, since it would hinder the kit or a restore. */
  #undo: (() => unknown) | undefined;
  #fault: SourceFault | undefined;
  #readsGate: CallGate | undefined;
  /** The changing file that the present run has read first. */
  #firstRead: string | undefined;
  #change: Promise<unknown> | undefined;

  /** @throws JobError if the sample cannot be used. */
  constructor(loaded: LoadedJob, place: Workplace, shell: JobShell) {
    this.place = place;
    this.shell = shell;
    this.#versions = new Versions(loaded.job);
    this.#varied = new VariedFiles(sampleTree(loaded));
    this.#excused = excusedSorts(loaded.job);
    this.#path = join(place.folder('data'), 'source');
    this.#shownPath = place.fixedPathOf(pathRoles.source) ?? this.#path;
    this.variables = { SOURCE: this.#shownPath };
    // A failed mount leaves a folder empty, but a file missing.
    const ofFolders = ['empty', 'unreadable-folder', 'linked-source'] as const;
    this.faults = ['unreadable', 'missing', 'changing', ...(this.#versions.isFile ? [] : ofFolders)];
  }

  change(changes: readonly SourceChange[]): boolean {
    // A job that follows links by design would fail on one that leads nowhere.
    const fits = (change: SourceChange): boolean =>
      change.is !== 'link' || change.to === undefined || !this.#excused.includes('links');
    if (!this.#versions.isFile) this.#varied.change(changes.filter(fits));
    return this.#varied.isVaried;
  }

  /** The files are overwritten first, so that a hard link to them keeps nothing. */
  async lose(): Promise<void> {
    for (const name of filesIn(this.#path).keys())
      writeInPlace(join(this.#path, name), Buffer.from('lost'), new Date());
    rmSync(this.#path, { recursive: true, force: true });
    if (!this.#versions.isFile) mkdirSync(this.#path);
  }

  async write(version: number, now: Date, fault?: SourceFault): Promise<void> {
    this.#fault = fault;
    this.#firstRead = undefined;
    this.hasFaultStruck = fault !== undefined && fault !== 'changing';
    if (fault === 'missing' || fault === 'empty') return this.#takeAway(fault);
    writeChanged(this.#path, this.#versions.add(version, fault === 'unreadable-folder'), now);
    this.#varied.write(this.#path, version, now);
    if (fault === 'unreadable') chmodSync(join(this.#path, this.#versions.isFile ? '' : names.data), 0);
    await this.#attach();
    if (fault === 'unreadable-folder') this.#closeFolder();
    if (fault === 'linked-source') await this.#moveBehindLink();
  }

  async grow(now: Date): Promise<void> {
    writeChanged(this.#path, this.#versions.grow(), now);
  }

  wordsForRun(): readonly string[] {
    if (this.#fault?.startsWith('unreadable')) return this.shell.wordsToObeyPermissions;
    if (this.#fault !== 'changing') return [];
    // A folder changes between two files. tar notices only a change of the file that it has open.
    const watched = this.#versions.isFile ? readingCalls : openingCalls;
    this.#readsGate ??= new CallGate(this.place, 'reads', watched, (call) => this.#beforeRead(call));
    return this.#readsGate.words;
  }

  async endRun(): Promise<void> {
    await this.#undo?.();
    this.#undo = undefined;
    const error = await this.#change;
    this.#change = undefined;
    if (error !== undefined) throw new JobError(messageOf(error));
  }

  async damage(): Promise<string | undefined> {
    if (this.#fault) return undefined;
    return this.#versions.firstDifference(filesIn(this.#path)) ?? this.#varied.differences(this.#path)[0]?.text;
  }

  async restoreWith(restore: (variables: Variables) => Promise<unknown>): Promise<Comparison> {
    const destination = join(this.place.folder('restored'), 'destination');
    removeAll(destination);
    if (!this.#versions.isFile) mkdirSync(destination);
    await restore({ DESTINATION: destination });
    const found = filesIn(destination);
    const plain = this.#versions.compare(found);
    const link = found.size === 0 ? firstLinkIn(destination) : undefined;
    if (link !== undefined) {
      const problem = `the restore gives only the link "${relative(destination, link)}", and not the source`;
      return { restorable: false, problem, isOnlyLink: true };
    }
    if (!plain.restorable || plain.version === undefined) return plain;
    const root = join(destination, this.#versions.rootIn(found) ?? '');
    return comparisonWith(plain.version, this.#varied.differences(root, plain.version), this.#excused);
  }

  async #attach(): Promise<void> {
    if (this.#shownPath === this.#path || this.#isAttached) return;
    await this.place.overlay?.attach(this.#path, this.#shownPath);
    this.#isAttached = true;
  }

  #closeFolder(): void {
    const folder = join(this.#path, DATA_FOLDER);
    const { mode } = statSync(folder);
    chmodSync(folder, 0);
    this.#undo = () => chmodSync(folder, mode);
  }

  /** The link leads nowhere after the run, so that a backup which has only the link cannot pass for the data. */
  async #moveBehindLink(): Promise<void> {
    const target = `${this.#path}-on-another-disk`;
    const overlay = this.#isAttached ? this.place.overlay : undefined;
    await overlay?.detach(this.#shownPath, 'nothing');
    this.#isAttached = false;
    renameSync(this.#path, target);
    if (overlay) await overlay.link(target, [this.#shownPath]);
    else symlinkSync(target, this.#path);
    this.#undo = async () => {
      await overlay?.furnish(command('rm', '-rf', this.#shownPath));
      rmSync(this.#path, { recursive: true, force: true });
      renameSync(target, this.#path);
      await this.#attach();
    };
  }

  /** A source at a fixed path is a mount, and a job may ask whether it is there. So that mount really goes. */
  async #takeAway(fault: 'missing' | 'empty'): Promise<void> {
    const { overlay } = this.place;
    if (overlay && this.#shownPath !== this.#path) {
      await this.#attach();
      this.#isAttached = false;
      return overlay.detach(this.#shownPath, fault === 'empty' ? 'empty' : 'nothing');
    }
    makeFolders(this.#versions.isFile ? dirname(this.#path) : this.#path);
    const gone = fault === 'missing' ? [''] : readdirSync(this.#path);
    for (const name of gone) rmSync(join(this.#path, name), { recursive: true, force: true });
  }

  /** Changes the source once the job has read a part of what changes, and is about to read more of it. */
  async #beforeRead(call: HeldCall): Promise<undefined> {
    const { isFile } = this.#versions;
    const file = isFile ? call.fileOf(0) : openedBy(call).path;
    const changing = isFile ? [this.#shownPath] : Object.values(names).map((name) => join(this.#shownPath, name));
    if (this.hasFaultStruck || !changing.includes(file)) return;
    this.#firstRead ??= file;
    if (isFile ? call.positionOf(0) === 0 : file === this.#firstRead) return;
    this.hasFaultStruck = true;
    const change = this.shell.run('writer', { CHANGE: this.#changeProgram() }).then(
      () => undefined,
      (error: unknown) => error,
    );
    this.#change = change;
    await within(durations.backups.writerPatienceMs, () => change);
  }

  /** A program that overwrites the changing files in place, as a database does. */
  #changeProgram(): string {
    const staged = join(this.place.folder('change'), 'files');
    const files = this.#versions.amend();
    writeChanged(staged, files, new Date());
    const copyOf = (name: string) => `cat ${quote([join(staged, name)])} 1<>${quote([join(this.#shownPath, name)])}`;
    const program = join(this.place.folder('change'), 'change');
    writeFileSync(program, ['#!/bin/sh -e', ...[...files.keys()].map(copyOf), ''].join('\n'), { mode: 0o755 });
    return program;
  }
}

function firstLinkIn(path: string): string | undefined {
  const entry = entryAt(path);
  if (entry?.isDirectory()) return pathsIn(path).map(firstLinkIn).find(Boolean);
  return entry?.isSymbolicLink() ? path : undefined;
}

/** A restore may give a folder that only root can enter. */
function removeAll(path: string): void {
  if (entryAt(path)?.isDirectory()) {
    chmodSync(path, 0o700);
    for (const child of pathsIn(path)) removeAll(child);
  }
  rmSync(path, { recursive: true, force: true });
}

function writeChanged(root: string, files: Files, now: Date): void {
  for (const [name, content] of files) writeInPlace(join(root, name), content, now);
}
