import type { Answer, Wire } from '../../../../adapters/starrocks/connection/wire.ts';

/** Some threads of a frontend sleep for times that no configuration sets. A script reaches them; where scripts are off, all takes longer. */

/** The recycle bin looks this often until its sleep is shortened, and once more after that. */
export const ERASING_MS = 30_000;

/** No script names a class: Groovy 4.0.9 would read its file while compiling, which it cannot from Java 21 on. */
const THREADS = 'this.class.classLoader.loadClass("java.lang.Thread").allStackTraces.keySet()';
const IS_ASLEEP = 't.stackTrace.length <= 3 && t.stackTrace[0].methodName.startsWith("sleep")';
/** What a script prints when it has found its daemon. */
const FOUND = 'found';

function forThreads(name: string, statement: string): string {
  return `for (t in ${THREADS}) { if (t.name ==~ /${name}/) { out.append("${FOUND}"); ${statement} } }`;
}

/** Each is a statement of its own, so that one that fails does not stop another. */
const scripts = {
  // Each of the two checkpoints of a job waits up to ten seconds for its thread.
  hastenCheckpoints: {
    text: forThreads('.*checkpoint.?worker', 't.setInterval(250L)'),
    otherwise: 'checkpoints could not be sped up, so each snapshot job takes up to 20 s longer',
  },
  // Since May 2026 the bin is no thread itself.
  hastenBin: {
    text: `globalState.recycleBin.setInterval(250L); out.append("${FOUND}")`,
    otherwise: 'the recycle bin could not be sped up, so data that it erases too early may go unnoticed',
  },
  // Releases of mid-2025 take a new interval of snapshots up only when they have slept through the old one.
  wakeScheduler: {
    text: forThreads('cluster_snapshot_checkpoint_scheduler', `if (${IS_ASLEEP}) t.interrupt()`),
    otherwise: 'the snapshot scheduler could not be woken, so a scenario may get no job in time',
  },
};

type ScriptName = keyof typeof scripts;

const REASON_CHARACTERS = 200;

/** Runs the scripts, and keeps the first failure of each. */
export class Daemons {
  readonly #failures = new Map<ScriptName, string>();
  readonly #tell: ((line: string) => void) | undefined;

  /** @param tell called for such a failure at once */
  constructor(tell?: (line: string) => void) {
    this.#tell = tell;
  }

  /** @returns whether it has worked */
  async run(name: ScriptName, wire: Pick<Wire, 'ask'>): Promise<boolean> {
    const { text, otherwise } = scripts[name];
    const why = failureIn(await wire.ask(`ADMIN EXECUTE ON FRONTEND '${text}'`));
    if (why !== undefined && !this.#failures.has(name)) {
      const remark = `${otherwise} (ADMIN EXECUTE ON FRONTEND: ${why})`;
      this.#failures.set(name, remark);
      this.#tell?.(remark);
    }
    return why === undefined;
  }

  /** The failures, for the report. */
  remarks(): readonly string[] {
    return [...this.#failures.values()];
  }
}

function failureIn(answer: Answer): string | undefined {
  if (answer.kind === 'error') return answer.message.slice(0, REASON_CHARACTERS);
  return answer.kind === 'rows' && answer.rows.flat().join().includes(FOUND) ? undefined : 'there is no such thread';
}
