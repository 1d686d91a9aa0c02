import type { Catalog, HeldCopy, Inventory, ListedPartition, ListedTablet } from '../../../adapters/adapter.ts';

/** A tablet with its partition. */
export interface Placed {
  readonly partition: ListedPartition;
  readonly tablet: ListedTablet;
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

/** What a backend really holds of a tablet. */
export function copyOn({ members }: Inventory, backendId: number, tabletId: number): HeldCopy | undefined {
  return members.get(backendId)?.copies.get(tabletId);
}
