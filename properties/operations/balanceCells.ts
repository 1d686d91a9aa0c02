import { jsonIn } from '../../model/util/json.ts';
import type { Say } from '../questions/index.ts';

/** What a cell such as ClusterDiskBalanceStat claims. */
export interface BalanceClaim {
  readonly isBalanced: boolean;
  readonly type: unknown;
  /** The extremes of an imbalance in the use of disks or in numbers of tablets, and who has them. */
  readonly extremes?: { readonly most: Extreme; readonly least: Extreme };
}

interface Extreme {
  readonly owner: string;
  readonly amount: number;
}

/** The members of the extremes by the type of an imbalance. Those of colocate groups and labels have none. */
const membersOfType: ReadonlyMap<unknown, readonly [amount: string, owner: string]> = new Map([
  ['INTER_NODE_DISK_USAGE', ['UsedPercent', 'BeId']],
  ['INTRA_NODE_DISK_USAGE', ['UsedPercent', 'Path']],
  ['INTER_NODE_TABLET_DISTRIBUTION', ['TabletNum', 'BeId']],
  ['INTRA_NODE_TABLET_DISTRIBUTION', ['TabletNum', 'Path']],
]);

/** The members of the JSON object in a cell; undefined when there is none. */
export function membersIn(cell: string): ReadonlyMap<string, unknown> | undefined {
  const value = jsonIn(cell);
  return typeof value === 'object' && value !== null ? new Map(Object.entries(value)) : undefined;
}

/** Reads a state of balance, and judges what it says by itself. Undefined when it is wrong. */
export function claimIn(column: string, cell: string, say: Say): BalanceClaim | undefined {
  const members = membersIn(cell);
  const [isBalanced, type] = [members?.get('balanced'), members?.get('type')];
  say.exercised();
  if (members === undefined || typeof isBalanced !== 'boolean')
    return void say.violated(
      'no state of balance',
      `${column} does not say whether it is balanced: ${cell.slice(0, 80)}`,
    );
  const [amount, owner] = membersOfType.get(type) ?? [];
  if (isBalanced || (amount === undefined && type !== undefined)) return { isBalanced, type };
  const [most, least] = ['max', 'min'].map((end) => ({
    owner: String(members.get(`${end}${owner}`) ?? ''),
    amount: Number(members.get(`${end}${amount}`) ?? Number.NaN),
  }));
  if (
    most === undefined ||
    least === undefined ||
    !(most.amount > least.amount) ||
    most.owner === least.owner ||
    most.owner === '' ||
    least.owner === ''
  )
    return void say.violated(
      'no extremes',
      `${column} is not balanced, but names no fuller and emptier one: ${cell.slice(0, 200)}`,
    );
  return { isBalanced, type, extremes: { most, least } };
}
