import { type Departures, withDesign } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import { type Rules, referenceRules } from '../../model/replication/rules.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../model/snapshot/rules.ts';
import type { Observation, SyncAdapter, SyncSession } from '../adapter.ts';
import { memoryAdapter } from '../memory.ts';

/** Turns each look at the reference into what a client sees; what has not changed must stay the same object. */
export type Showing = (seen: Observation) => Observation;

/** The opposite of a mutant: the reference with something done in another way that the documents allow. Nobody may object. */
export interface SoundVariant {
  readonly name: string;
  readonly clauses: readonly string[];
  /** What it does otherwise, in one sentence. */
  readonly story: string;
  readonly profile?: Partial<Profile>;
  /** Numbers of its configuration that it tells the kit, and is judged by. Of `profile` the kit knows nothing. */
  readonly stated?: Partial<Profile>;
  /** The design that it declares, and is judged by. */
  readonly design?: Departures;
  readonly rules?: Partial<Rules>;
  readonly snapshotRules?: Partial<SnapshotRules>;
  /** Gives each cluster the way in which it shows what the reference shows. */
  readonly shows?: () => Showing;
  /** The properties whose conventions it departs from: it gets their notes, and no others. */
  readonly differs?: readonly string[];
}

/** The reference with all of these variations at once; of two that concern the same decision the last one counts. */
export function variedAdapter(given: Profile, variants: readonly SoundVariant[]): SyncAdapter {
  const profile = variants.reduce((designed, { design }) => withDesign(designed, design), given);
  const stated = variants.map((variant) => variant.stated);
  const varied: Profile = Object.assign({ ...profile }, ...variants.map((variant) => variant.profile), ...stated);
  const rules: Rules = Object.assign({ ...referenceRules }, ...variants.map((variant) => variant.rules));
  const snapshotRules: SnapshotRules = Object.assign(
    { ...referenceSnapshotRules },
    ...variants.map((variant) => variant.snapshotRules),
  );
  const names = variants.map(({ name }) => name).join('+');
  const inForce: Profile = Object.assign({ ...profile }, ...stated);
  const adapter = memoryAdapter(varied, { rules, snapshotRules, isForgetful: true }, `memory:${names}`);
  return { ...adapter, inForce, isSound: true, open: (topology) => variants.reduce(shownBy, adapter.open(topology)) };
}

function shownBy(session: SyncSession, { shows }: SoundVariant): SyncSession {
  if (shows === undefined) return session;
  const show = shows();
  return { apply: (command, choices) => session.apply(command, choices), observe: () => show(session.observe()) };
}
