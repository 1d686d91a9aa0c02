/**
 * Tracks the files in the folder to which a backup job saves: which have changed, and how much room they take. It also
 * moves their modification times into the past when simulated days pass.
 */

import { lutimesSync, type Stats } from 'node:fs';
import { relative } from 'node:path';
import { DAY_MS } from '../clock.ts';
import { entryAt } from '../fence/layout.ts';
import { pathsIn } from '../fence/mirror.ts';
import type { StoreChanges } from './store.ts';

/** What tells one state of a file from the next. A new hard link to it changes nothing. */
function stampOf(entry: Stats): string {
  if (entry.isDirectory()) return `folder ${entry.mode}`;
  return `${entry.ino} ${entry.birthtimeMs} ${entry.size} ${entry.mode} ${entry.mtimeMs}`;
}

/** A folder that only the job changes. */
export class FolderTree {
  readonly path: string;
  /** As they were at the last look, by their paths from the folder. */
  #stamps = new Map<string, string>();

  constructor(path: string) {
    this.path = path;
  }

  /** By their paths from the folder. */
  get files(): readonly string[] {
    return [...this.#entries()].flatMap(([name, entry]) => (entry.isDirectory() ? [] : name));
  }

  /** The bytes of all files and folders. Hard links count once. */
  get usedBytes(): number {
    const sizes = new Map([...this.#entries().values()].map(({ ino, size }) => [ino, size]));
    return [...sizes.values()].reduce((sum, size) => sum + size, 0);
  }

  takeChanges(): StoreChanges {
    const before = this.#stamps;
    this.#stamps = new Map([...this.#entries()].map(([name, entry]) => [name, stampOf(entry)]));
    const removed = [...before.keys()].filter((name) => !this.#stamps.has(name));
    const written = [...this.#stamps.keys()].filter((name) => before.get(name) !== this.#stamps.get(name));
    return { changed: [...removed, ...written], removed };
  }

  /**
   * Programs such as `find` compare the time of a file with the real clock, so files are moved into the past.
   * A file that has the time of its source is ahead of the real clock. It keeps that time, by which rsync knows it.
   *
   * @param offsetMs is taken from such a time too, once so many days have passed that every backup is due to expire.
   */
  age(agedMs: number, offsetMs: number): void {
    this.#shift((timeMs) => (timeMs > Date.now() + DAY_MS ? -offsetMs : -agedMs));
  }

  /** Gives what the kernel has dated by the real clock its time by the job's, for programs that run under libfaketime. */
  dateNewFiles(offsetMs: number): void {
    this.#shift((timeMs) => (Math.abs(timeMs - Date.now()) < DAY_MS ? offsetMs : 0));
  }

  /** @param shiftOf gives the milliseconds that are added to a time. */
  #shift(shiftOf: (timeMs: number) => number): void {
    const entries = this.#entries();
    const shifted = new Set<number>();
    for (const [name, { ino, mtimeMs }] of entries) {
      const shiftMs = shiftOf(mtimeMs);
      if (shifted.has(ino) || shiftMs === 0) continue;
      shifted.add(ino);
      const time = (mtimeMs + shiftMs) / 1000;
      try {
        lutimesSync(`${this.path}/${name}`, time, time);
      } catch {
        // A job that is running has renamed or removed the file.
      }
    }
    for (const [name, entry] of this.#entries()) {
      const before = entries.get(name);
      if (before && this.#stamps.get(name) === stampOf(before)) this.#stamps.set(name, stampOf(entry));
    }
  }

  #entries(): ReadonlyMap<string, Stats> {
    const entries = new Map<string, Stats>();
    const paths = [...pathsIn(this.path)];
    for (const path of paths) {
      const entry = entryAt(path);
      if (entry) entries.set(relative(this.path, path), entry);
      if (entry?.isDirectory()) paths.push(...pathsIn(path));
    }
    return entries;
  }
}
