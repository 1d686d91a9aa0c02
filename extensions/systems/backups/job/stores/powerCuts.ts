/**
 * Simulates a power loss for a backup job that saves to a folder. It records one run with strace, and then rewrites the
 * folder to one of the states that a disk could hold if the power had failed when that run ended or was killed.
 */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import {
  crashStates,
  DiskModel,
  differences,
  explain,
  Folder,
  type Image,
  interpret,
  type Loss,
  readCalls,
  straceWords,
  unseenIn,
} from '../../../../host/fileSystem/index.ts';
import type { DiskCrash } from '../../driver.ts';
import type { Workplace } from '../fence/workplace.ts';

/** The losses that most likely cost a backup come first. */
const harshestFirst: readonly Loss['rule'][] = [
  'all data',
  'one file',
  'everything',
  'all names',
  'one page',
  'torn write',
  'zeros',
  'old length',
  'one name',
  'nothing',
];

/** Records one run at a time. What earlier runs have written counts as synced, since a night has passed. */
export class PowerCuts {
  private readonly path: string;
  private readonly shownPath: string;
  private readonly place: Workplace;
  readonly #trace: string;
  #recording: { readonly folder: Folder; readonly before: Image } | undefined;

  constructor(path: string, shownPath: string, place: Workplace) {
    this.path = path;
    this.shownPath = shownPath;
    this.place = place;
    this.#trace = join(place.folder('trace'), 'calls');
  }

  /** Has the next run recorded. */
  record(): void {
    const folder = new Folder(this.path);
    this.#recording = { folder, before: folder.read() };
    rmSync(this.#trace, { force: true });
  }

  wordsForRun(): readonly string[] {
    // The kit's own filter takes precedence over that of strace, which would then miss all changes.
    return this.#recording ? straceWords(this.#trace).filter((word) => word !== '--seccomp-bpf') : [];
  }

  /** @param choice which of the possible states, from 0. */
  crash(choice: number): DiskCrash {
    if (this.#recording === undefined) throw new Error('no run was recorded');
    const { folder, before } = this.#recording;
    this.#recording = undefined;
    const trace = interpret(readCalls([this.#trace]), { before, paths: [this.shownPath], directory: this.place.cwd });
    const model = new DiskModel(trace);
    const { problem, unsyncedMappings } = unseenIn(trace, model.finalImage, folder.read());
    if (problem !== undefined) return { states: 0, text: problem };
    if (unsyncedMappings.length > 0) return { states: 0, text: `${unsyncedMappings[0]} changed through mmap` };
    const states = crashStates(model)
      .all.filter(({ after }) => after === trace.operations.length)
      .sort((one, other) => harshestFirst.indexOf(one.loss.rule) - harshestFirst.indexOf(other.loss.rule));
    const state = states[choice % states.length];
    if (state === undefined) return { states: 0, text: 'the recording has no last state' };
    const image = model.imageAfter(state);
    folder.write(image);
    const [unwritten] = differences(image, folder.read());
    if (unwritten !== undefined) return { states: 0, text: `${unwritten} could not be given its state after the loss` };
    const { text, rule } = explain(model, state, [], true);
    const words = state.loss.rule === 'nothing' ? text : `${text} (${rule})`;
    return { states: states.length, text: words };
  }
}
