import { isAt, type Place } from '../model/operations.ts';
import type { Request, Step } from '../model/steps.ts';
import type { TabletHistory } from './history.ts';

/** What a check has found wrong. */
export interface Flaw {
  readonly kind: string;
  readonly message: string;
  /** A busy machine can cause it, so it counts only if it comes again. */
  readonly mayBeTiming?: true;
}

/** Judges a step. It yields once for each case that it has looked at: `true` if that is right. */
export type Check = (step: Step, history: TabletHistory) => Iterable<true | Flaw>;

/** Whether a step has sent one of these requests to a replica. */
export function hasSent({ exchanges }: Step, place: Place, ...kinds: readonly Request['do'][]): boolean {
  return exchanges.some(({ request }) => request.do !== 'write' && kinds.includes(request.do) && isAt(request, place));
}
