import { closeInTime, OWN_CLOSE_MS } from '../../adapters/closing.ts';
import type { CaseKind, OpenCaseTarget, OpenOptions } from '../../reports/cases/kind.ts';
import { interruptible } from '../interrupt.ts';

/** What a command does with its targets. */
export interface Session {
  open(name: string, options: Omit<OpenOptions, 'signal'>): Promise<OpenCaseTarget>;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
}

/** Does work, and closes the targets that it has opened. After Ctrl-C the process then ends with 130. */
export function withSession<T>(kind: CaseKind, work: (session: Session) => Promise<T>): Promise<T> {
  return interruptible((signal) => inSession(kind, signal, work));
}

/** The same for a caller that handles interrupts itself, such as a test runner. */
export function inSession<T>(kind: CaseKind, signal: AbortSignal, work: (session: Session) => Promise<T>): Promise<T> {
  const opened: OpenCaseTarget[] = [];
  const close = () => closeInTime('the target', Promise.all(opened.map((each) => each.close?.())), OWN_CLOSE_MS);
  const open: Session['open'] = async (name, options) => {
    const target = await kind.open(name, { ...options, signal });
    opened.push(target);
    return target;
  };
  return work({ signal, open }).finally(close);
}
