import type { DetailedView, Details, Order } from '../../../adapters/adapter.ts';
import type { Aliases } from '../../../engine/running/timeline/aliases.ts';
import type { CanonicalRow } from '../types.ts';
import { canonical, isIncidental } from './answers.ts';

type Cells = Readonly<Record<string, string>>;

/** Prose, ids, what names a row, and the backend that coordinates a load, which is a free choice. */
const skipped = /^(Reason|Coordinator|Label|VersionEpoch|Status|IP|\w*(Port|Name)|TableIds|Range|DistributionKey)$/;

/** The rows of the last views, and of all orders so far. */
export function detailRows(all: readonly Details[], names: Aliases): CanonicalRow[] {
  const labels = labelsIn(all);
  const rows = new Map<string, CanonicalRow>();
  const add = (subject: 'detail' | 'order', name: string, cells: Cells): void =>
    void rows.set(name, { subject, name, owners: [], cells: { ...rows.get(name)?.cells, ...cells } });
  for (const view of all.at(-1)?.views ?? [])
    for (const cells of recordsOf(view)) {
      const name = nameOf(view, cells, names);
      if (name !== undefined) add('detail', name, comparedOf(cells, names));
    }
  const census = all.at(-1)?.census;
  if (census !== undefined) add('detail', 'the census', termsOf({ terms: { ...census } }));
  for (const order of all.flatMap(({ orders }) => orders)) {
    const name = orderName(order, names, labels);
    add('order', name, {
      Sent: String(Number(rows.get(name)?.cells.Sent ?? 0) + 1),
      ...termsOf(order),
      ...order.fields,
    });
  }
  for (const [method, fields] of all.flatMap(({ requests = {} }) => Object.entries(requests)))
    add('order', `call of ${method}`, fields);
  return [...rows.values()];
}

function recordsOf({ answer: { columns, rows } }: DetailedView): Cells[] {
  return rows.map((row) => Object.fromEntries(columns.map((column, nth) => [column, row[nth] ?? 'NULL'])));
}

/** Undefined for a row that stands for a missing replica, and for the sum of all databases. */
function nameOf({ of, table }: DetailedView, cells: Cells, names: Aliases): string | undefined {
  const { BackendId = '', TabletId = '', Label, PartitionName, DbName, DbId } = cells;
  const backend = names.of('backend', BackendId);
  const named: Record<DetailedView['of'], string | false> = {
    backends: backend,
    databases: DbId !== 'Total' && `database ${DbName}`,
    groups: `colocate group ${cells.GroupName?.replace(/^\d+_/, '')}`,
    loads: `load ${Label}`,
    partitions: `partition ${table}.${PartitionName}`,
    replicas: backend !== BackendId && `${names.of('tablet', TabletId)} on ${backend}`,
  };
  return named[of] || undefined;
}

function comparedOf(cells: Cells, names: Aliases): Cells {
  const compared = Object.entries(cells).filter(([column]) => !skipped.test(column) && !isIncidental(column));
  return Object.fromEntries(compared.map(([column, cell]) => [column, canonical(column, cell, names)]));
}

/** A frontend forgets old transactions, and an order may still be about one. */
function labelsIn(all: readonly Details[]): ReadonlyMap<string, string> {
  const views = all.flatMap((each) => each.views.filter(({ of }) => of === 'loads'));
  const distinct = new Map(views.map((view) => [view.answer, view]));
  return new Map(
    [...distinct.values()].flatMap(recordsOf).map(({ TransactionId = '', Label = '' }) => [TransactionId, Label]),
  );
}

/** Such as `order for b2 to write l1 to t1.p1[0]`. */
function orderName(order: Order, names: Aliases, labels: ReadonlyMap<string, string>): string {
  const known = (noun: 'tablet' | 'backend', id: string): string =>
    names.of(noun, id) === id ? `an unlisted ${noun}` : names.of(noun, id);
  const { verb, backendId, tabletId, transactionId } = order;
  const load = transactionId && (labels.get(transactionId) ?? 'an unlisted load');
  const objects = [load, tabletId && known('tablet', tabletId)].filter((each) => each !== undefined);
  return `order for ${backendId === undefined ? 'a compute node' : known('backend', backendId)} to ${verb} ${objects.join(' to ')}`.trim();
}

function termsOf({ terms }: Pick<Order, 'terms'>): Cells {
  const given = Object.entries(terms).filter(([, value]) => value !== undefined);
  return Object.fromEntries(given.map(([name, value]) => [name, String(value)]));
}
