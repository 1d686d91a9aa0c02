import type { Adapter } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';

/** What decides whether a target is held to the conventions of StarRocks. */
export interface Measure {
  readonly adapter: Pick<Adapter, 'target' | 'capabilities'>;
  readonly profile: Profile;
  /** Whoever builds a replacement for StarRocks asks for them. */
  readonly conventions?: boolean | undefined;
}

/** Conventions bind where they are asked for, and where StarRocks itself is judged: by the profile of a release, or as it runs. */
export function conventionsBind({ adapter, profile, conventions }: Measure): boolean {
  const isRunning = !adapter.capabilities.has('virtualTime') && /^(mysql|containers):/.test(adapter.target);
  return conventions === true || profile.name.startsWith('starrocks-') || isRunning;
}
