import { checks, type Stack } from '../../adapters/adapter.ts';
import {
  closed,
  either,
  exactly,
  flag,
  listOf,
  mapOf,
  oneOf,
  optional,
  texts,
  words,
} from '../../model/util/schema.ts';

export const stacks = optional(
  'Where the threads were, the innermost frame first.',
  listOf(closed<Stack>({ title: words, frames: texts })),
);

/** What a check inside the target adds to a failure. */
export const incidentDetails = {
  stacks,
  facts: optional('What tells the causes of this kind apart.', mapOf(either(words, flag))),
};

/** The members of an incident. */
export const incident = {
  check: oneOf(checks),
  kind: words,
  message: words,
  ...incidentDetails,
  table: optional('The table that it is about.', words),
  isHarmless: optional('Sound builds show it too.', exactly(true)),
};

/** Those of an incident that are read from a file. */
export type Stored = keyof typeof incident;
