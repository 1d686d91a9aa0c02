import { readdirSync } from 'node:fs';
import { textOf } from '../adapters/cores.ts';

/** Linux counts processor time in hundredths of a second, whatever its timer is. */
const TICKS_PER_SECOND = 100;

interface Process {
  readonly id: number;
  readonly parent: number;
  readonly processorS: number;
}

/** The processor time of all programs that this one has started and waited for, with their own children. It is 0 outside Linux. */
export function secondsOfChildren(): number {
  // proc_pid_stat(5) calls the two fields `cutime` and `cstime`.
  const [user = 0, system = 0] = fieldsOf(textOf('/proc/self/stat')).slice(13).map(Number);
  return (user + system) / TICKS_PER_SECOND;
}

/** By proc_pid_stat(5). The name before the fields may hold spaces and parentheses. */
function fieldsOf(stat: string): readonly string[] {
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** What a process and all that it starts have used, by samples of `/proc`. What one uses after its last sample is missed. */
export class ProcessTree {
  /** The largest sum of their resident sets. A page that several share counts for each. */
  peakBytes = 0;
  readonly #root: number;
  readonly #proc: string;
  /** Also those that have ended. */
  readonly #seen = new Map<number, Process>();

  constructor(root: number, proc = '/proc') {
    this.#root = root;
    this.#proc = proc;
  }

  /** Looks at those that live now. */
  sample(): void {
    const all = readdirSync(this.#proc).flatMap((name) => (/^\d+$/.test(name) ? this.#read(name) : []));
    const tree = all.filter(({ id }) => id === this.#root);
    for (const member of tree) {
      this.#seen.set(member.id, member);
      tree.push(...all.filter(({ parent }) => parent === member.id));
    }
    const bytes = tree.reduce((sum, { id }) => sum + this.#residentBytes(id), 0);
    this.peakBytes = Math.max(this.peakBytes, bytes);
  }

  /** The processor time of the first process, with all its threads. */
  get ownS(): number {
    return this.#seen.get(this.#root)?.processorS ?? 0;
  }

  /** That of all. */
  get totalS(): number {
    return [...this.#seen.values()].reduce((sum, { processorS }) => sum + processorS, 0);
  }

  #read(id: string): Process[] {
    const stat = textOf(this.#proc, id, 'stat');
    if (stat === '') return [];
    const fields = fieldsOf(stat);
    const processorS = (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
    return [{ id: Number(id), parent: Number(fields[1]), processorS }];
  }

  #residentBytes(id: number): number {
    return 1024 * Number(/^VmRSS:\s*(\d+) kB/m.exec(textOf(this.#proc, String(id), 'status'))?.[1] ?? 0);
  }
}
