/** Defines and validates the store file: the YAML file in which a user describes a store by its shell commands. */

import { refined } from '../../../adapters/documents/document.ts';
import { parseYaml } from '../../../adapters/documents/yaml.ts';
import type { FileForm } from '../../../fixtures/fileForm.ts';
import { checkOfWritten } from '../../../fixtures/schemas.ts';
import type { Flaw } from '../../../model/util/flaw.ts';
import { between, closed, either, flag, mapOf, number, oneOf, optional, text } from '../../../model/util/schema.ts';
import { type Commands, commandsMembers, runsForEachId, shellCommand } from '../clients/commands.ts';
import { propertiesOf } from '../scenarios/kind.ts';
import type { Budget } from '../stores/driver/budget.ts';
import { faults } from '../stores/faults/index.ts';
import { plain } from '../stores/kind.ts';
import { storeBudgetSchema } from '../stores/members.ts';

/** As in `schemas/store.schema.json`. */
export interface StoreFile extends Commands {
  readonly compact?: string;
  readonly onlineCompaction?: 'line' | 'command';
  readonly setup?: string;
  readonly env?: Readonly<Record<string, string | number | boolean>>;
  readonly budget?: Budget;
  readonly settleSeconds?: number;
  readonly strictPosix?: boolean;
  readonly serverVersion?: string;
  readonly notPromised?: Readonly<Record<string, string>>;
}

/** The schema of a store file. */
export const storeSchema = closed<StoreFile>({
  ...commandsMembers,
  compact: optional('Compacts, packs or checkpoints the data.', shellCommand),
  onlineCompaction: optional(
    'Compacts beside writes: `write` gets the line `compact` and prints it when done, or the command `compact` runs beside `write`.',
    oneOf(['line', 'command']),
  ),
  setup: optional('Runs on each new, empty $DATA, such as to create a table or to build the program.', shellCommand),
  env: optional('Further variables of all commands.', mapOf(either(text(), number, flag))),
  budget: optional('How much a fault may cost, such as the writes of the last second.', storeBudgetSchema),
  settleSeconds: optional('The longest that a command may take to start or to read; 15 when absent.', between(1, 3600)),
  strictPosix: optional('Lets crash points try all that POSIX allows, and not only what ext4, XFS or btrfs do.', flag),
  serverVersion: optional('The release of the library, for the certificate.', text(200, 1)),
  notPromised: optional('Properties and faults that are left out, each with its reason.', mapOf(text(500, 1))),
});

const checkForm = checkOfWritten<StoreFile>(storeSchema.json);

function* flawsIn(file: StoreFile): Generator<Flaw> {
  const { overwrites, valueBytes, compact, onlineCompaction, env = {}, notPromised = {} } = file;
  const known = [
    ...propertiesOf(plain).map(({ id }) => id),
    ...faults.flatMap(({ name, title }) => (title ? name : [])),
  ];
  if (overwrites && valueBytes === undefined)
    yield {
      pointer: '',
      key: 'overwrites',
      found: 'ids have no values to overwrite',
      expected: 'valueBytes beside it',
    };
  if (onlineCompaction === 'command' && compact === undefined)
    yield { pointer: '', key: 'onlineCompaction', found: 'there is no command to run', expected: 'compact beside it' };
  if (onlineCompaction === 'line' && runsForEachId(file))
    yield { pointer: '', key: 'onlineCompaction', found: 'a write with $ID reads no lines', expected: 'command' };
  for (const key of Object.keys(env).filter((name) => /^(DATA|ID|VALUE)$/.test(name)))
    yield { pointer: '/env', key, found: `the kit sets ${key}`, expected: 'another variable' };
  for (const key of Object.keys(notPromised).filter((name) => !known.includes(name)))
    yield { pointer: '/notPromised', key, found: 'no such property or fault', expected: `one of ${known.join(', ')}` };
}

/** A store file. */
export const storeFile: FileForm<StoreFile> = {
  parse: parseYaml,
  check: (value) =>
    refined(
      checkForm(value),
      (store) => [...flawsIn(store)],
      (store) => store,
    ),
};
