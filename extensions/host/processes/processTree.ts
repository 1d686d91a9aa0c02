import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { durations } from '../durations.ts';

interface ProcessEntry {
  readonly id: number;
  readonly state: string;
  readonly parent: number;
  readonly group: number;
  readonly hasTerminal: boolean;
}

/** The signals that no process can catch or ignore. */
export type TreeSignal = 'SIGKILL' | 'SIGSTOP' | 'SIGCONT';

/**
 * Signals a process group. On Linux this includes descendants that have made groups of their own, as the workers of some servers do.
 * @returns the ids of the processes; none outside Linux.
 */
export function signalTree(leader: number, signal: TreeSignal): readonly number[] {
  // A stopped process starts no child that the listing would miss, and does not see its children die.
  if (!signalGroup(leader, signal === 'SIGCONT' ? signal : 'SIGSTOP')) return [];
  const tree = treeOf(leader);
  for (const group of new Set([leader, ...tree.map((each) => each.group)])) signalGroup(group, signal);
  return tree.map(({ id }) => id);
}

/** `signalTree`, but all groups that are signalled in one turn of the event loop halt before the slow listing of any. */
export async function signalTogether(leaders: readonly number[], signal: TreeSignal): Promise<readonly number[]> {
  if (signal !== 'SIGCONT') for (const leader of leaders) signalGroup(leader, 'SIGSTOP');
  await nextTurn();
  return leaders.flatMap((leader) => signalTree(leader, signal));
}

/**
 * Kills the orphans that have their working directory or `HOME` in a scratch folder, and those of a leader's group.
 * Says whether there were any. A user's shell in that folder has a terminal, and is spared.
 */
export function killDaemons(folder: string, leader?: number): boolean {
  const all = entriesIn('/proc');
  const adopters = new Set([1, process.ppid]);
  for (const each of adopters) adopters.add(all.find(({ id }) => id === each)?.parent || 1);
  const ownGroups = all.filter(({ id }) => adopters.has(id) || id === process.pid).map(({ group }) => group);
  const livesThere = (id: number): boolean =>
    `${readlinkSync(`/proc/${id}/cwd`)}/`.startsWith(`${realpathSync(folder)}/`) ||
    readFileSync(`/proc/${id}/environ`, 'utf8')
      .split('\0')
      .some((each) => `${each}/`.startsWith(`HOME=${folder}/`));
  const daemons = all
    .filter(
      ({ parent, group, hasTerminal, state }) => adopters.has(parent) && group > 1 && !hasTerminal && state !== 'Z',
    )
    .filter(({ group }) => !ownGroups.includes(group))
    .flatMap(({ id, group }) => unlessGone(() => (group === leader || livesThere(id) ? [id] : [])));
  for (const id of daemons) {
    // It may be about to leave its group.
    unlessGone(() => [process.kill(id, 'SIGSTOP')]);
    unlessGone(() => signalTree(entryOf('/proc', id).group, 'SIGKILL'));
    unlessGone(() => [process.kill(id, 'SIGKILL')]);
  }
  return daemons.length > 0;
}

const threadStates = { ended: 'ZX', suspended: 'TtZX' };

/**
 * Waits until all threads of these processes are in a state: a signal takes effect some time after it is sent.
 * Says whether they are, since a parent inside vfork never shows as stopped.
 */
export async function untilAll(
  state: keyof typeof threadStates,
  ids: readonly number[],
  ms = durations.host.signalMs,
): Promise<boolean> {
  const isPending = (id: number): boolean =>
    entriesIn(`/proc/${id}/task`).some((thread) => !threadStates[state].includes(thread.state));
  for (const endMs = performance.now() + ms; ids.some(isPending); await sleep(durations.host.signalPollMs))
    if (performance.now() > endMs) return false;
  return true;
}

/**
 * Sends a signal to a server alone, which ends its workers in its own order, and gives its id. A shell around it would
 * not pass the signal on, so its children get it.
 */
export function askToEnd(id: number, signal: NodeJS.Signals, tree = treeOf(id)): readonly number[] {
  const isShell = /\/(ba|da|z)?sh$/.test(unlessGone(() => [readlinkSync(`/proc/${id}/exe`)]).join());
  const children = isShell ? tree.filter(({ parent }) => parent === id) : [];
  if (children.length > 0) return children.flatMap((child) => askToEnd(child.id, signal, tree));
  return unlessGone(() => (process.kill(id, signal) ? [id] : []));
}

/** False if the group has ended. */
function signalGroup(group: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(-group, signal);
  } catch {
    return false;
  }
}

/** The processes of a group with their descendants; none outside Linux. */
export function treeOf(leader: number): readonly ProcessEntry[] {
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
  const [state = '', parent, group, , terminal] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { id, state, parent: Number(parent), group: Number(group), hasTerminal: terminal !== '0' };
}

/** A process may end while it is being read, and only Linux has `/proc`. */
export function unlessGone<Item>(read: () => readonly Item[]): readonly Item[] {
  try {
    return read();
  } catch {
    return [];
  }
}
