import { sameElements } from '../../model/util/lists.ts';
import { hasSameFields, unlessSame } from '../observing/same.ts';

/**
 * Makes the rows of a list from what is shown. A row that was there the time before is the same object again, and so is an equal list.
 * `earlier` is what was shown the time before, if nobody can have changed it since: what is the same object in both is not looked at.
 */
export type RowKeeper<Shown, Row> = (shown: readonly Shown[], earlier?: readonly Shown[]) => readonly Row[];

/**
 * A keeper for one list of flat rows.
 *
 * @param key a column by which a row is quickly found when it has moved; several rows may have the same value there.
 */
export function createRowKeeper<Shown, Row extends object>(
  rowOf: (shown: Shown) => Row,
  key: keyof Row,
): RowKeeper<Shown, Row> {
  let last: readonly Row[] = [];
  return (shown, earlier) => {
    if (shown === earlier || shown.length + last.length === 0) return last;
    const inPlace = shown.map((each, nth) => {
      const before = last[nth];
      if (before !== undefined && each === earlier?.[nth]) return before;
      const row = rowOf(each);
      return before !== undefined && hasSameFields(before, row) ? before : row;
    });
    if (!sameElements(last, inPlace)) last = unlessSame(last, withMoved(last, inPlace, key));
    return last;
  };
}

/** Puts those of the `last` rows that have moved in the place of their equals, each of them once. */
function withMoved<Row extends object>(last: readonly Row[], rows: readonly Row[], key: keyof Row): readonly Row[] {
  const displaced = new Map<unknown, Row[]>();
  last.forEach((row, nth) => {
    if (row === rows[nth]) return;
    const alike = displaced.get(row[key]);
    if (alike === undefined) displaced.set(row[key], [row]);
    else alike.push(row);
  });
  if (displaced.size === 0) return rows;
  return rows.map((row, nth) => {
    const alike = row === last[nth] ? undefined : displaced.get(row[key]);
    const found = alike?.findIndex((each) => hasSameFields(each, row)) ?? -1;
    return found < 0 ? row : (alike?.splice(found, 1)[0] ?? row);
  });
}
