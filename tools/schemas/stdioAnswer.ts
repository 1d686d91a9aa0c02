import { allCapabilities, type Capability } from '../../adapters/adapter.ts';
import {
  type Answers,
  PROTOCOL_VERSION,
  type WireAnyShown,
  type WireChanges,
  type WireGroup,
  type WireOutcome,
} from '../../adapters/stdio/wireTypes.ts';
import type { ResultSet, TabletContent } from '../../model/scenario.ts';
import {
  anyObjectOf,
  anything,
  between,
  type Cases,
  closed,
  count,
  decimal,
  definition,
  described,
  exactly,
  flag,
  listOf,
  mapOf,
  named,
  oneOf,
  optional,
  orNull,
  requiredWithout,
  someOf,
  tagged,
  text,
} from '../../model/util/schema.ts';
import { MANY, SOME } from './cells.ts';
import { design } from './design.ts';
import { schemaFile } from './file.ts';
import { sharedData } from './shownSharedData.ts';
import { shownTablets } from './shownTablets.ts';

const content = definition<TabletContent>('content', 'The loads whose rows were read from one tablet, in any order.', {
  table: text(4_096),
  partition: text(4_096),
  bucket: count,
  loads: listOf(text(4_096), MANY),
});

const resultSet = definition<ResultSet>('resultSet', "Columns and rows as text; null is SQL's NULL.", {
  columns: listOf(text(4_096), 256),
  rows: listOf(listOf(orNull(text(1_048_576)), 256), MANY),
});

const outcomes: Cases<WireOutcome, 'kind'> = {
  done: ['It was carried out.', {}],
  loaded: [
    'A load or a commit succeeded: visible now, or certainly later.',
    { status: oneOf(['VISIBLE', 'COMMITTED']) },
  ],
  answered: ['What a query or readReplica found, tablet by tablet.', { contents: listOf(content, MANY) }],
  read: ['The loads whose rows a single replica group has read.', { loads: listOf(text(4_096), MANY) }],
  listed: [
    'What a statement showed: one result set for each statement that the command stands for.',
    { results: listOf(resultSet, 16) },
  ],
  refused: ['It was refused, and nothing has changed.', { message: text(65_536) }],
  indefinite: [
    'Nobody knows whether it happened, or will happen yet. Only loads and queries may end so.',
    { message: text(65_536) },
  ],
};

const outcome = named(
  'outcome',
  'How a command ended.',
  tagged<WireOutcome, 'kind'>('kind', outcomes, { done: 'doneOutcome' }),
);

const nowMs = described('Milliseconds since the cluster was opened; all times are on this clock.', count);
const node = definition<WireGroup['nodes'][number]>('node', 'A member of a single replica group.', {
  name: text(4_096),
  alive: flag,
  writes: described('How many of the writes it has stored, without a gap.', count),
});

const group = definition<WireGroup>('group', 'A single replica group, in place of backends, tables and tasks.', {
  writes: described('How many writes are committed.', count),
  nodes: listOf(node, SOME),
});

const shown = { ...shownTablets, sharedData: optional(sharedData), group: optional(group) };

const observation = named<WireAnyShown>(
  'observation',
  'What a client sees of the cluster at one moment. Fields in capitals are columns of the documented statements.',
  requiredWithout(
    ['sharedData', 'group'],
    ['backends', 'tables', 'pending', 'running', 'history', 'scheduled', 'slots'],
    closed<WireChanges & Pick<WireAnyShown, 'nowMs'>>({ nowMs, ...shown }),
  ),
);

const changes = definition<WireChanges>(
  'changes',
  'In place of an observation: those of its fields that differ from the observation before, each as a whole. Needs the capability virtualTime.',
  { nowMs: optional(nowMs), ...shown },
);

type Answer<Name extends keyof Answers> = Answers[Name] & { readonly id: number };

const id = described('The id of the request that is answered.', between(1, Number.MAX_SAFE_INTEGER));

const capability = someOf<Capability>(allCapabilities);

const hello = definition<Answer<'hello'> & { readonly protocol: typeof PROTOCOL_VERSION }>(
  'hello',
  'The answer to hello: who answers, and what it can do.',
  {
    id,
    protocol: described('The version of the protocol that it speaks.', exactly(PROTOCOL_VERSION)),
    name: described('Its name in reports.', text(200, 1)),
    takesSkew: optional('It obeys isSkewed of createTable, and so gets tablets of unequal sizes.', flag),
    design: optional(design),
    config: optional(
      "Numbers in which every new cluster differs from the profile, by the names of StarRocks' configuration.",
      mapOf(decimal(0)),
    ),
    capabilities: described(
      'What it can do: commands that it takes; laws, when it answers pure decisions; choices, when it lets the scenario decide what the specification leaves open; virtualTime, when time passes only by advance; exclusive, when nobody but the kit uses it; localFiles, which follows from createObject.',
      listOf(capability, 200),
    ),
  },
);

const done = definition<Answer<'done'>>('done', 'The answer to open and close; open may show the cluster at once.', {
  id,
  observation: optional(observation),
});

const applied = definition<Answer<'applied'>>(
  'applied',
  'The answer to apply: how the command ended; it may show the cluster at once, or what has changed in it.',
  { id, outcome, observation: optional(observation), changes: optional(changes) },
);

const observed = definition<Answer<'observed'>>('observed', 'The answer to observe.', { id, observation });

const decided = definition<Answer<'decided'>>('decided', 'The answer to law: what the pure decision comes to.', {
  id,
  answer: anything,
});

const failed = definition<Answer<'failed'>>(
  'failed',
  'The answer to any request that cannot be carried out at all. It ends the run: a command that is refused as it should be is an outcome.',
  { id, error: text(65_536, 1) },
);

const answer = described(
  'One line that a program behind --target stdio: writes: the answer to one request.',
  anyObjectOf([hello, done, applied, observed, decided, failed]),
);

export const stdioAnswerSchema = schemaFile('stdio-answer', 'Answer of a program', answer);
