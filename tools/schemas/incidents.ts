import type { Stack } from '../../adapters/adapter.ts';
import { closed, either, flag, listOf, mapOf, optional, texts, words } from '../../model/util/schema.ts';

export const stacks = optional(
  'Where the threads were, the innermost frame first.',
  listOf(closed<Stack>({ title: words, frames: texts })),
);

/** What a check inside the target adds to a failure. */
export const incidentDetails = {
  stacks,
  facts: optional('What tells the causes of this kind apart.', mapOf(either(words, flag))),
};
