import { needed } from '../../../../simulation/wire/fields.ts';
import { keysTypes } from '../../../../simulation/wire/messages/agent.ts';
import { bool, i16, i32, i64, list, struct, text } from '../../../../simulation/wire/thrift.ts';
import type { Place, TableKind } from '../../model/operations.ts';

/** The table of every tablet, `(k INT NOT NULL, v INT NOT NULL)`: Types, Descriptors and AgentService in StarRocks' `gensrc/thrift`. */

/** Members of `TPrimitiveType`. */
export const primitives = { tinyInt: 3, int: 5, bigInt: 6 } as const;
const aggregations = { replace: 3, none: 5 } as const;
const COLUMN_STORAGE = 1;

/** A tablet of a session. */
export interface TabletSpec extends TableKind, Pick<Place, 'shadow'> {
  readonly tabletId: number;
  readonly partitionId: number;
}

/** The type of a column, slot or expression. */
export const typeType = struct({
  nodes: needed(1, list(struct({ kind: needed(1, i32), scalar: needed(2, struct({ type: needed(1, i32) })) }))),
});

const columnType = struct({
  name: needed(1, text),
  aggregation: needed(3, i32),
  isKey: needed(4, bool),
  isNullable: needed(5, bool),
  id: needed(10, i32),
  indexBytes: needed(20, i32),
  type: needed(21, typeType),
});

/** `TTabletSchema` */
export const schemaType = struct({
  shortKeys: needed(1, i16),
  hash: needed(2, i32),
  keysType: needed(3, i32),
  storage: needed(4, i32),
  columns: needed(5, list(columnType)),
  id: needed(9, i64),
  sortKey: needed(10, list(i32)),
  sortKeyIds: needed(11, list(i32)),
  version: needed(12, i32),
});

/** The description of a primitive type. */
export function typeOf(primitive: number) {
  return { nodes: [{ kind: 0, scalar: { type: primitive } }] };
}

/** The columns of a tablet, with the width of their values. */
export function columnsOf({ shadow, change }: TabletSpec) {
  const int = { primitive: primitives.int, bytes: 4 };
  const value = shadow && change === 'convert' ? { primitive: primitives.bigInt, bytes: 8 } : int;
  return [
    { name: 'k', ...int },
    { name: 'v', ...value },
  ];
}

/** The schema of a tablet. Its id and its hash are the id of the tablet. */
export function schemaOf(tablet: TabletSpec) {
  const { keys, shadow, change, tabletId } = tablet;
  const sortKey = [shadow && change === 'sort' ? 1 : 0];
  const columns = columnsOf(tablet).map(({ name, primitive, bytes }, id) => ({
    ...{ name, id, isKey: id === 0, isNullable: false, indexBytes: bytes, type: typeOf(primitive) },
    aggregation: id === 0 || keys === 'duplicate' ? aggregations.none : aggregations.replace,
  }));
  return {
    ...{ id: tabletId, hash: tabletId, version: shadow ? 1 : 0, shortKeys: 1, sortKey, sortKeyIds: sortKey, columns },
    keysType: keys === 'duplicate' ? keysTypes.duplicate : keysTypes.primary,
    storage: COLUMN_STORAGE,
  };
}
