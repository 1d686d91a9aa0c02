/**
 * Defines the schema against which each line of a stored history file is validated. It is published as
 * `schemas/history.schema.json`.
 */

import { purposes } from '../../../engine/search/index.ts';
import {
  anything,
  between,
  count,
  decimal,
  described,
  exactly,
  flag,
  integer,
  listOf,
  mapOf,
  matching,
  oneOf,
  open,
  optional,
  record,
  refined,
  tagged,
  texts,
  words,
} from '../../../model/util/schema.ts';
import { effects, type HistoryEvent, linkEffects, type Opened } from './events.ts';

const YEAR_MS = 366 * 86_400_000;
const atMs = described('Since the first line.', refined(decimal(0), { maximum: YEAR_MS }));

const selection = open<NonNullable<Opened['selection']>>({
  seed: optional(integer()),
  suites: optional(texts),
  properties: optional(texts),
  scenarios: optional(texts),
  nemesis: optional(texts),
});

/** See {@link HistoryEvent}. */
export const historyEventSchema = tagged<HistoryEvent, 'type'>('type', {
  opened: [
    'The first line.',
    {
      atMs,
      kind: exactly('tabletproof-history'),
      version: exactly(1),
      kit: described('The release of tabletproof.', words),
      date: matching('^\\d{4}-\\d\\d-\\d\\dT'),
      driver: described("The driver's values, which say what the system promises.", mapOf(anything)),
      methods: described("The driver's methods.", texts),
      checked: described('The properties that were selected and are promised.', texts),
      settleMs: described("The deadline of a wait: the driver's, or twice that to confirm a failure.", decimal(0)),
      selection: optional('What the user has asked for.', selection),
      planned: optional('The fixed scenarios that the run has set out to play.', texts),
      plannedIds: optional('Their ids, in the same order.', texts),
      part: optional('The name of its store, if the system has several.', words),
      parts: optional('All stores and backup jobs of the run, if it has several.', texts),
      isJoint: optional('In release 1.0.0: the run has checked both a store and its backup job.', flag),
      nodes: optional('The size of the cluster, if `open` was given one.', between(1, 99)),
    },
  ],
  scenario: [
    'A scenario begins.',
    {
      atMs,
      id: optional('Of a fixed scenario. It stays when the scenario is reworded.', words),
      name: optional('The title of a fixed scenario.', words),
      run: optional('The number of a random scenario.', count),
      purpose: optional('`search` when absent.', oneOf(purposes)),
      only: optional('The properties that it checks.', texts),
      steps: described('As in a system fixture.', listOf(record({ do: words }))),
    },
  ],
  step: [
    'A step begins. They count from 0, and the final healing follows the last.',
    { atMs, step: count, text: words },
  ],
  call: ['The kit calls the driver.', { atMs, method: words, node: optional(words), args: optional(listOf(anything)) }],
  answer: [
    'A call returns or throws. One that hangs has no answer.',
    {
      atMs,
      call: described('The line of the call, from 1.', count),
      error: optional(words),
      value: optional(anything),
      added: optional('What a read has, and the last answer of that method for that node had not.', texts),
      removed: optional('The reverse.', texts),
    },
  ],
  fault: [
    'A fault has begun, or is about to end.',
    {
      atMs,
      fault: words,
      edge: oneOf(['begins', 'ends']),
      nodes: texts,
      text: words,
      effect: optional(oneOf(effects)),
      cannotStart: optional('Only in older histories: the nodes were not started while it lasted.', flag),
      links: optional('The directions that it affects, each as two nodes.', listOf(texts)),
      linkEffect: optional('`cut` when absent.', oneOf(linkEffects)),
    },
  ],
  observed: [
    'What is no answer of a call, such as the proof of a fault.',
    { atMs, what: words, value: anything, text: optional(words) },
  ],
  waited: [
    'The kit has stopped waiting.',
    {
      atMs,
      for: words,
      since: described('The last line before the wait.', count),
      ms: decimal(0),
      isLate: described('Whether the deadline was missed.', flag),
      isSilent: optional('Whether most of its last calls hung or timed out.', flag),
    },
  ],
  exited: ['A server has ended although nobody stopped it.', { atMs, node: words, text: words }],
  ended: [
    'A scenario is over.',
    {
      atMs,
      obstacle: optional('Why it did not come to its end.', words),
      violated: optional('The property whose violation has ended it.', words),
      overload: optional('What shows that the machine was too slow for its deadlines.', words),
    },
  ],
  closed: [
    'The last line. A history without it was cut off.',
    {
      atMs,
      lines: optional('Its own line, which shows whether another was removed.', count),
      problem: optional('What has left the run without a verdict.', words),
    },
  ],
});
