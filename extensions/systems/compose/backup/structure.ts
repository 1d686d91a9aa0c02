/**
 * Gives a database the keys, indexes and sequence that any application has, and says which of them a restored
 * database lacks. A dump without them restores every row, and the application then stores duplicates.
 */

import {
  type Item,
  mysqlDialect,
  postgresDialect,
  type SelectRows,
  type SourceDialect,
} from '../../backups/job/sources/dialect.ts';
import { differencesFrom } from '../../backups/job/sources/variedRows.ts';
import { memberOf } from '../../clients/answers.ts';
import { mongodb } from '../../clients/mongodb.ts';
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

/** The server that runs now, be it the live or a restored one. */
export interface QueriedServer {
  readonly query: SelectRows;
  command(command: object): Promise<unknown>;
}

/** How one kind of database gets its structure, and shows it. */
interface Design {
  create(server: QueriedServer): Promise<unknown>;
  items(server: QueriedServer): Promise<readonly Item[]>;
}

function inSql(dialect: SourceDialect, statements: readonly string[]): Design {
  return {
    async create({ query }) {
      for (const statement of statements) await query(statement);
    },
    async items({ query }) {
      const items = await dialect.items(query, PREFIX);
      return items.filter(({ type, name }) => type !== 'table' || name.startsWith(STEADY));
    },
  };
}

const COLLECTION = `${STEADY}s`;

const inMongodb: Design = {
  async create(server) {
    await server.command({ insert: COLLECTION, documents: [{ code: 'first', note: 'kept' }] });
    const indexes = [
      { name: 'by_code', key: { code: 1 }, unique: true },
      { name: 'by_note', key: { note: 1 } },
    ];
    await server.command({ createIndexes: COLLECTION, indexes });
  },
  async items(server) {
    const answer = await server
      .command({ listIndexes: COLLECTION })
      .catch((error: unknown) => (memberOf(error, 'codeName') === 'NamespaceNotFound' ? {} : Promise.reject(error)));
    const indexes = memberOf(memberOf(answer, 'cursor'), 'firstBatch');
    return (Array.isArray(indexes) ? indexes : []).map((index: unknown) => ({
      type: memberOf(index, 'unique') ? 'unique key' : 'index',
      name: `${memberOf(index, 'name')} of ${COLLECTION}`,
    }));
  },
};

/** A job that logs in as the application may read only the tables of that account. */
function handingOver(account: string): readonly string[] {
  const role = `"${account.replaceAll('"', '""')}"`;
  return [`${STEADY}s`, `${STEADY}_lines`].map((table) => `ALTER TABLE ${table} OWNER TO ${role}`);
}

const byProtocol = new Map<string, Design>([
  [postgres.name, inSql(postgresDialect, [...tablesWith('serial'), `SELECT setval('${STEADY}s_id_seq', 1000)`])],
  [mysql.name, inSql(mysqlDialect, tablesWith('integer AUTO_INCREMENT'))],
  [mongodb.name, inMongodb],
]);

/** The structure of the database of one copy. A store of plain keys has none. */
export class Structure {
  private readonly server: QueriedServer;
  readonly #design: Design | undefined;
  #wanted: readonly Item[] = [];

  constructor(protocol: string, server: QueriedServer) {
    this.server = server;
    this.#design = byProtocol.get(protocol);
  }

  /**
   * Called once on the live database, which has the client's tables.
   * @param writer the account of the application, if that is not the one of the queries.
   */
  async create(writer?: string): Promise<void> {
    await this.#design?.create(this.server);
    if (writer !== undefined && this.#design === byProtocol.get(postgres.name))
      for (const statement of handingOver(writer)) await this.server.query(statement);
    this.#wanted = await this.#items();
  }

  /** What a restored database lacks, in words. */
  async differences(): Promise<readonly string[]> {
    return differencesFrom(this.#wanted, await this.#items()).map(({ text }) => text);
  }

  async #items(): Promise<readonly Item[]> {
    return (await this.#design?.items(this.server)) ?? [];
  }
}
