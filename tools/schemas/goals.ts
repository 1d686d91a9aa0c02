import { storedCapabilities } from '../../adapters/adapter.ts';
import type { GoalResult } from '../../engine/index.ts';
import { exactly, listOf, oneOf, open, optional, texts, words } from '../../model/util/schema.ts';

/** The goals of the fixed scenarios, as reports, parts and recordings store them. */
export const goals = listOf(
  open<GoalResult>({
    id: optional('It stays the same when the situation is reworded. Absent in older files.', words),
    scenario: words,
    situation: words,
    decides: texts,
    exposes: listOf(open({ name: words, property: words })),
    reason: optional('Why it was not reached; absent when it was.', words),
    unable: optional('The commands that would bring it about.', listOf(oneOf(storedCapabilities))),
    isOutOfTime: optional('The run has ended first.', exactly(true)),
    isOptional: optional('Its promises pass without it.', exactly(true)),
    missedByBaseline: optional('The baseline misses it alike, and fails these properties.', open({ failed: texts })),
  }),
);
