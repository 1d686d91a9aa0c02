/**
 * Gives a SQL database the keys, indexes and sequence that any application has, and says which of them a restored
 * database lacks. A dump without them restores every row, and the application then stores duplicates.
 */

import {
  type Dialect,
  type Item,
  mysqlDialect,
  postgresDialect,
  type Query,
} from '../../backups/job/sources/dialect.ts';
import { differencesFrom } from '../../backups/job/sources/variedRows.ts';
import { mysql } from '../../clients/mysql.ts';
import { postgres } from '../../clients/postgres.ts';

/** The user's own tables may be in the same database, and the job need not save those. */
const PREFIX = 'tabletproof_';
/** No write changes the tables that have this in their names. `Sample` compares the rows of the others. */
const STEADY = `${PREFIX}order`;

const tablesWith = (counter: string): readonly string[] => [
  `CREATE TABLE ${STEADY}s (id ${counter} PRIMARY KEY, code varchar(9) UNIQUE, note varchar(9))`,
  `CREATE INDEX ${STEADY}s_by_note ON ${STEADY}s (note)`,
  `CREATE TABLE ${STEADY}_lines (id integer PRIMARY KEY, part_of integer, FOREIGN KEY (part_of) REFERENCES ${STEADY}s (id))`,
  `INSERT INTO ${STEADY}s VALUES (1000, 'first', 'kept')`,
  `INSERT INTO ${STEADY}_lines VALUES (1, 1000)`,
];

interface Sql {
  readonly dialect: Dialect;
  readonly create: readonly string[];
}

const byProtocol = new Map<string, Sql>([
  [
    postgres.name,
    { dialect: postgresDialect, create: [...tablesWith('serial'), `SELECT setval('${STEADY}s_id_seq', 1000)`] },
  ],
  [mysql.name, { dialect: mysqlDialect, create: tablesWith('integer AUTO_INCREMENT') }],
]);

/** The structure of the database of one copy. A store without SQL has none. */
export class Structure {
  readonly #sql: Sql | undefined;
  #wanted: readonly Item[] = [];

  /** @param query asks the server that runs now, be it the live or a restored one. */
  constructor(
    protocol: string,
    private readonly query: Query,
  ) {
    this.#sql = byProtocol.get(protocol);
  }

  /** Called once on the live database, which has the client's tables. */
  async create(): Promise<void> {
    for (const statement of this.#sql?.create ?? []) await this.query(statement);
    this.#wanted = await this.#items();
  }

  /** What a restored database lacks, in words. */
  async differences(): Promise<readonly string[]> {
    return differencesFrom(this.#wanted, await this.#items()).map(({ text }) => text);
  }

  async #items(): Promise<readonly Item[]> {
    const items = (await this.#sql?.dialect.items(this.query, PREFIX)) ?? [];
    return items.filter(({ type, name }) => type !== 'table' || name.startsWith(STEADY));
  }
}
