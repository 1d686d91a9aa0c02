import { addOrdinal, removeOrdinal } from '../../util/ordinals.ts';
import type { Mutable } from '../change.ts';
import type { State } from '../state.ts';

type Suspecting = { readonly state: Mutable<State> };

/** Tells the checker to look at a tablet, because its health may have changed. */
export function suspect({ state }: Suspecting, ordinal: number): void {
  state.suspects = addOrdinal(state.suspects, ordinal);
}

/** A tablet is healthy or gone, so the checker need not look at it. */
export function clearSuspicion({ state }: Suspecting, ordinal: number): void {
  state.suspects = removeOrdinal(state.suspects, ordinal);
}
