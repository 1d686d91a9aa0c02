/** What backends wrongly keep on their disks, or fail to keep. The records of the frontend stay right, so only a read shows it. */

import { tabletWith } from '../../model/replication/change.ts';
import { backendById, type Draft, putTablet, tabletAt } from '../../model/replication/draft.ts';
import type { Backend, Copy, LoadTransaction, Table, Tablet } from '../../model/replication/state.ts';
import { noOrdinals, ordinalsIn } from '../../model/util/ordinals.ts';

/** No reader asks for this version, so its rows stay hidden. */
const UNPUBLISHED = Number.MAX_SAFE_INTEGER;

function changeCopy(
  draft: Draft,
  ordinal: number,
  backendId: number,
  changed: (copy: Copy, tablet: Tablet) => Copy,
): void {
  const tablet = tabletAt(draft, ordinal);
  if (tablet === undefined) return;
  const copies = tablet.copies.map((copy) => (copy.backendId === backendId ? changed(copy, tablet) : copy));
  putTablet(draft, tabletWith(tablet, { copies }));
}

function changeCopiesOn(draft: Draft, { id }: Backend, changed: (copy: Copy, tablet: Tablet) => Copy): void {
  for (const ordinal of ordinalsIn(draft.state.holdings.get(id) ?? noOrdinals)) changeCopy(draft, ordinal, id, changed);
}

/** A restarted backend keeps only the rows that another running backend has too. */
export function forgetRows(draft: Draft, backend: Backend): void {
  changeCopiesOn(draft, backend, (copy, { copies }) => {
    const running = copies.filter((other) => other !== copy && backendById(draft.state, other.backendId)?.running);
    const left = new Set(running.flatMap(({ rowsets }) => rowsets.flatMap(({ loads }) => loads)));
    return {
      ...copy,
      rowsets: copy.rowsets.map((each) => ({ ...each, loads: each.loads.filter((load) => left.has(load)) })),
    };
  });
}

/** The replicas that have stored a refused load keep its rows out of sight. */
export function keepRefusedRows(draft: Draft, _: Table, { label, writes }: LoadTransaction): void {
  const hidden = { first: UNPUBLISHED, last: UNPUBLISHED, loads: [label] };
  for (const { ordinal, written } of writes)
    for (const { id, backendId } of tabletAt(draft, ordinal)?.replicas ?? [])
      if (written.includes(id))
        changeCopy(draft, ordinal, backendId, (copy) => ({ ...copy, rowsets: [...copy.rowsets, hidden] }));
}

/** A restarted backend takes those rows for old ones. */
export function showRefusedRows(draft: Draft, backend: Backend): void {
  changeCopiesOn(draft, backend, (copy) => {
    const hidden = copy.rowsets.filter(({ first }) => first === UNPUBLISHED).flatMap(({ loads }) => loads);
    const [oldest, ...others] = copy.rowsets.filter(({ first }) => first !== UNPUBLISHED);
    return oldest === undefined
      ? copy
      : { ...copy, rowsets: [{ ...oldest, loads: [...oldest.loads, ...hidden] }, ...others] };
  });
}
