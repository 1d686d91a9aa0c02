import { closeInTime, OWN_CLOSE_MS } from '../../adapters/closing.ts';
import type { CaseKind, OpenCaseTarget, OpenOptions } from '../../reports/cases/kind.ts';
import { onInterrupt } from '../interrupt.ts';

/** What a command does with its targets. */
export interface Session {
  open(name: string, options: Omit<OpenOptions, 'signal'>): Promise<OpenCaseTarget>;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
  /**
   * Waits for work, but gives `soFar` at once on Ctrl-C. The terminal also interrupts the target's processes, so what
   * fails after that is no finding.
   */
  untilInterrupt<T>(work: Promise<T>, soFar: () => T): Promise<T>;
}

/** Does work, and closes the targets that it has opened. After Ctrl-C the process then ends with 130. */
export function withSession<T>(kind: CaseKind, work: (session: Session) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const { signal } = interrupt;
  const opened: OpenCaseTarget[] = [];
  const session: Session = {
    signal,
    open: async (name, options) => {
      const target = await kind.open(name, { ...options, signal });
      opened.push(target);
      return target;
    },
    untilInterrupt: (running, soFar) =>
      new Promise((resolve, reject) => {
        const end = (): void => resolve(soFar());
        if (signal.aborted) end();
        signal.addEventListener('abort', end);
        void running.then(resolve, reject).finally(() => signal.removeEventListener('abort', end));
      }),
  };
  const ended = work(session).finally(() =>
    closeInTime('the target', Promise.all(opened.map((each) => each.close?.())), OWN_CLOSE_MS),
  );
  const removeHandler = onInterrupt(async () => {
    interrupt.abort();
    await Promise.allSettled([ended]);
  });
  return ended.finally(removeHandler);
}
