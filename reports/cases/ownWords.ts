/** Rewords the kit's phrases about nodes and servers for a library, which has neither. */
import type { CaseRecord } from './record.ts';

const ofLibraries: readonly (readonly [RegExp, string])[] = [
  [/\ba server does not start\b/g, 'the store does not open'],
  [/\bthe store does not serve\b/g, 'the store cannot be read'],
  [/\bthe store has only one node\b/g, 'it is a library'],
  [/\b(all|too many) nodes crash\b/g, 'the program crashes'],
  [/\ball nodes lose\b/g, 'the machine loses'],
  [/\b(all nodes|the nodes) are\b/g, 'the program is'],
  [/\b(all nodes|(the only|the|a single|a|one) (node|server))\b/g, 'the program'],
  [/\ba new node\b/g, 'a new machine'],
  [/\b(this|the) cluster\b/g, 'the store'],
];

/** A phrase of the kit as the owner of this target would say it. The text must not quote the target. */
export function inOwnWords({ isLibrary }: Pick<CaseRecord, 'isLibrary'>, text: string): string {
  return isLibrary ? ofLibraries.reduce((said, [phrase, own]) => said.replace(phrase, own), text) : text;
}
