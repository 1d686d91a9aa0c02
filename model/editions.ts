import type { Edition, Profile } from './profile.ts';
import type { Command, CommandKind } from './scenario.ts';

/** Commands that only the edition 4.0 of the documents has. */
export const laterKinds = [
  'showBalance',
  'alterSnapshotInterval',
  'showSnapshotStatus',
  'addNode',
] as const satisfies readonly CommandKind[];

/** What holds by some profiles only. */
interface Conditional {
  readonly edition?: Edition;
  readonly appliesTo?: (profile: Profile) => boolean;
}

/** Whether a clause or property holds by this profile: those of a later edition only where the profile is of that one. */
export function holdsIn(profile: Profile, { edition, appliesTo }: Conditional): boolean {
  return (edition === undefined || edition === profile.edition) && appliesTo?.(profile) !== false;
}

/** Why a system of this profile does not understand the command; undefined when it does. */
export function editionRefusal(profile: Profile, command: Command): string | undefined {
  if (profile.edition !== undefined) return undefined;
  const isLater =
    command.do === 'enableSnapshots' ? command.interval !== undefined : laterKinds.some((kind) => kind === command.do);
  return isLater
    ? `Getting syntax error: only the profile documented-4.0 has this statement, not ${profile.name}`
    : undefined;
}
