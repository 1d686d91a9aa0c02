import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

interface ProcessEntry {
  readonly id: number;
  readonly state: string;
  readonly parent: number;
  readonly group: number;
}

/**
 * Signals a process group. On Linux this includes descendants that have made groups of their own, as the workers of some servers do.
 * @returns the ids of the processes; none outside Linux.
 */
export function signalTree(leader: number, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): readonly number[] {
  // A stopped process starts no child that the listing would miss, and does not see its children die.
  if (!signalGroup(leader, signal === 'SIGCONT' ? signal : 'SIGSTOP')) return [];
  const tree = treeOf(leader);
  for (const group of new Set([leader, ...tree.map((each) => each.group)])) signalGroup(group, signal);
  return tree.map(({ id }) => id);
}

const threadStates = { ended: 'ZX', suspended: 'TtZX' };

/** Waits until all threads of these processes are in a state: a signal takes effect some time after it is sent. */
export async function untilAll(state: keyof typeof threadStates, ids: readonly number[]): Promise<void> {
  const isPending = (id: number): boolean =>
    entriesIn(`/proc/${id}/task`).some((thread) => !threadStates[state].includes(thread.state));
  // A parent inside vfork never shows as stopped, so the wait has a limit.
  for (let polls = 0; polls < 500 && ids.some(isPending); polls += 1) await sleep(10);
}

/** False if the group has ended. */
function signalGroup(group: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(-group, signal);
  } catch {
    return false;
  }
}

function treeOf(leader: number): readonly ProcessEntry[] {
  // To `kill`, the groups 0 and 1 mean the caller's own and all processes.
  const all = entriesIn('/proc').filter(({ group }) => group > 1);
  const tree = new Set(all.filter(({ group }) => group === leader));
  for (const { id } of tree) for (const child of all.filter(({ parent }) => parent === id)) tree.add(child);
  return [...tree];
}

function entriesIn(folder: string): readonly ProcessEntry[] {
  const ids = unlessGone(() => readdirSync(folder)).map(Number);
  return ids.filter(Number.isInteger).flatMap((id) => unlessGone(() => [entryOf(folder, id)]));
}

function entryOf(folder: string, id: number): ProcessEntry {
  const stat = readFileSync(`${folder}/${id}/stat`, 'utf8');
  const [state = '', parent, group] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { id, state, parent: Number(parent), group: Number(group) };
}

/** A process may end while it is being read, and only Linux has `/proc`. */
function unlessGone<Item>(read: () => readonly Item[]): readonly Item[] {
  try {
    return read();
  } catch {
    return [];
  }
}
