import type { Cell } from '../protocol/index.ts';
import type { Listing } from '../sql/index.ts';

/** A list that is always the same: the names of its columns, and its rows. */
interface FixedList {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

const list = (columns: string, ...rows: readonly (readonly Cell[])[]): FixedList => ({
  columns: columns.split(', '),
  rows,
});

const routines =
  'Db, Name, Type, Definer, Modified, Created, Security_type, Comment, character_set_client, collation_connection, ' +
  'Database Collation';

/** What every MySQL server is asked for. Of most there is nothing here. */
export const fixedLists: Readonly<Record<Listing, FixedList>> = {
  charsets: list(
    'Charset, Description, Default collation, Maxlen',
    ['utf8', 'UTF-8 Unicode', 'utf8_general_ci', '3'],
    ['utf8mb4', 'UTF-8 Unicode', 'utf8mb4_general_ci', '4'],
  ),
  collations: list(
    'Collation, Charset, Id, Default, Compiled, Sortlen',
    ['utf8_general_ci', 'utf8', '33', 'Yes', 'Yes', '1'],
    ['utf8mb4_general_ci', 'utf8mb4', '45', 'Yes', 'Yes', '1'],
  ),
  engines: list('Engine, Support, Comment, Transactions, XA, Savepoints', [
    'OLAP',
    'YES',
    'Default storage engine of StarRocks',
    'NO',
    'NO',
    'NO',
  ]),
  events: list(
    'Db, Name, Definer, Time zone, Type, Execute at, Interval value, Interval field, Starts, Ends, Status, Originator, ' +
      'character_set_client, collation_connection, Database Collation',
  ),
  functions: list(routines),
  plugins: list('Name, Status, Type, Library, License'),
  privileges: list('Privilege, Context, Comment', ['SELECT', 'TABLE', 'read the rows of a table']),
  procedures: list(routines),
  triggers: list(
    'Trigger, Event, Table, Statement, Timing, Created, sql_mode, Definer, character_set_client, collation_connection, ' +
      'Database Collation',
  ),
  warnings: list('Level, Code, Message'),
};
