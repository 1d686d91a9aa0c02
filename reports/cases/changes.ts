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
  /** Whether the harm stayed away when its scenario was repeated with the change. */
  readonly isTried: boolean;
}

/** What a target proposes after a search. The texts may quote the target. */
export interface Changes {
  readonly proposed: readonly Change[];
  /** The harm and the price, as it is and with the changes. The first row has the heads. */
  readonly trial?: readonly (readonly string[])[] | undefined;
  /** Sentences, such as on a harm that no setting ends. */
  readonly remarks: readonly string[];
  /** The file in the report that makes the changes. */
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

/** See {@link Changes}. */
export const changesSchema = open<Changes>({
  proposed: listOf(record({ what: words, isTried: flag })),
  trial: optional(listOf(texts)),
  remarks: texts,
  file: optional(record({ name: matching(changesFileName.source), text: words })),
});

/** A change as an item of a list. */
export function changeText({ what, isTried }: Change): string {
  return `${isTried ? 'Tried' : 'Untried'}: ${what}`;
}
