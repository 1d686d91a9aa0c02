import { lawNames } from '../../adapters/adapter.ts';
import type { AnsweredCall, Compared, Fixture, LawCase } from '../../fixtures/documents.ts';
import { type Limit, measureNames } from '../../fixtures/documents.ts';
import {
  anything,
  closed,
  definition,
  described,
  either,
  exactly,
  flag,
  listOf,
  mapOf,
  matching,
  named,
  natural,
  number,
  oneOf,
  optional,
  ref,
  refined,
  text,
  texts,
  words,
} from '../../model/util/schema.ts';
import type { QuestionCase, ScenarioCase } from '../../reports/expectations/cases.ts';
import type { Bounds, Expectation, Match } from '../../reports/expectations/expectation.ts';
import type { Invariant } from '../../reports/expectations/invariants.ts';
import { schemaFile } from './file.ts';
import { clause, property, scenario, schemaLink } from './words.ts';

/** A file of either version: what the second adds is optional. */
type Stored<First, Second> = Omit<First, 'version'> & { readonly version: 1 | 2 } & Partial<Omit<Second, keyof First>>;

const innerMatch = ref<Match>('#/$defs/match');

const scalar = named('scalar', either(words, number, flag));

const pattern = named('pattern', 'What the columns of a row must hold.', mapOf(innerMatch));

const bounds = closed<Bounds>({
  min: optional(number),
  max: optional(number),
  not: optional(innerMatch),
  with: optional(pattern),
  above: optional('Another column of the row.', words),
  below: optional('Another column of the row.', words),
  unlike: optional('Another column of the row.', words),
  has: optional(texts),
  lacks: optional(texts),
});

const match = named(
  'match',
  'A value, one of several matches, or conditions that must all hold.',
  either(scalar, listOf(innerMatch), bounds),
);

const expectation = definition<Expectation>(
  'expectation',
  'Of the rows of a view that match where, each matches each, and their number matches count.',
  {
    view: text(200),
    where: optional(pattern),
    each: optional(pattern),
    count: optional(match),
    clauses: listOf(clause),
  },
);

const compared = closed<Compared>({
  keeps: described('Failures that must not show.', listOf(closed({ property, kind: words }))),
  shows: described(
    'Cells that must have the value that the base had after so many commands.',
    listOf(closed({ step: natural, name: words, column: words, value: words })),
  ),
  limit: optional(
    'What repair or balancing must achieve.',
    closed<Limit>({ measure: oneOf(measureNames), most: number }),
  ),
});

const invariant = closed<Invariant>({
  wrong: described('What such a row means.', words),
  view: text(200),
  where: pattern,
  property,
  from: optional('It begins to hold after so many commands.', natural),
  until: optional('It holds for so many commands; for all when absent.', natural),
});

const version = described('Version 2 has expected results.', oneOf([1, 2]));

const heading = { title: text(1_000, 1), clauses: refined(listOf(clause, 64), { uniqueItems: true }) };

const origin = {
  conventions: optional('The conventions of StarRocks bind whoever it is replayed on.', exactly(true)),
  mutant: optional('The mutant that it catches.', matching('^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$')),
};

const needs = {
  needs: optional(
    'The capabilities that a system needs for it; runner2 is asked of the runner.',
    listOf(text(64), 256),
  ),
  needsJudge: optional(
    'The fault that it stands for may meet all expectations: only tabletproof replay is sure to notice it.',
    exactly(true),
  ),
};

const fixture = closed<Stored<Fixture, ScenarioCase>>({
  $schema: schemaLink,
  kind: exactly('tabletproof-fixture'),
  version,
  id: described('Names the fixture, also in file names.', matching('^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$')),
  ...heading,
  properties: described('The properties that found it.', refined(listOf(property, 256), { uniqueItems: true })),
  story: optional('What real bug it stands for.', text(10_000)),
  found: optional(
    'The kind of its failure, and the target that has shown it.',
    closed<NonNullable<Fixture['found']>>({ kind: words, target: words }),
  ),
  ...origin,
  scenario,
  compared: optional('It comes from tabletproof compare, and demands nothing but this.', compared),
  expect: exactly('pass'),
  ...needs,
  expected: optional(
    'One entry for each command or question, in the same order.',
    listOf(
      closed({ after: described('The kind of the command, for readers.', words), shows: listOf(expectation) }),
      100_000,
    ),
  ),
  never: optional('Rows that no command may leave behind.', listOf(invariant, 1_000)),
});

export const fixtureSchema = schemaFile(
  'fixture',
  'Fixture',
  'A scenario that every conforming target must pass, and why it is kept.',
  fixture,
);

const call = definition<AnsweredCall>('call', 'One question, and the answer if the target gave one.', {
  law: oneOf(lawNames),
  args: listOf(anything, 64),
  answer: optional(anything),
});

const law = closed<Stored<LawCase, QuestionCase>>({
  $schema: schemaLink,
  kind: exactly('tabletproof-law'),
  version,
  property,
  ...heading,
  ...origin,
  profile: text(64),
  divergence: described('The kind of divergence.', text(200, 1)),
  message: text(100_000),
  calls: listOf(call, 1_000, 1),
  ...needs,
  expected: optional(
    'One entry for each command or question, in the same order.',
    listOf(
      closed({
        answer: optional(
          'A match as in a fixture. Absent where the documentation leaves it open. Numbers may differ by 1e-9.',
          anything,
        ),
      }),
      100_000,
    ),
  ),
});

export const lawSchema = schemaFile(
  'law',
  'Law counterexample',
  'Questions to the pure decisions of a target, and the answers that broke a law.',
  law,
);
