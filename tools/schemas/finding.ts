/** The schemas of the documents that lie beside a fixture in the folder of a finding. */

import type { Cue } from '../../extensions/cluster/staging/rehearsal.ts';
import { outcomesSchema } from '../../fixtures/schemas.ts';
import {
  anything,
  decimal,
  described,
  exactly,
  flag,
  listOf,
  natural,
  objectOf,
  optional,
  record,
  ref,
  texts,
  words,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

const target = objectOf({
  target: described('The value of `--target`, without a password.', words),
  profile: optional('The profile by which it was judged.', words),
  tune: optional('It ran with `--tune`.', exactly(true)),
  faults: optional('The value of `--faults`.', words),
  customProperties: optional('The value of `--custom-properties`.', words),
});

const cue = record({
  command: ref<Cue['command']>('urn:tabletproof:schema:scenario:1#/$defs/command'),
  outcome: words,
  situation: listOf(record({ subject: words, states: listOf(texts) })),
  heldSeconds: described('For a wait: how long its situation must have lasted.', decimal(0)),
});

const rehearsal = objectOf({
  cues: described('Each command, with what came of it.', listOf(cue)),
  failure: optional(record({ property: words, kind: words, message: words })),
  isInViews: described('Whether the failure shows in views and answers.', flag),
  harm: optional(words),
  aftermath: described('What clients saw afterwards.', record({ atOnce: listOf(anything), lasting: listOf(anything) })),
});

const answers = objectOf({
  target: optional('The build, where a run has several.', words),
  step: described('After which command the runs differ, from 1; 0 before the first.', natural),
  command: optional(ref<Cue['command']>('urn:tabletproof:schema:scenario:1#/$defs/command')),
  answers: described(
    'What each run has answered or shown.',
    listOf(record({ about: words, first: words, second: words })),
  ),
});

export const findingSchemas = [
  schemaFile('target', 'Target of a finding', 'The `target.json` of a finding, which `promote` reads.', target),
  schemaFile('outcomes', 'Outcomes', 'The `outcomes.json` of a finding: the answer to each command.', outcomesSchema),
  schemaFile('rehearsal', 'Rehearsal', 'What a fixture did in the simulation, before it ran on a cluster.', rehearsal),
  schemaFile(
    'answers',
    'Answers',
    'The `answers.json` of a scenario in which a build has differed from itself.',
    answers,
  ),
];
