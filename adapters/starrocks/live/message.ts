import type { Profile } from '../../../model/profile.ts';
import type { BackendSpec, Topology } from '../../../model/scenario.ts';
import type { Capability } from '../../adapter.ts';
import { missingFaults } from './capabilities.ts';
import type { Discovery } from './discovery.ts';
import { runOf } from './homes.ts';
import { versionText } from './profileInForce.ts';

const RESTORES =
  'restores replace the whole cluster by its last snapshot, again and again: what anybody else changes there during the run is lost';

/** What was found and chosen, in a few lines. */
export function placeText(
  target: string,
  { version, behaviour, topology, profile, strangers }: Discovery,
  capabilities: ReadonlySet<Capability>,
): readonly string[] {
  const seconds = (ms: number): string => `${ms / 1000} s`;
  const intervals = `checks every ${seconds(profile.checkerIntervalMs)}, repairs after ${seconds(profile.repairDelayMs)}`;
  const { sharedData, backends } = topology;
  const nodes =
    sharedData === undefined ? `${backends.length} backends` : `${sharedData.computeNodes.length} compute nodes`;
  const missing = missingFaults(capabilities, sharedData !== undefined);
  const others = strangers.map(({ database, tablets }) => `${database} (${tablets} tablets)`).join(', ');
  const isKilled = strangers.some(({ database }) => runOf(database) !== undefined);
  return [
    `${target} is StarRocks ${versionText(version, behaviour.name)} with ${nodes}; checked against ${profile.name} as configured (${intervals})`,
    others === '' ? 'nobody else has tables there' : `others have tables there, which are left alone: ${others}`,
    ...(isKilled ? ['what a killed run has left is removed ten minutes after its last sign'] : []),
    ...fullDisksText(topology, profile),
    ...(capabilities.has('restore') ? [RESTORES] : []),
    ...(missing.length === 0 ? [] : [`never exercised, because nothing makes these faults: ${missing.join(', ')}`]),
    ...(capabilities.has('setConfig') ? [] : ['never exercised, because it is not allowed: setConfig']),
  ];
}

function fullDisksText({ backends }: Topology, { diskLimit: { share, reserveBytes } }: Profile): readonly string[] {
  const isFull = ({ usedBytes = 0, totalBytes }: BackendSpec['disks'][number]): boolean =>
    usedBytes > share * totalBytes && (reserveBytes === 0 || totalBytes - usedBytes < reserveBytes);
  const full = backends.filter(({ disks }) => disks.some(isFull)).map(({ name }) => name);
  if (full.length === 0) return [];
  return [
    `disks of ${full.join(', ')} are over ${Math.round(100 * share)} % full, so loads and repairs there are not checked: free some space`,
  ];
}

/** What became of the databases of runs that were killed; the empty text when there were none. */
export function leftoversText({
  removed,
  kept,
}: {
  readonly removed: readonly string[];
  readonly kept: readonly string[];
}): string {
  return [
    ...(removed.length === 0 ? [] : [`removed what killed runs have left: ${removed.join(', ')}`]),
    ...(kept.length === 0 ? [] : [`killed runs have left ${kept.join(', ')}, which this user may not drop`]),
  ].join('; ');
}
