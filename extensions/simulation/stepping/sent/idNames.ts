/** The values of each field of a message, by its path. */
export type Values = ReadonlyMap<string, ReadonlySet<string>>;

/** The fields by which backends first hear of an object. */
const introductions = {
  database: /sink\.db_id$/,
  table: /create_tablet_req\.table_id$/,
  partition: /create_tablet_req\.partition_id$/,
  schema: /create_tablet_req\.tablet_schema\.id$/,
  load: /sink\.txn_id$/,
};

const OF_TRANSACTION = /(txn|transaction)_?ids?$/i;
const OF_CATALOG = /(db|table|partition|index|schema|meta)(_?ids?|e?s?\.id)$/i;
/** Each table numbers its columns by itself, so no other object shifts them. */
const OF_COLUMN = /unique_?ids?$|(col|column)_?u?ids?$/i;

/**
 * Says what the ids in the messages of one scenario stand for, such as `partition 2`. That stays the same if a build numbers its objects
 * differently, and changes if it sends the id of another object. Tablets and backends have their names in the orders.
 */
export class IdNames {
  readonly #known = new Map<string, number[]>();

  /** Notes the objects that a message introduces. */
  learn(fields: Values): void {
    for (const [path, values] of fields)
      for (const [noun, field] of path.endsWith('id') ? Object.entries(introductions) : []) {
        if (!field.test(path)) continue;
        const all = new Set([...(this.#known.get(noun) ?? []), ...idsAmong(values)]);
        this.#known.set(
          noun,
          [...all].sort((one, other) => one - other),
        );
      }
  }

  /** A further field for each that has such ids. Recordings and accepted changes that lack it stay valid. */
  namedIn(fields: Values): Values {
    const named = [...fields].flatMap(([path, values]) => {
      const names = /ids?$/i.test(path) ? idsAmong(values).flatMap((id) => this.#nameOf(path, id) ?? []) : [];
      return names.length === 0 ? [] : [[`${path} of`, new Set(names)] as const];
    });
    return new Map(named);
  }

  #nameOf(path: string, id: number): string | undefined {
    if (OF_COLUMN.test(path)) return `column ${id}`;
    if (OF_TRANSACTION.test(path)) return this.#transactionName(id);
    if (!OF_CATALOG.test(path)) return undefined;
    const [noun, ids] = [...this.#known].find(([each, all]) => each !== 'load' && all.includes(id)) ?? [];
    return ids === undefined ? 'another object' : `${noun} ${ids.indexOf(id) + 1}`;
  }

  /** Jobs and vacuums take an id as a boundary between loads. */
  #transactionName(id: number): string {
    const earlier = (this.#known.get('load') ?? []).filter((each) => each <= id);
    return earlier.at(-1) === id ? `load ${earlier.length}` : `a transaction before load ${earlier.length + 1}`;
  }
}

function idsAmong(values: ReadonlySet<string>): readonly number[] {
  return [...values].map(Number).filter((id) => id > 0);
}
