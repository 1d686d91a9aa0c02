import { profiles } from '../../../model/profile.ts';
import { advice, type Cause, type Step } from '../problem.ts';
import { settingStep } from '../remedies.ts';
import { distinct, gigabytesText, percentText } from '../words.ts';
import { remediesAmong } from './forecast.ts';
import { type Layout, picksMoves, type Store } from './moves.ts';

/** What keeps the balancer from moving replicas. */
export interface Hindrance {
  readonly cause: Cause;
  readonly why: string;
  readonly step: Step;
}

/** If the balancer picks a move without it, it was in the way. */
interface Candidate extends Hindrance {
  readonly remove: (layout: Layout) => Layout;
}

export const switchName = 'tablet_sched_disable_balance';
const limitName = 'tablet_sched_max_balancing_tablets';

/** The settings with which the balancer moves nothing at all. */
export function switchesIn({ name, disableBalance, maxBalancingTablets }: Layout['config']): readonly Hindrance[] {
  const allowing = settingStep('allow moves', limitName, profiles[name].maxBalancingTablets);
  return [
    disableBalance && {
      why: `But ${switchName} is true.`,
      step: settingStep('switch balancing on', switchName, false),
    },
    maxBalancingTablets <= 0 && { why: `But ${limitName} allows no move.`, step: allowing },
  ].flatMap((each) => (each ? { cause: 'balance-off', ...each } : []));
}

function withConfig(changed: Partial<Layout['config']>): Candidate['remove'] {
  return (layout) => ({ ...layout, config: { ...layout.config, ...changed } });
}

function withStores(change: (store: Store) => Partial<Store>): Candidate['remove'] {
  return (layout) => ({ ...layout, stores: layout.stores.map((store) => ({ ...store, ...change(store) })) });
}

/** The fewest without which the balancer picks a move; none if it picks none even without all. */
export function hindrancesIn(layout: Layout, emptiest: number): readonly Hindrance[] {
  const helps = (removed: readonly Candidate[]) =>
    picksMoves(removed.reduce((changed, { remove }) => remove(changed), layout));
  return remediesAmong(candidates(layout, emptiest), helps)[0] ?? [];
}

/** Every file system has a few. */
const FEW_FILES = 0.02;

function shareOfFiles({ totalBytes, freeBytes, dataBytes }: Store): number {
  return (totalBytes - freeBytes - dataBytes) / totalBytes;
}

/** Trash and logs make a disk fuller, and no balancer moves them. */
export function otherFiles(stores: readonly Store[]): Candidate {
  const hasSome = (store: Store) => shareOfFiles(store) > FEW_FILES;
  const backends = distinct(stores.filter(hasSome).map(({ backendId }) => backendId));
  const [most] = stores.toSorted((one, other) => shareOfFiles(other) - shareOfFiles(one));
  const amounts = most
    ? `: they take ${gigabytesText(shareOfFiles(most) * most.totalBytes)} of ${gigabytesText(most.totalBytes)} on backend ${most.backendId}`
    : '';
  return {
    cause: 'other-files',
    why: `But the difference lies in other files than replicas, which it neither counts nor moves${amounts}.`,
    step: { act: 'free disks', backends, text: 'move logs and files of other programs off the fuller disks' },
    remove: withStores((store) => (hasSome(store) ? { freeBytes: store.totalBytes - store.dataBytes } : {})),
  };
}

/** What makes a difference real comes before the thresholds, which can be lowered until anything moves. What no operator can change comes last. */
function candidates({ config }: Layout, emptiest: number): readonly Candidate[] {
  const usual = profiles[config.name];
  const finer =
    config.loadScoreThreshold > usual.loadScoreThreshold
      ? usual.loadScoreThreshold
      : Number((config.loadScoreThreshold / 5).toPrecision(2));
  const counting = config.leavesOutOtherFiles === true ? ', without counting other files than replicas' : '';
  const measure =
    config.balanceBy === 'loadScore'
      ? 'one load score lies above their average and one below it, each by'
      : 'the use of disks differs by';
  return [
    {
      cause: 'other-medium',
      why: `But backend ${emptiest} has no disk of the medium on which the others keep their replicas.`,
      step: advice('give it a disk of that medium, or correct the medium in storage_root_path of its be.conf'),
      remove: withStores(() => ({ medium: 'HDD' })),
    },
    {
      cause: 'below-threshold',
      why: `But it evens out the use of disks only once the fullest is ${percentText(config.diskSafeThreshold)} full${counting}.`,
      step: settingStep('let it begin sooner', 'tablet_sched_balance_load_disk_safe_threshold', 0.05),
      remove: withConfig({ diskSafeThreshold: 0.05 }),
    },
    {
      cause: 'below-threshold',
      why: `But it acts only when ${measure} more than ${percentText(config.loadScoreThreshold)}.`,
      step: settingStep('let it act on smaller differences', 'tablet_sched_balance_load_score_threshold', finer),
      remove: withConfig({ loadScoreThreshold: finer }),
    },
    {
      cause: 'nothing-can-move',
      why: 'But while disks are even or less than half full, it evens out only the numbers of replicas within each partition, and the partitions have too few tablets to be uneven.',
      step: advice('give the tables more buckets, or wait until new partitions and fuller disks even it out'),
      remove: (layout) => ({ ...layout, partitions: 1 }),
    },
  ];
}
