import type { LookEvent, Violation, WatchEvent } from '../../extensions/operators/watch/events.ts';
import {
  closed,
  definition,
  described,
  either,
  listOf,
  matching,
  named,
  natural,
  oneOf,
  optional,
  tagged,
  texts,
  words,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

type Health = NonNullable<LookEvent['health']>;

const verdict = named('verdict', oneOf(['pass', 'vacuous', 'unknown', 'fail']));

const count = named('count', natural);

const moment = named('moment', 'ISO 8601 in UTC.', matching('^\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z$'));

const tabletHealth = definition<Extract<Health, { tablets: number }>>(
  'tabletHealth',
  'Of a cluster that keeps replicated tablets.',
  {
    tablets: count,
    unhealthyTablets: count,
    inconsistentTablets: count,
    pendingTasks: count,
    runningTasks: count,
    backends: count,
    aliveBackends: count,
  },
);

const snapshotHealth = definition<Exclude<Health, { tablets: number }>>(
  'snapshotHealth',
  'Of a cluster with shared data.',
  {
    snapshots: count,
    unfinishedJobs: count,
    failedJobs: count,
    snapshotsInBucket: optional('Absent when the bucket is not known.', count),
  },
);

const health = named('health', 'Absent when nothing could be seen.', either(tabletHealth, snapshotHealth));

const violation = named(
  'violation',
  closed<Violation>({
    property: words,
    clauses: texts,
    title: described('What the property promises.', words),
    kind: described('The kind of divergence.', words),
    message: words,
  }),
);

const watch = tagged<WatchEvent, 'event'>('event', {
  look: [
    'The result of one poll.',
    {
      at: moment,
      verdict,
      statements: described('How many statements it cost.', count),
      health: optional(health),
      violations: listOf(violation),
      known: optional(
        'Failures that known deviations explain, with the names of those. Absent when there are none.',
        listOf(closed({ property: words, kind: words, message: words, deviations: texts })),
      ),
      problems: optional(
        'What is wrong with the cluster, as `explain` names it. Absent when nothing is.',
        listOf(closed({ cause: words, what: words, ends: oneOf(['by itself', 'not by itself', 'unknown']) })),
      ),
      reason: optional('Why nothing could be seen.', words),
    },
  ],
  end: [
    'The last line: the result of all polls.',
    {
      at: moment,
      verdict,
      looks: count,
      blindLooks: described('Polls at which nothing could be seen.', count),
      statements: count,
      properties: listOf(closed({ id: words, verdict, exercised: count })),
    },
  ],
});

export const watchSchema = schemaFile('watch', 'Watch event', 'One line of what `watch --format json` prints.', watch);
