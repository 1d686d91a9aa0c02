/** What a report advises its reader to change, and what the trial of those changes has shown. */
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
  /** The name of the file in the report that makes the changes. */
  readonly file?: string | undefined;
}

/** See {@link Changes}. */
export const changesSchema = open<Changes>({
  proposed: listOf(record({ what: words, isTried: flag })),
  trial: optional(listOf(texts)),
  remarks: texts,
  file: optional(matching(changesFileName.source)),
});

/** A change as an item of a list. */
export function changeText({ what, isTried }: Change): string {
  return `${isTried ? 'Tried' : 'Untried'}: ${what}`;
}
