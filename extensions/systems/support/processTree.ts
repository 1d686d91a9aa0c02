import { readdirSync, readFileSync } from 'node:fs';

interface ProcessEntry {
  readonly id: number;
  readonly state: string;
  readonly parent: number;
  readonly group: number;
}

/** Signals a process group. On Linux this includes descendants that have made groups of their own, as the workers of some servers do. */
export function signalTree(leader: number, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
  // A stopped process starts no child that the listing would miss, and does not see its children die.
  if (!signalGroup(leader, signal === 'SIGCONT' ? signal : 'SIGSTOP')) return;
  for (const group of new Set([leader, ...treeOf(leader).map((each) => each.group)])) signalGroup(group, signal);
}

/** Whether a thread of the tree can still run: a signal takes effect some time after it is sent. Always false outside Linux. */
export function isActive(leader: number): boolean {
  const threads = treeOf(leader).flatMap(({ id }) => entriesIn(`/proc/${id}/task`));
  return threads.some(({ state }) => !'TtZX'.includes(state));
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
