import { counted } from '../../model/util/words.ts';
import type { SlotsRow } from '../../model/views/replication.ts';
import {
  about,
  cases,
  excuses,
  implied,
  Limits,
  type Property,
  type Say,
  Slots,
  type Step,
  stated,
} from '../questions/index.ts';
import { heldOn, watchDeadlock, watchSecondSlots } from './heldSlots.ts';

const described = { level: 'must', suite: 'replication', needs: ['advance'], form: 'always', of: 'tasks' } as const;

/** Properties of clone slots (R29, as far as repair needs them; clones.md#slots). */
export const slotProperties: readonly Property[] = [
  {
    ...described,
    id: 'SL-1',
    title: 'no disk takes part in more clones at once than it has slots',
    clauses: ['R10', 'R29'],
    basis: stated('Resource control', 'a clone waits until there is a free slot', 'R29'),
    judge: onEachPath(judgeLimit),
  },
  {
    ...described,
    id: 'SL-2',
    title: 'the number of free slots of a disk is its number of slots minus the clones that use it',
    titleFor: ({ slots }) =>
      slots === 'in turn'
        ? 'each slot that is not free is used by a clone, or is the only one that a waiting task holds'
        : undefined,
    clauses: ['R10', 'R29'],
    basis: implied('Resource control', 'each clone takes one slot at each end, and nothing else takes any'),
    judge: onEachPath(judgeBooks),
    watcher: watchSecondSlots,
  },
  {
    ...described,
    id: 'SL-3',
    title: 'a clone occupies a slot at its source and one at its destination',
    clauses: ['R10', 'R29'],
    basis: stated('Resource control', 'a clone takes one slot at its source and one at its destination', 'R29'),
    judge: judgeEnds,
  },
  {
    ...described,
    id: 'SL-4',
    title: 'when no clone runs every slot is free',
    titleFor: ({ slots }) =>
      slots === 'in turn' ? 'when no clone runs every slot comes free, so waiting tasks never deadlock' : undefined,
    clauses: ['R11', 'R29'],
    basis: implied('Resource control', 'only clones take slots'),
    // A running target's look shows it only when it has lasted. And it could not come again: later scenarios leave that path out.
    conclusive: ['slot not released'],
    judge: judgeIdle,
    watcher: watchDeadlock,
  },
];

/** Judges each path that clones use, with the number of those that take its listed slots. */
function onEachPath(judge: (step: Step, say: Say, path: SlotsRow, used: number) => void) {
  return (step: Step, say: Say): void => {
    const { running, slots } = step.after;
    for (const path of cases(say, running.length === 0 ? [] : slots)) {
      const used = Slots.takersOf(path, running, step).length;
      if (used === 0) continue;
      say.exercised();
      judge(step, say, path, used);
    }
  };
}

/** Lowering the number of slots ends nothing that runs, so more may run for a while. */
function areLowered({ ledger, command }: Step): boolean {
  return ledger.slotsLowered || Limits.slotsSetBy(command) !== undefined;
}

const mayRunMore = excuses<[Step]>({ 'the number of slots was just lowered': areLowered });

function judgeLimit(step: Step, say: Say, path: SlotsRow, used: number): void {
  if (used > path.TotalSlots && !mayRunMore(say, step))
    about(say, path).violated(
      Slots.kindOn(step, path, 'too many clones'),
      `${Slots.pathName(path)} has ${counted(path.TotalSlots, 'slot')}, but is used by ${counted(used, 'clone')}`,
    );
}

function judgeBooks(step: Step, say: Say, path: SlotsRow, used: number): void {
  const free = path.TotalSlots - used - heldOn(step, path);
  // Where more clones run than a lowered number allows, the free slots may be shown as none.
  const addsUp =
    (path.AvailSlots === free && (free >= 0 || used > path.TotalSlots || areLowered(step))) ||
    (path.AvailSlots === 0 && free < 0 && areLowered(step));
  if (addsUp) return;
  about(say, path).violated(
    Slots.areTakenByMoves(step, path, used) ? Slots.takenByMoves : Slots.kindOn(step, path, 'slots do not add up'),
    `${Slots.pathName(path)}: ${counted(path.TotalSlots, 'slot')}, ${counted(used, 'clone')}, but ${path.AvailSlots} free`,
    Slots.factsOf(step, path),
  );
}

const ends = [
  { end: 'source', isEnd: Slots.isSource },
  { end: 'destination', isEnd: Slots.isDestination },
];

function judgeEnds(step: Step, say: Say): void {
  for (const task of step.after.running.filter((each) => Slots.areListedFor(step.profile, each))) {
    for (const { end, isEnd } of ends) {
      const path = step.after.slots.find((candidate) => isEnd(task, candidate));
      if (path === undefined) {
        say.skipped?.('the slots of the path are not shown');
        continue;
      }
      say.exercised();
      if (path.AvailSlots >= path.TotalSlots)
        about(say, path).violated(
          Slots.kindOn(step, path, `no slot at the ${end}`),
          `the clone of tablet ${task.TabletId} occupies no slot at its ${end}, backend ${path.BeId}`,
        );
    }
  }
}

/** The code of a cancelled clone may run on, and give its slots back once more when no task is shown any longer. */
function freedWhileIdle({ before, after, isReal }: Step): readonly SlotsRow[] {
  if (isReal === true || before.slots === after.slots) return [];
  const wasAllFree = ({ PathHash, TotalSlots }: SlotsRow): boolean =>
    before.slots.some(
      (was) => was.PathHash === PathHash && was.AvailSlots === TotalSlots && was.TotalSlots === TotalSlots,
    );
  return after.slots.filter((path) => path.AvailSlots > path.TotalSlots && wasAllFree(path));
}

function judgeIdle(step: Step, say: Say): void {
  const hadTasks = step.before.running.length + step.after.ended.length > 0;
  if (step.after.running.some((task) => Slots.areListedFor(step.profile, task))) return;
  if (hadTasks) say.exercised();
  for (const held of hadTasks ? step.after.slots : freedWhileIdle(step)) {
    if (held.AvailSlots + heldOn(step, held) === held.TotalSlots) continue;
    about(say, held).violated(
      Slots.areTakenByMoves(step, held, 0) ? Slots.takenByMoves : 'slot not released',
      `no repair runs, but ${Slots.pathName(held)} has ${held.AvailSlots} of ${held.TotalSlots} slots free`,
      Slots.factsOf(step, held),
    );
  }
}
