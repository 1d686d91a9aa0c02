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
  /** As they were at the last look, by their paths from the folder. */
  #stamps = new Map<string, string>();

  constructor(readonly path: string) {}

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
  age(days: number, offsetMs: number): void {
    const entries = this.#entries();
    const aged = new Set<number>();
    for (const [name, entry] of entries) {
      const isAhead = entry.mtimeMs > Date.now() + DAY_MS;
      if (aged.has(entry.ino) || (isAhead && offsetMs === 0)) continue;
      aged.add(entry.ino);
      // Each night begins a little later than the last, as the clock has it.
      const time = (entry.mtimeMs - (isAhead ? offsetMs : days * DAY_MS + 1000)) / 1000;
      lutimesSync(`${this.path}/${name}`, time, time);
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
