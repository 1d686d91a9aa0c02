/** Knows the settings of Redis and Valkey that decide loss and downtime. */

import { type Deployment, remedyByOptions, type Settings, type Tuning } from './tuning.ts';

const NAMES = ['appendonly', 'appendfsync', 'no-appendfsync-on-rewrite', 'cluster-enabled', 'cluster-node-timeout'];
const BEFORE_THE_LOG =
  'On a server that has data, first send CONFIG SET appendonly yes and let the rewrite end, or it starts empty.';
const QUICK_TIMEOUT_MS = 2000;

/** @param configOf sends `CONFIG GET` for one name, whose answer ends with the value. */
export async function redisSettings(configOf: (name: string) => Promise<unknown>): Promise<Settings> {
  const answers = await Promise.all(NAMES.map(async (name) => [name, String(await configOf(name)).split(',')[1]]));
  return Object.fromEntries(answers.filter(([, value]) => value !== undefined));
}

function remedies({ writers, block }: Deployment): ReturnType<Tuning['remedies']> {
  const syncing = (settings: Settings) => ({
    appendonly: settings.appendonly !== 'yes' && 'yes',
    appendfsync: settings.appendfsync !== 'always' && 'always',
    'no-appendfsync-on-rewrite': settings['no-appendfsync-on-rewrite'] === 'yes' && 'no',
  });
  const quicker = (settings: Settings) => ({
    'cluster-node-timeout':
      settings['cluster-enabled'] === 'yes' &&
      Number(settings['cluster-node-timeout']) > QUICK_TIMEOUT_MS &&
      String(QUICK_TIMEOUT_MS),
  });
  const sync = remedyByOptions(['unsynced writes'], writers, syncing, ' ');
  const turnsLogOn = writers.some(({ settings }) => settings.appendonly !== 'yes');
  return [
    sync && { ...sync, ...(turnsLogOn && { caution: BEFORE_THE_LOG }) },
    remedyByOptions(['slow failover'], writers, quicker, ' '),
    'sentinels' in block && {
      title: 'a lower down-after-milliseconds',
      against: ['slow failover'],
      place: 'in the configuration file of each Sentinel',
    },
  ];
}

/** For the records of `redis` and `redis-cluster`. */
export const redisTuning: Tuning = {
  program: /(redis|valkey|keydb)-server/,
  option: (name, value) => [`--${name}`, value],
  optionsVariable({ image }) {
    if (/redis-stack/.test(image)) return 'REDIS_ARGS';
    return /bitnami\w*\/(redis|valkey)/.exec(image)?.[1]?.toUpperCase().concat('_EXTRA_FLAGS');
  },
  remedies,
  failoverLoses:
    'the server acknowledges a write before a replica has it, and even after WAIT a failover may choose a replica that lacks it. min-replicas-to-write 1 limits the loss to about min-replicas-max-lag seconds, and stops writes while no replica is connected',
};
