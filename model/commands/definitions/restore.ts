import {
  type Restore,
  type RestoredFrontend,
  type RestoredVolume,
  type RestoreSource,
  restoreFlaws,
} from '../../snapshot/commands.ts';
import { between, definition, listOf, oneOf, optional } from '../../util/schema.ts';
import { counted } from '../../util/words.ts';
import { type Definitions, nothing } from '../definition.ts';
import { host, location, name, ordinal } from '../members.ts';
import { database, snapshot } from '../probes.ts';
import { restore } from '../script.ts';
import { below } from '../simpler.ts';

const restoreSource = definition<RestoreSource>(
  'restoreSource',
  'What is restored: a snapshot, or the newest one in a meta folder.',
  {
    from: oneOf(['snapshot', 'meta']),
    job: optional(ordinal),
    volume: optional(name),
    trailingSlashes: optional(between(0, 64)),
  },
);

const restoredFrontend = definition<RestoredFrontend>(
  'restoredFrontend',
  'A frontend as cluster_snapshot.yaml lists it.',
  { host, type: optional(oneOf(['follower', 'observer'])) },
);

const restoredVolume = definition<RestoredVolume>(
  'restoredVolume',
  'A storage volume as cluster_snapshot.yaml lists it.',
  { name, location },
);

const flaws: Readonly<Record<NonNullable<Restore['flaw']>, string>> = {
  unknownVolume: 'a volume that is not listed',
  noPath: 'no path',
  wrongSuffix: 'a path with a wrong end',
  leaderListed: 'the leader among the frontends',
  duplicateHost: 'a host twice',
  badPort: 'a port that is none',
};

/** The command that restores a cluster. */
export const restoreCommands: Definitions<'restore'> = {
  restore: {
    description: 'Restores the cluster with a cluster_snapshot.yaml that has these sections (S12 to S16).',
    members: {
      source: restoreSource,
      frontends: optional(listOf(restoredFrontend, 64)),
      computeNodes: optional(listOf(host, 256)),
      volumes: optional(listOf(restoredVolume, 64)),
      flaw: optional('A flaw in the file that must be refused before anything is touched.', oneOf(restoreFlaws)),
      killedAfter: optional('The FE is killed after so many steps of the restore.', between(0, 100_000)),
    },
    traits: [],
    words: restoreWords,
    simpler: simplerRestores,
    // A restore may take several steps. `properties/questions/sharedData/storyRestore.ts` follows it from its beginning to its end.
    recordShared: nothing,
    probe: () => [...snapshot, database, restore()],
  },
};

/** What is restored, the sections of the file, and what goes wrong. */
function restoreWords({ source, frontends, computeNodes, volumes, flaw, killedAfter }: Restore): string {
  const sections = [
    ...(frontends === undefined ? [] : [`FEs ${list(frontends.map(frontendText))}`]),
    ...(computeNodes === undefined ? [] : [`CNs ${list(computeNodes)}`]),
    ...(volumes === undefined
      ? []
      : [`volumes ${list(volumes.map(({ name, location }) => `${name} at ${location}`))}`]),
    ...(flaw === undefined ? [] : [`a flaw: ${flaws[flaw]}`]),
  ];
  const killed = killedAfter === undefined ? '' : `, killed after ${counted(killedAfter, 'step')}`;
  return `restore ${sourceText(source)}${sections.length === 0 ? '' : ` (${sections.join('; ')})`}${killed}`;
}

function sourceText({ from, job, volume, trailingSlashes }: RestoreSource): string {
  const which = job === undefined ? 'the last job with a folder' : `job ${job}`;
  const what = from === 'snapshot' ? `the snapshot of ${which}` : `the meta folder that holds ${which}`;
  const where = volume === undefined ? '' : ` under volume ${volume}`;
  const slashes = trailingSlashes
    ? ` with ${trailingSlashes > 1 ? `${trailingSlashes} slashes` : 'a slash'} at its end`
    : '';
  return `${what}${where}${slashes}`;
}

function frontendText({ host, type }: RestoredFrontend): string {
  return type === undefined ? host : `${host} as ${type}`;
}

function list(words: readonly string[]): string {
  return words.length === 0 ? 'none' : words.join(', ');
}

function simplerRestores(restore: Restore): readonly Restore[] {
  const { source, frontends, computeNodes, volumes, flaw, killedAfter, ...bare } = restore;
  const given = {
    ...(frontends === undefined ? {} : { frontends }),
    ...(computeNodes === undefined ? {} : { computeNodes }),
    ...(volumes === undefined ? {} : { volumes }),
    ...(flaw === undefined ? {} : { flaw }),
    ...(killedAfter === undefined ? {} : { killedAfter }),
  };
  const names = Object.keys(given);
  const without = (name: string): Restore => ({
    ...bare,
    source,
    ...Object.fromEntries(Object.entries(given).filter(([other]) => other !== name)),
  });
  return [
    ...(names.length > 1 ? [{ ...bare, source }] : []),
    ...names.map(without),
    ...simplerSources(source).map((simpler) => ({ ...restore, source: simpler })),
    ...fewer(frontends).map((some) => ({ ...restore, frontends: some })),
    ...plainFrontends(restore),
    ...fewer(computeNodes).map((some) => ({ ...restore, computeNodes: some })),
    ...fewer(volumes).map((some) => ({ ...restore, volumes: some })),
    ...plainVolumes(restore),
    ...(killedAfter === undefined ? [] : lowerSteps(killedAfter).map((steps) => ({ ...restore, killedAfter: steps }))),
  ];
}

function simplerSources(source: RestoreSource): readonly RestoreSource[] {
  const { job, volume, trailingSlashes, from } = source;
  const { job: _job, ...newest } = source;
  const { volume: _volume, ...own } = source;
  const { trailingSlashes: _slashes, ...plain } = source;
  return [
    ...(trailingSlashes === undefined ? [] : [plain]),
    ...(volume === undefined ? [] : [own]),
    ...(job === undefined ? [] : [newest]),
    ...(from === 'meta' ? [{ ...source, from: 'snapshot' } as const] : []),
    ...below(job ?? 0).map((lower) => ({ ...source, job: lower })),
    ...below(trailingSlashes ?? 0).map((lower) => ({ ...source, trailingSlashes: lower })),
  ];
}

/** A list without one of its elements. */
function fewer<T>(list: readonly T[] | undefined): readonly (readonly T[])[] {
  return (list ?? []).map((one) => (list ?? []).filter((other) => other !== one));
}

function plainFrontends(restore: Restore): readonly Restore[] {
  const { frontends = [] } = restore;
  return frontends.some(({ type }) => type !== undefined)
    ? [{ ...restore, frontends: frontends.map(({ host }) => ({ host })) }]
    : [];
}

function plainVolumes(restore: Restore): readonly Restore[] {
  const { volumes = [] } = restore;
  return volumes.some(({ location }) => location.endsWith('/'))
    ? [{ ...restore, volumes: volumes.map(({ name, location }) => ({ name, location: location.replace(/\/+$/, '') })) }]
    : [];
}

function lowerSteps(steps: number): readonly number[] {
  return [0, 1, 2, 3, 4, 5, steps - 1].filter(
    (lower, nth, all) => lower >= 0 && lower < steps && all.indexOf(lower) === nth,
  );
}
