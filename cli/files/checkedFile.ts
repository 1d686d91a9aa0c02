import { checkText, type PlacedFlaw } from '../../adapters/documents/document.ts';
import type { FileForm } from '../../fixtures/fileForm.ts';

/** What a file is, or all that is wrong with it; and what is allowed but seldom meant. */
export type CheckedFile =
  { readonly kind: string; readonly warnings?: readonly PlacedFlaw[] } | { readonly flaws: readonly PlacedFlaw[] };

/** Checks a text as a file of this kind. */
export function checkedAs<T>({ parse, check }: FileForm<T>, text: string, kind: string): CheckedFile {
  const checked = checkText(text, parse, check);
  return 'flaws' in checked ? checked : { kind };
}
