import { type Capability, commandKinds } from '../adapters/adapter.ts';
import { commandsOf } from '../adapters/starrocks/live/hooks/fault.ts';
import { hookedFaults } from '../adapters/starrocks/live/hooks/faultHooks.ts';
import { gateVerdict, type PropertyResult, type RunResult, subjectResults } from '../engine/index.ts';
import type { Lack } from '../properties/prerequisites.ts';
import { type RowKind, rowDefinitions, rowKinds } from '../properties/rowKinds.ts';
import { subjectDefinitions } from '../properties/subjects.ts';

/** What gives a running cluster a capability, besides a program for a fault. */
const means: Readonly<Partial<Record<Capability, string>>> = {
  setConfig: '--tune',
  exclusive: 'a cluster where nobody else has tables',
  loseReplica: '--tune, for faults by SQL',
  compact: '--tune, for faults by SQL',
  restore: 'a program for restore in --faults',
};

/** All that the target lacks for these properties, each once. */
export function lackOf(properties: readonly PropertyResult[]): Lack {
  return {
    unable: [...new Set(properties.flatMap(({ unable = [] }) => unable))],
    unshown: rowKinds.filter((kind) => properties.some(({ unshown }) => unshown?.includes(kind))),
  };
}

/** What to change when the certificate is withheld although nothing has failed, and what more of a subject could be checked. */
export function remediesOf(result: RunResult): readonly string[] {
  const { properties, target } = result;
  const verdict = gateVerdict(result);
  const isCluster = /^(mysql|containers|cluster):/.test(target);
  if (verdict === 'conforms' && properties.some(({ isMain }) => isMain))
    return isCluster ? enablingLines(lackOf(properties).unable) : additionsFor(properties);
  if (verdict !== 'unknown') return [];
  const open = properties.filter(({ level, tolerated }) => level === 'must' && tolerated !== true);
  const { unable, unshown } = lackOf(open);
  const canBeExcused = open.every((each) => (each.unable === undefined ? each.unshown === undefined : !each.isMain));
  return [
    ...(isCluster ? enablingLines(unable) : []),
    ...(unshown.length === 0 ? [] : [`to check more, show: ${placesOf(unshown)}`]),
    ...(unable.length + unshown.length === 0 ? [] : subjectsToChoose(result)),
    ...(unable.length > 0 && canBeExcused && leavesSomeSubject(result)
      ? [`to certify the rest, ${excuseFor(unable, isCluster)}`]
      : []),
  ];
}

/** What a target would have to add for these properties, in one line or none. */
export function additionsFor(properties: readonly PropertyResult[]): readonly string[] {
  const { unable, unshown } = lackOf(properties);
  const parts = [
    ...(unable.length === 0
      ? []
      : [`implement these in the adapter and list them as its capabilities: ${unable.join(', ')}`]),
    ...(unshown.length === 0 ? [] : [`show: ${placesOf(unshown)}`]),
  ];
  return parts.length === 0 ? [] : [`to check more, ${parts.join('; ')}`];
}

function placesOf(kinds: readonly RowKind[]): string {
  return kinds.map((kind) => rowDefinitions[kind].place).join('; ');
}

function subjectsToChoose(result: RunResult): readonly string[] {
  const passed = subjectResults(result).filter(({ verdict }) => verdict === 'pass');
  return passed.length === 0
    ? []
    : [`to certify what the target has, use --suite ${passed.map(({ subject }) => subject).join()}`];
}

/** Leaving things out is no advice where each subject of the run would lose a main promise by it. */
function leavesSomeSubject({ properties }: RunResult): boolean {
  const promises = Object.values(subjectDefinitions)
    .map(({ main }) => properties.filter(({ id }) => main.includes(id)))
    .filter(({ length }) => length > 0);
  return promises.length === 0 || promises.some((main) => lackOf(main).unable.length === 0);
}

/** A cluster has no adapter of the user's to extend. Options give it more capabilities. */
function enablingLines(unable: readonly Capability[]): readonly string[] {
  const enabling = meansFor(unable);
  return enabling.length === 0 ? [] : [`to check more, use: ${enabling.join('; ')}`];
}

function meansFor(lacking: readonly Capability[]): readonly string[] {
  const faults = hookedFaults.filter((fault) => commandsOf(fault).some((kind) => lacking.includes(kind)));
  const programs = faults.length === 0 ? [] : [`programs for ${faults.join(', ')} in --faults`];
  return [...new Set([...programs, ...lacking.flatMap((each) => means[each] ?? [])])];
}

/** Nothing is left out without the user's word. */
function excuseFor(lacking: readonly Capability[], isCluster: boolean): string {
  if (lacking.every((each) => commandKinds.some((kind) => kind === each))) return `add --without ${lacking.join(',')}`;
  const own = `list under \`unable\` in a file for --deviations: ${lacking.join(', ')}`;
  return isCluster ? `name the list of your release, such as --deviations starrocks-3.4, or ${own}` : own;
}
