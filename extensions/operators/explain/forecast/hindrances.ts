import { profiles } from '../../../../model/profile.ts';
import { spreadOf } from '../../../../model/util/lists.ts';
import { advice, type Cause, type Step } from '../problem.ts';
import { endingOfChanges, settingStep } from '../remedies.ts';
import { distinct, gigabytesText, percentText } from '../words.ts';
import { helping } from './forecast.ts';
import { type Layout, picksMoves, type Store } from './moves.ts';

/** Something that could be otherwise. If the balancer picks a move without it, it was in the way. */
export interface Hindrance {
  readonly cause: Cause;
  readonly why: string;
  readonly step: Step;
  readonly remove: (layout: Layout) => Layout;
}

export const switchName = 'tablet_sched_disable_balance';

export const switchedOff: Hindrance = {
  cause: 'balance-off',
  why: `But ${switchName} is true.`,
  step: settingStep('switch balancing on', switchName, false),
  remove: withConfig({ disableBalance: false }),
};

function withConfig(changed: Partial<Layout['config']>): Hindrance['remove'] {
  return (layout) => ({ ...layout, config: { ...layout.config, ...changed } });
}

function withStores(change: (store: Store) => Partial<Store>): Hindrance['remove'] {
  return (layout) => ({ ...layout, stores: layout.stores.map((store) => ({ ...store, ...change(store) })) });
}

/**
 * The fewest hindrances without which the balancer picks a move, and the steps that it takes until all is even.
 * @param getsEven whether the balancer ends the problem in a layout.
 */
export function hindrancesIn(layout: Layout, emptiest: number, getsEven: (layout: Layout) => boolean) {
  const without = (removed: readonly Hindrance[]) => removed.reduce((changed, { remove }) => remove(changed), layout);
  const known = [...switchesIn(layout), ...candidates(layout, emptiest)];
  const [blocking] = helping(known, (removed) => picksMoves(without(removed)));
  // The real tablets may differ from those that stand in for them, so a switch counts even if they would not move.
  if (blocking === undefined) return { blocking: switchesIn(layout) };
  const files = otherFiles(layout.stores);
  // Moves elsewhere change where the replicas end up, so that the balancer is not counted on to make up for other files.
  const sure = spreadOf(layout.stores.map(shareOfFiles)) > 3 * FEW_FILES ? [...blocking, files] : blocking;
  const ends = (more: readonly Hindrance[]) => getsEven(without([...sure, ...more]));
  const others = [...known.filter((each) => each.step.act !== 'other'), files].filter((each) => !sure.includes(each));
  const [more] = ends([]) ? [[]] : helping(others, ends);
  return { blocking, steps: more && [...sure, ...more].map(({ step }) => step) };
}

/** The settings with which the balancer moves nothing at all. */
function switchesIn({ config }: Layout): readonly Hindrance[] {
  const { maxBalancingTablets } = profiles[config.name];
  const noMoves: Hindrance = {
    cause: 'balance-off',
    why: 'But tablet_sched_max_balancing_tablets allows no move.',
    step: settingStep('allow moves', 'tablet_sched_max_balancing_tablets', maxBalancingTablets),
    remove: withConfig({ maxBalancingTablets }),
  };
  return [...(config.disableBalance ? [switchedOff] : []), ...(config.maxBalancingTablets > 0 ? [] : [noMoves])];
}

/** Every file system has a few. */
const FEW_FILES = 0.02;

function shareOfFiles({ totalBytes, freeBytes, dataBytes }: Store): number {
  return (totalBytes - freeBytes - dataBytes) / totalBytes;
}

/** Trash and logs make a disk fuller, and no balancer moves them. */
export function otherFiles(stores: readonly Store[]): Hindrance {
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
function candidates({ config, altered }: Layout, emptiest: number): readonly Hindrance[] {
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
      cause: 'schema-change',
      why: 'But it leaves out tables that are being altered, and there is no other.',
      step: endingOfChanges(altered),
      remove: (layout) => ({ ...layout, altered: [] }),
    },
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
