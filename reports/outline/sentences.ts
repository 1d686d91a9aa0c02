import { counted } from '../text.ts';

// The parts of a report's first sentence, which is worded alike for every kind of target.

/** A promise as a sentence names it. */
interface Named {
  readonly id: string;
  readonly title: string;
}

const conjunction = new Intl.ListFormat('en');

/** Such as `crash, freeze, and power`. */
export function listed(words: readonly string[]): string {
  return conjunction.format(words);
}

/** Such as ` about write quorum`, with a space before it; empty without subjects. */
export function aboutText(subjects: readonly string[]): string {
  return subjects.length === 0 ? '' : ` about ${listed(subjects)}`;
}

/** Such as `all 13 promises that were checked about write quorum`. A single promise is quoted instead. */
export function allKeptText(kept: readonly Named[], about: string): string {
  const [first] = kept;
  return first !== undefined && kept.length === 1
    ? `the one promise that was checked, "${first.title}"`
    : `all ${kept.length} promises that were checked${about}`;
}

/** Such as `broke a promise about write quorum: "..." (DU-1).` It quotes one promise, and counts the others. */
export function brokenText(broken: Named, others: number, about: string): string {
  const more = others > 0 ? ` ${counted(others, 'more promise')} broke too.` : '';
  return `broke a promise${about}: "${broken.title}" (${broken.id}).${more}`;
}
