import { noOrdinals, ordinalsIn } from '../ordinals.ts';
import { tabletWith } from './change.ts';
import { type Draft, putTablet, suspect, tabletAt, touchBackend } from './draft.ts';
import type { Replica, State } from './state.ts';

/** Takes over what a rule has changed; a client may then see any tablet differently. */
export function revise(draft: Draft, changes: Partial<State> | undefined): void {
  if (changes === undefined) return;
  for (const { id } of draft.state.backends) touchBackend(draft, id);
  Object.assign(draft.state, changes);
}

/** Replaces the records of the replicas on a backend; one for which `revised` gives nothing is lost. */
export function reviseReplicas(
  draft: Draft,
  backendId: number,
  revised: (replica: Replica) => Replica | undefined,
): void {
  for (const ordinal of ordinalsIn(draft.state.holdings.get(backendId) ?? noOrdinals)) {
    const tablet = tabletAt(draft, ordinal);
    const was = tablet?.replicas.find((replica) => replica.backendId === backendId);
    const is = was && revised(was);
    if (tablet === undefined || is === was) continue;
    const replicas = tablet.replicas.flatMap((replica) => (replica === was ? (is ?? []) : replica));
    putTablet(draft, tabletWith(tablet, { replicas }));
    suspect(draft, ordinal);
  }
}
