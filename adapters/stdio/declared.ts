import type { Departures } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import {
  type ConfigItem,
  configItems,
  gives,
  type NumberItemName,
  type NumberNameOf,
  parsed,
  times,
} from '../../model/replication/configItems.ts';
import { designedAs, flawOfDesign } from './design.ts';
import type { Program } from './program.ts';

const positive = { least: 1 };

/** The numbers that properties go by although StarRocks has no item for them. */
const ownItems = [
  gives('clone_duration_ms', 'long', times('cloneDurationMs'), positive),
  gives(
    'fixed_primary',
    'int',
    {
      read: ({ loadsThrough }) => Number(loadsThrough === 'primaryReplica'),
      change: (_, value) => ({ loadsThrough: value === 0 ? 'eachReplica' : 'primaryReplica' }),
    },
    { least: 0 },
  ),
  gives('load_statistics_interval_ms', 'long', times('statisticsIntervalMs'), positive),
  gives(
    'priority_look_interval_ms',
    'long',
    { read: ({ priorityLookMs }) => priorityLookMs ?? 0, change: (_, priorityLookMs) => ({ priorityLookMs }) },
    positive,
  ),
  gives('repair_hint_lifetime_ms', 'long', times('hintLifetimeMs'), positive),
  gives('scheduler_interval_ms', 'long', times('schedulerIntervalMs'), positive),
  gives(
    'snapshot_delete_retry_ms',
    'long',
    { read: ({ deleteRetryMs }) => deleteRetryMs ?? 0, change: (_, deleteRetryMs) => ({ deleteRetryMs }) },
    positive,
  ),
  gives('snapshot_step_ms', 'long', times('snapshotStepMs'), positive),
  gives('task_history_length', 'int', times('historyLimit'), positive),
] as const;

/** What a program can declare: the numbers of StarRocks' configuration, and the kit's own. */
export const declarableItems: readonly ConfigItem[] = [
  ...configItems.filter(({ number }) => number !== undefined),
  ...ownItems,
];

/** The intervals and limits that a system declares, by the names of their items. */
export type DeclaredConfig = {
  readonly [Name in NumberItemName | NumberNameOf<(typeof ownItems)[number]>]?: number;
};

/** What a system says of itself that the properties go by. */
interface Declaration {
  readonly config?: Readonly<Record<string, number>> | undefined;
  readonly design?: Departures | undefined;
}

/** The profile with the numbers and the design that a program says it has. One that is not understood would lead to wrong verdicts. */
export function declared(
  program: Pick<Program, 'giveUp'>,
  profile: Profile,
  { config = {}, design = {} }: Declaration,
  place = 'hello',
): Profile {
  const flaw = flawOfDesign(design);
  if (flaw !== undefined) throw program.giveUp('nonsense', `the design of ${place} ${flaw}`);
  let inForce = designedAs(profile, design);
  for (const [name, value] of Object.entries(config)) {
    const item = declarableItems.find((each) => each.name === name || each.alias === name);
    if (item?.number === undefined) {
      const known = declarableItems.map((each) => each.name);
      throw program.giveUp(
        'nonsense',
        `the config of ${place} has the unknown item ${name}; there are: ${known.join(', ')}`,
      );
    }
    if (parsed(item.type, String(value)) === undefined || value < item.least)
      throw program.giveUp(
        'nonsense',
        `the config of ${place} has ${name} = ${value}; expected a value of type ${item.type} from ${Math.max(0, item.least)} on`,
      );
    inForce = { ...inForce, ...item.number.change(inForce, value) };
  }
  return inForce;
}
