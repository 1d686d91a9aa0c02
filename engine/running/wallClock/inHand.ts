import type { AsyncSession, Observation } from '../../../adapters/adapter.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import { Cluster, Tasks } from '../../../properties/questions/index.ts';

/** A scheduler has a task in hand for a moment. On a busy machine that has taken 3 s. After so long and so many looks it is lost. */
const LONGEST_MS = 10_000;
const MOST_LOOKS = 2;

/** Since when, and in how many looks, a tablet has been held as scheduled while no list showed its task. */
interface Unlisted {
  readonly sinceMs: number;
  readonly looks: number;
}

/**
 * A running scheduler takes tasks out of its lists while it works on them (scheduler.md#sets-of-tasks). A look at such a moment shows
 * them as they were last seen, and no slots, because nobody knows which these tasks have taken.
 */
export function withTasksInHand(session: AsyncSession): AsyncSession {
  let last: Observation | undefined;
  let unlisted = new Map<string, Unlisted>();
  return {
    prepare: async (command) => session.prepare?.(command),
    apply: (command, choices) => session.apply(command, choices),
    confirm: async (findings) => session.confirm?.(findings),
    ...(session.inspect && { inspect: session.inspect.bind(session) }),
    close: () => session.close(),
    observe: async () => {
      const seen = await session.observe();
      unlisted = new Map(unlistedIn(seen).map((id) => [id, once(unlisted.get(id), seen.nowMs)]));
      const inHand = [...unlisted].filter(([, each]) => !isLost(each, seen.nowMs)).map(([id]) => id);
      last = inHand.length === 0 ? seen : completed(seen, last, inHand);
      return last;
    },
  };
}

/** No scheduler works on a tablet that is dropped. */
function unlistedIn(seen: Observation): readonly string[] {
  const listed = new Set(Tasks.openIn(seen).map(({ TabletId }) => TabletId));
  return seen.scheduled.filter((id) => !listed.has(id) && Cluster.tabletWithId(seen, id) !== undefined);
}

function once(known: Unlisted | undefined, nowMs: number): Unlisted {
  return { sinceMs: known?.sinceMs ?? nowMs, looks: (known?.looks ?? 0) + 1 };
}

function isLost({ sinceMs, looks }: Unlisted, nowMs: number): boolean {
  return looks > MOST_LOOKS && nowMs - sinceMs > LONGEST_MS;
}

function completed(seen: Observation, last: Observation | undefined, inHand: readonly string[]): Observation {
  const goesOn = (task: TaskRow): boolean => inHand.includes(task.TabletId) && !Tasks.sameIn(seen.ended, task);
  return {
    ...seen,
    pending: [...seen.pending, ...(last?.pending.filter(goesOn) ?? [])],
    running: [...seen.running, ...(last?.running.filter(goesOn) ?? [])],
    slots: [],
    inHand,
  };
}
