import { type Fitting, flag, integer, listOf, oneOf, record, words } from '../../../../model/util/schema.ts';
import { validatorOf } from '../../../documents/schemaCompiler.ts';
import { SteppingError } from '../../stepping/line.ts';

const whole = integer();
const replica = record({
  id: whole,
  backendId: whole,
  state: words,
  version: whole,
  lastFailedVersion: whole,
  isBad: flag,
});
const tablet = record({ id: whole, bucket: whole, replicas: listOf(replica) });
const partition = record({
  id: whole,
  name: words,
  table: record({ id: whole, database: words, name: words, state: words, group: words, writeQuorum: words }),
  place: oneOf(['LIVE', 'TEMPORARY', 'RECYCLED', 'ERASED']),
  replicationNum: whole,
  visibleVersion: whole,
  tablets: listOf(tablet),
  shadowTablets: listOf(tablet),
});
const versions = listOf(record({ partitionId: whole, version: whole }));
const load = record({ id: whole, label: words, status: words, versions });
const catalog = record({ partitions: listOf(partition), loads: listOf(load) });
const validate = validatorOf(catalog, "the leader's catalog");

/** What the leader believes, from `Catalog.java`. */
export type Catalog = Fitting<typeof catalog>;
/** A physical partition. One that is `ERASED` waits in the recycle bin, but cannot be recovered. */
export type ListedPartition = Fitting<typeof partition>;
/** A tablet of any index. */
export type ListedTablet = Fitting<typeof tablet>;
/** A replica as the leader records it. */
export type ListedReplica = Fitting<typeof replica>;
/** A transaction. Its versions mean something once it is committed. */
export type ListedLoad = Fitting<typeof load>;

/** A tablet with its partition. */
export interface Placed {
  readonly partition: ListedPartition;
  readonly tablet: ListedTablet;
}

/** @throws SteppingError if the text is no catalog */
export function catalogIn(text: string): Catalog {
  const read = validate(JSON.parse(text));
  if ('value' in read) return read.value;
  throw new SteppingError(read.malformed);
}

/** The tablets whose rows can be read, now or after a `RECOVER`. */
export function tabletsIn({ partitions }: Catalog): readonly Placed[] {
  return partitions.flatMap((each) =>
    each.place === 'ERASED' ? [] : each.tablets.map((one) => ({ partition: each, tablet: one })),
  );
}

/** As reports name it, such as `t1.p1[0]`. */
export function nameOf({ partition: { table, name, place, tablets }, tablet: own }: Placed): string {
  const index = tablets.indexOf(own) > own.bucket ? ' of a rollup' : '';
  return `${table.name}.${name}[${own.bucket}]${index}${place === 'RECYCLED' ? ' in the recycle bin' : ''}`;
}
