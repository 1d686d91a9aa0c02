import type {
  ExplanationDocument,
  ShownProblem,
  ShownQuestion,
  ShownRow,
  ShownStep,
} from '../../extensions/operators/explain/document.ts';
import { type Act, acts, causes, harms } from '../../extensions/operators/explain/problem.ts';
import { profileNames } from '../../model/profile.ts';
import {
  closed,
  count,
  definition,
  described,
  exactly,
  listOf,
  mapOf,
  oneOf,
  optional,
  someOf,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

const words = text(10_000);

const question = definition<ShownQuestion>('question', 'The statement whose answer would decide. It only reads.', {
  statement: words,
  tells: words,
});

const row = closed<ShownRow>({
  line: optional('The line at which its answer begins; absent for a running cluster.', count),
  statement: optional(words),
  cells: described('The cells that matter, by column.', mapOf(words)),
});

/** Saved documents may have these, and a `risk`. They are no longer advised. */
const formerActs = ['fewer replicas', 'lower quorum', 'drop backends'] as const;

const step = closed<
  Omit<ShownStep, 'act'> & { readonly act: Act | (typeof formerActs)[number]; readonly risk?: string }
>({
  act: oneOf([...acts, ...formerActs]),
  text: words,
  backends: optional(listOf(count)),
  count: optional('How many backends are to be added, or how many replicas are to stay.', count),
  statements: optional('They are shown, and never run.', listOf(words)),
  risk: optional('How the step can lose data. Only documents of earlier versions have it.', words),
});

const problem = closed<ShownProblem>({
  cause: described('`undecided`: the text shows a problem, but not its cause.', oneOf(causes)),
  harm: described('What it does to the users of the cluster.', oneOf(harms)),
  what: described('What is wrong, in one sentence.', words),
  rows: described('The rows that show it.', listOf(row)),
  messages: described("The cluster's own error messages.", listOf(words)),
  why: described('The rule that leads to it.', words),
  links: described('Where the documentation of StarRocks has that rule.', listOf(words)),
  ends: oneOf(['by itself', 'not by itself', 'unknown']),
  outlook: described('The same in words.', words),
  endsInSeconds: optional('About when it ends, where that can be told.', count),
  remedies: described('Any one of them ends it, if all of its steps are taken.', listOf(listOf(step))),
  lookAt: optional('Where to look for its cause, outside the views.', words),
  holdsIf: described('What the text did not show, and was taken for granted.', listOf(words)),
  question: optional(question),
  tabletCount: described('How many tablets have this problem.', count),
  alikeCount: described('How many more have tasks that say the same, while their replicas were not shown.', count),
  tablets: described('The ids of the first of those that have it.', listOf(count)),
  backends: listOf(count),
});

const explanation = closed<ExplanationDocument>({
  kind: exactly('tabletproof-explanation'),
  verdict: described('The exit code is 0, 1 or 2, in this order.', oneOf(['healthy', 'problem', 'unknown'])),
  profile: described('Whose rules were used.', someOf<string>(profileNames)),
  problems: described('The worst first.', listOf(problem)),
  doubts: described(
    'What may or may not be a problem.',
    listOf(
      closed<ExplanationDocument['doubts'][number]>({
        text: words,
        rows: optional('The first rows that were not found normal.', listOf(row)),
        question: optional(question),
      }),
    ),
  ),
  seen: described('What was looked at.', listOf(words)),
  passed: optional('With the verdict `healthy`: the checks that have passed.', listOf(words)),
  unchecked: optional('With the verdict `healthy`: what was not looked at.', listOf(words)),
  notes: described("Where the kit's knowledge ends.", listOf(words)),
});

export const explanationSchema = schemaFile('explanation', 'What `explain --format json` prints', explanation);
