/** What a report advises its reader to change, and what the trial of those changes has shown. */
import { existsSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { flag, listOf, matching, open, optional, record, texts, words } from '../../model/util/schema.ts';

/** The name of the file with the changes. A number follows where the target itself includes an earlier one. */
export const changesFileName = /^safer(-\d+)?\.yaml$/;

/** One thing to change. */
export interface Change {
  /** An instruction, such as `set appendfsync always on primary`. */
  readonly what: string;
  /** Whether the harm stayed away with the change, and a cluster that had data kept it when the change was applied. */
  readonly isTried: boolean;
}

/** One step of a change that takes more than merging a file. */
export interface ChangeStep {
  readonly text: string;
  /** A line for a shell. */
  readonly command?: string | undefined;
  /** All that is merged into the user's compose file from this step on. */
  readonly lines?: string | undefined;
}

/** What a target proposes after a search. The texts may quote the target. */
export interface Changes {
  readonly proposed: readonly Change[];
  /** The harm and the price, as it is and with the changes. The first row has the heads. */
  readonly trial?: readonly (readonly string[])[] | undefined;
  /** Sentences, such as on a harm that no setting ends. */
  readonly remarks: readonly string[];
  /** The steps that make the tried changes, where merging a file would cost data. */
  readonly steps?: readonly ChangeStep[] | undefined;
  /** The steps that take those back. */
  readonly undoing?: readonly ChangeStep[] | undefined;
  /** The file in the report that makes the tried changes, where they need no steps. */
  readonly file?: { readonly name: string; readonly text: string } | undefined;
}

/** How a target is asked for its changes. */
export interface ChangeRequest {
  /** Without it, each change is only proposed. */
  readonly mayTry: boolean;
  /** That of the file with the changes. */
  readonly fileName: string;
  /** Gets what is being done, in words. */
  onStep(text: string): void;
}

/** The files with changes that lie in a report and that its own target includes, by their names. They must outlive the report. */
export function includedChangeFiles(target: string, out: string): ReadonlyMap<string, string> {
  const paths = target.replace(/^\w+:/, '').split(',');
  const own = paths.filter((path) => resolve(dirname(path)) === resolve(out) && changesFileName.test(basename(path)));
  return new Map(own.filter((path) => existsSync(path)).map((path) => [basename(path), path]));
}

/** The first name that none of those files has. */
export function freeChangesName(target: string, out: string): string {
  const taken = includedChangeFiles(target, out);
  const names = ['safer.yaml', ...Array.from({ length: taken.size }, (_, nth) => `safer-${nth + 2}.yaml`)];
  return names.find((name) => !taken.has(name)) ?? '';
}

const stepsSchema = listOf(open<ChangeStep>({ text: words, command: optional(words), lines: optional(words) }));

/** See {@link Changes}. */
export const changesSchema = open<Changes>({
  proposed: listOf(record({ what: words, isTried: flag })),
  trial: optional(listOf(texts)),
  remarks: texts,
  steps: optional(stepsSchema),
  undoing: optional(stepsSchema),
  file: optional(record({ name: matching(changesFileName.source), text: words })),
});

/** A change as an item of a list. */
export function changeText({ what, isTried }: Change): string {
  return `${isTried ? 'Tried' : 'Untried'}: ${what}`;
}

/** The lists of steps that a report has, each with the sentence that leads into it. */
export function stepLists({ steps, undoing }: Changes): readonly (readonly [string, readonly ChangeStep[]])[] {
  const lead =
    'The new settings alone would cost data, so they are in no file. The kit has rehearsed these steps under load. ' +
    'Take each only after the one before has succeeded:';
  return [...(steps ? [[lead, steps] as const] : []), ...(undoing ? [['To take it back:', undoing] as const] : [])];
}

/** The command of a step, or the lines that it merges. */
export function codeOf({ command, lines }: ChangeStep): readonly string[] {
  const code = command ?? lines?.trimEnd();
  return code ? code.split('\n') : [];
}
