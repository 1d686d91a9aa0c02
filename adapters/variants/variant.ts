import type { Profile } from '../../model/profile.ts';
import { type Rules, referenceRules } from '../../model/replication/rules.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../model/snapshot/rules.ts';
import type { SyncAdapter } from '../adapter.ts';
import { memoryAdapter } from '../memory.ts';

/** The opposite of a mutant: the reference with something done in another way that the documents allow. Nobody may object. */
export interface SoundVariant {
  readonly name: string;
  readonly clauses: readonly string[];
  /** What it does otherwise, in one sentence. */
  readonly story: string;
  readonly profile?: Partial<Profile>;
  /** Numbers of its configuration that it tells the kit, and is judged by. Of `profile` the kit knows nothing. */
  readonly stated?: Partial<Profile>;
  readonly rules?: Partial<Rules>;
  readonly snapshotRules?: Partial<SnapshotRules>;
}

/** The reference with all of these variations at once; of two that concern the same decision the last one counts. */
export function variedAdapter(profile: Profile, variants: readonly SoundVariant[]): SyncAdapter {
  const stated = variants.map((variant) => variant.stated);
  const varied: Profile = Object.assign({ ...profile }, ...variants.map((variant) => variant.profile), ...stated);
  const rules: Rules = Object.assign({ ...referenceRules }, ...variants.map((variant) => variant.rules));
  const snapshotRules: SnapshotRules = Object.assign(
    { ...referenceSnapshotRules },
    ...variants.map((variant) => variant.snapshotRules),
  );
  const names = variants.map(({ name }) => name).join('+');
  const inForce: Profile = Object.assign({ ...profile }, ...stated);
  return { ...memoryAdapter(varied, { rules, snapshotRules }, `memory:${names}`), inForce };
}
