import { type Abilities, type Capability, carriesOut, catalogKinds, TargetError } from '../../../adapters/adapter.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import type { ClusterObject, SharedDataSpec } from '../../../model/snapshot/commands.ts';
import { BUILTIN_VOLUME } from './volumes.ts';

/** The cluster that scenarios are drawn for. */
export const usualSpec: SharedDataSpec = {
  volumes: [
    { name: BUILTIN_VOLUME, location: 's3://lake/cluster' },
    { name: 'v2', location: 's3://lake/second' },
  ],
  frontends: ['fe1'],
  computeNodes: ['cn1', 'cn2'],
};

/** What is done to it. Everything is dropped by force, since a frontend keeps anything else for ten minutes at least. */
export const capabilities: ReadonlySet<Capability> = new Set<Capability>([
  ...catalogKinds.filter((kind) => kind !== 'recoverTable'),
  'enableSnapshots',
  'disableSnapshots',
  'createSnapshot',
  'alterSnapshotInterval',
  'showSnapshotStatus',
  'setConfig',
  'advance',
  'heal',
  'failStore',
  'breakStore',
  'damageSnapshot',
  'copyVolume',
  'crashFrontend',
  'restartFrontend',
  'restore',
  'exclusive',
]);

/** They need a metastore, Kafka or a JAR. */
const external: ReadonlySet<ClusterObject['kind']> = new Set<ClusterObject['kind']>(['catalog', 'loadJob', 'function']);

/** Why a command is not carried out, although others of its kind are; undefined when it is. */
export function refusalOf(command: Command): string | undefined {
  const what = unfitIn(command);
  return what === undefined ? undefined : `holds ${what}, which is not done to this frontend`;
}

/** @throws TargetError `unable` for a command that is not carried out */
export function expectAble(abilities: Abilities, command: Command): void {
  if (carriesOut(abilities, command)) return;
  const why = abilities.refusalOf?.(command) ?? `holds ${command.do}, which is not done to this frontend`;
  throw new TargetError('unable', `the scenario ${why}`);
}

function unfitIn(command: Command): string | undefined {
  switch (command.do) {
    case 'createObject':
    case 'dropObject':
      return external.has(command.object.kind) ? `${command.do} of a ${command.object.kind}` : undefined;
    case 'createVolume':
    case 'copyVolume':
      return isInStore(command) ? undefined : 'a location outside the store';
    case 'setConfig':
      // It becomes a line that a shell reads.
      return /^[a-z]\w*$/.test(command.name) && /^[\w.+-]*$/.test(command.value)
        ? undefined
        : 'an item that is no plain word';
    case 'restore':
      if (command.flaw !== undefined) return 'a file with a flaw';
      if (command.volumes?.every(isInStore) === false) return 'a location outside the store';
      // The frontend calls each that is listed, and none of those calls may leave this machine.
      return (command.frontends ?? []).every(({ host }) => /^127(?:\.\d{1,3}){3}$/.test(host))
        ? undefined
        : 'a frontend outside the loopback';
    default:
      return undefined;
  }
}

function isInStore({ location }: { readonly location: string }): boolean {
  return /^s3:\/\/[\w-]+(?:\/[\w-]+)*\/*$/.test(location);
}

/**
 * The cluster that a scenario asks for.
 * @throws TargetError `unable` when it cannot be made
 */
export function specIn({ sharedData: spec }: Topology): SharedDataSpec {
  if (spec === undefined) throw new TargetError('unable', 'this frontend has shared data, and takes no backends');
  const { volumes, frontends, neighbour = false } = spec;
  if (volumes[0]?.name === BUILTIN_VOLUME && volumes.every(isInStore) && frontends.length === 1 && !neighbour)
    return spec;
  const needs = `one frontend, no neighbour, and volumes in s3:// of which the first is ${BUILTIN_VOLUME}`;
  throw new TargetError('unable', `the topology of the scenario must have ${needs}`);
}
