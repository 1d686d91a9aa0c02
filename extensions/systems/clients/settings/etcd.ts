/** Knows the settings of etcd that decide loss and downtime. Its servers do not tell them, so they come from the file. */

import { type Deployment, type Remedy, type Settings, type Tuning, type Weakness, withEqualsSign } from './tuning.ts';

const QUICK = { 'election-timeout': '500', 'heartbeat-interval': '50' };

const variableOf = (option: string): string => `ETCD_${option.toUpperCase().replaceAll('-', '_')}`;

/** etcd refuses a setting that is given both as an option and as a variable, so each stays where it is. */
function remedyFor({ nodes }: Deployment, against: Weakness, wanted: Settings): Remedy {
  const pairs = Object.entries(wanted);
  const title = pairs.map((pair) => pair.join('=')).join(', ');
  // With such a file, etcd ignores all options and variables.
  if (nodes.some(({ view }) => view.mentions(/^--?config-file(=|$)/) || view.variables.ETCD_CONFIG_FILE))
    return { title, against: [against], place: 'in the configuration file of each member' };
  const byNode = (areOptions: boolean) =>
    new Map(
      nodes.flatMap(({ view }) => {
        const own = pairs.filter(([name]) => view.mentions(new RegExp(`^--?${name}(=|$)`)) === areOptions);
        const named = own.map(([name, value]) => [areOptions ? name : variableOf(name), value]);
        return own.length === 0 ? [] : [[view.name, Object.fromEntries(named)] as const];
      }),
    );
  return { title, against: [against], options: byNode(true), variables: byNode(false) };
}

function remedies(deployment: Deployment): ReturnType<Tuning['remedies']> {
  const views = deployment.nodes.map(({ view }) => view);
  const skipsSyncs = views.some(
    (view) => view.mentions(/^--?unsafe-no-fsync(=true)?$/) || view.variables.ETCD_UNSAFE_NO_FSYNC === 'true',
  );
  const isSlow = views.some(
    (view) => Number(view.setting(['--election-timeout', 'ETCD_ELECTION_TIMEOUT'])?.value ?? 1000) > 500,
  );
  return [
    skipsSyncs && remedyFor(deployment, 'unsynced writes', { 'unsafe-no-fsync': 'false' }),
    isSlow && remedyFor(deployment, 'slow failover', QUICK),
  ];
}

/** For the record of `etcd`. */
export const etcdTuning: Tuning = { program: /etcd/, option: withEqualsSign, remedies };
