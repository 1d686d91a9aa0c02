import type { Counterexample, Note, PropertyResult, RunResult } from '../engine/index.ts';
import { declarationsOf } from '../model/design.ts';
import { isCycle } from '../properties/incidents.ts';
import type { Basis } from '../properties/questions/index.ts';
import { counted, plain } from './text.ts';

/** What a demand rests on, in one sentence. */
export function basisText({ is, source, text }: Basis): string {
  if (is === 'convention') return `a convention of StarRocks (${source}): ${text}`;
  return `${is} in "${source}"${is === 'stated' ? ', in our words' : ''}: ${text}`;
}

/** Which numbers a program can declare, so that it is not measured by those of StarRocks; nothing where there are none. */
export function declarableLines(basis: Basis | undefined): readonly string[] {
  const names = basis?.declarable;
  return names === undefined ? [] : [`a system with other settings can declare them as config: ${names.join(', ')}`];
}

/** Under which declarations a finding would go away; nothing where there is none. */
export function designLines({ excusedBy = [] }: Counterexample): readonly string[] {
  const declarations = excusedBy.flatMap(declarationsOf).join(' or ');
  return excusedBy.length === 0 ? [] : [`These steps pass if the system declares ${declarations} in its design.`];
}

/** The basis as a paragraph of a page. */
export function basisSentence(basis: Basis): string {
  return `This is ${[basisText(basis), ...declarableLines(basis)].join('; ')}.`;
}

/** A note, with the id of its property. */
type OwnedNote = Note & { readonly id: string };

function notesOf({ properties }: Pick<RunResult, 'properties'>): readonly OwnedNote[] {
  const all = properties.flatMap(({ id, notes = [] }) => notes.map((note) => ({ ...note, id })));
  return [...all.filter(({ isNew }) => isNew), ...all.filter(({ isNew }) => !isNew)];
}

/** One line for each way in which the target differs from StarRocks, the new ones first. */
export function noteLines(result: Pick<RunResult, 'properties'>): readonly string[] {
  return notesOf(result).map((note) => {
    const { id, kind, basis, isNew } = note;
    const named = `${isNew ? 'new: ' : ''}${id} (${kind})`;
    if (isCycle({ property: id })) return `${plain(named)} is a cycle in the order of locks`;
    const differs = note.needsShortTimings
      ? `${named} has healed, and showed only with the kit's short timings; as a rule, ${basis.text}`
      : `${named} differs from StarRocks, where ${basis.text}`;
    return [differs, `seen: ${seenOf(note)}`, ...declarableLines(basis)].join('; ');
  });
}

/** Each note by its property and kind, for the first screen; nothing without any. */
export function noteNames(result: Pick<RunResult, 'properties'>): readonly string[] {
  const names = notesOf(result).map(({ id, kind }) => plain(`${id} (${kind})`));
  return names.length === 0 ? [] : [`notes, which --verbose explains: ${names.join(', ')}`];
}

/** One line about the notes that the run before did not have, which tells the first of them; none without any. */
export function newNoteLines(result: Pick<RunResult, 'properties'>): readonly string[] {
  const fresh = notesOf(result).filter(({ isNew }) => isNew);
  const count = `${counted(fresh.length, 'new note')}${fresh.length > 1 ? ', the first' : ''}`;
  return fresh.slice(0, 1).map((note) => `${count}: ${note.id} (${note.kind}): ${seenOf(note)}`);
}

/** The message of a law ends with its question, as JSON. */
function seenOf({ message }: Note): string {
  return plain(message.replace(/: [[{].*$/s, ''), 160);
}

/** How often a property declined to judge and why, to stand behind its promise; empty when it never did. */
export function skippedText({ skipped = {} }: PropertyResult): string {
  const reasons = Object.entries(skipped).map(([reason, times]) => `${reason}, ${counted(times, 'time')}`);
  return reasons.length === 0 ? '' : ` (skipped: ${reasons.join('; ')})`;
}
