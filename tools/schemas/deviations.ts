import { subjectKinds } from '../../engine/index.ts';
import type { DeviationsDocument, ListedDeviation } from '../../fixtures/deviations/document.ts';
import {
  between,
  closed,
  described,
  either,
  exactly,
  flag,
  listOf,
  mapOf,
  matching,
  named,
  oneOf,
  optional,
  refined,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';
import { day, schemaLink } from './words.ts';

const reason = named('reason', 'Why it is so and tolerated, in words.', matching('\\S', 2_000));

/** When a deviation is tolerated, and when it is expected. */
export const conditions = {
  when: optional(
    'The facts that must hold of an occurrence; it is tolerated whatever they are when absent.',
    mapOf(either(text(200), flag), 64),
  ),
  subject: optional(
    'What it leaves unjudged: once it is recognised on such a subject, only lost rows are judged there for the rest of the scenario.',
    oneOf(subjectKinds),
  ),
  suspected: optional('It was read in the source, and no run of the real system has shown it.', flag),
  onlyThere: optional('Whether it is tolerated only on targets that have what it needs.', flag),
  withinRuns: optional(
    'It shows at least once in so many runs; in every campaign when absent.',
    between(1, 1_000_000_000),
  ),
  needs: optional(
    'What a target must be able to do for it to show, beside what the property needs; elsewhere it is not expected.',
    listOf(text(64), 1_000, 1),
  ),
};

const deviation = named(
  'deviation',
  closed<ListedDeviation>({
    property: described('The id of a property.', text(64, 1)),
    clauses: optional('The clauses that are violated, among those of the property.', listOf(text(64), 64)),
    kinds: described(
      'The kinds of divergence in which it shows, as a report names them; any of them is tolerated, no other is.',
      refined(listOf(text(200, 1), 1_000, 1), { uniqueItems: true }),
    ),
    reason,
    link: optional('Where it is described: a ticket, or a section of a document.', matching('\\S', 2_048)),
    until: optional('The last day on which it is tolerated, in UTC; for ever when absent.', day),
    ...conditions,
  }),
);

const inability = named(
  'inability',
  closed<NonNullable<DeviationsDocument['unable']>[number]>({
    capabilities: described(
      'What cannot be done: commands, laws, choices, virtualTime, exclusive, localFiles.',
      listOf(text(64), 1_000, 1),
    ),
    reason,
  }),
);

const deviations = closed<DeviationsDocument>({
  $schema: schemaLink,
  kind: exactly('tabletproof-deviations'),
  version: exactly(1),
  profile: described('The profile against which the target was checked when this was written.', text(64, 1)),
  release: optional(
    'The release of StarRocks whose known deviations are tolerated, with what it cannot do while it runs as a cluster.',
    text(64, 1),
  ),
  habits: optional(
    'The names of the known deviations of that release that are tolerated; all when absent.',
    refined(listOf(text(64), 1_000), { uniqueItems: true }),
  ),
  deviations: optional('What fails and is tolerated.', listOf(deviation, 10_000)),
  unable: optional(
    'What the target cannot do by its nature; properties that need it are not checked.',
    listOf(inability, 1_000),
  ),
});

export const deviationsSchema = schemaFile(
  'deviations',
  'Known deviations',
  'Where a target is known to depart from the profile that it is checked against.',
  deviations,
);
