import type { Profile } from '../profile.ts';
import type { Outcome, SetConfig } from '../scenario.ts';
import { takeOverSlots } from '../slots/slots.ts';
import { memoized } from '../util/memo.ts';
import { configItems, parsed } from './configItems.ts';
import type { Draft } from './draft.ts';
import { done, refused } from './outcomes.ts';
import type { Config } from './state.ts';

/** The configuration of a cluster that nobody has changed. */
export const configOf = memoized(
  (profile: Profile): Config => ({ ...profile, disableBalance: false, strictMedium: false, others: new Map() }),
);

/** What an item is set to. */
export type Setting = Pick<SetConfig, 'name' | 'value'>;

/** ADMIN SET FRONTEND CONFIG. */
export function setConfig(draft: Draft, setting: Setting): Outcome {
  return take(draft, setting, false);
}

/** A line of the file that the FE reads when it starts, which may also change what is not mutable afterwards. */
export function configureAtStart(draft: Draft, setting: Setting): Outcome {
  return take(draft, setting, true);
}

const itemsByName = new Map(configItems.flatMap((item) => [item.name, item.alias].map((name) => [name, item])));

/** A text that is no value is refused in the words of releases. */
function take(draft: Draft, { name, value: text }: Setting, starts: boolean): Outcome {
  const item = itemsByName.get(name);
  if (item === undefined || !(item.isMutable || starts)) {
    return refused(`Config '${name}' does not exist or is not mutable`);
  }
  const value = parsed(item.type, text);
  if (value === undefined) return refused(`Failed to set config '${name}'. err: For input string: "${text}"`);
  if (Number(value) < item.least) {
    return refused(`Failed to set config '${name}'. err: expected ${item.least} or more, got "${text}"`);
  }
  change(draft, item.change(draft.state.config, value), starts);
  return done;
}

function change(draft: Draft, changed: Partial<Config>, starts: boolean): void {
  draft.changes += 1;
  const { slotsPerPath } = changed;
  const clamped =
    slotsPerPath === undefined ? changed : { ...changed, slotsPerPath: draft.rules.clampSlots(slotsPerPath) };
  draft.state.config = { ...draft.state.config, ...clamped };
  if (slotsPerPath === undefined) return;
  if (starts || draft.state.config.slotsChange === 'atOnce') takeOverSlots(draft);
}
