import type { Disagreement } from '../../adapters/adapter.ts';
import { closed, count, listOf, optional, words } from '../../model/util/schema.ts';
import { scenario } from './words.ts';

/** Where two runs of one scenario on one build have parted. */
export const disagreement = closed<Disagreement>({
  target: optional(words),
  scenario,
  step: count,
  answers: listOf(closed<Disagreement['answers'][number]>({ about: words, first: words, second: words })),
});
