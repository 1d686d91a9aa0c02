import { type Capability, commandKinds } from '../adapters/adapter.ts';
import { commandsOf } from '../adapters/starrocks/live/hooks/fault.ts';
import { hookedFaults } from '../adapters/starrocks/live/hooks/faultHooks.ts';
import type { CampaignResult } from '../engine/index.ts';

/** What gives a running cluster a capability, besides a program for a fault. */
const means: Readonly<Partial<Record<Capability, string>>> = {
  setConfig: '--tune',
  exclusive: 'a cluster where nobody else has tables',
  loseReplica: '--tune, for faults by SQL',
  compact: '--tune, for faults by SQL',
  restore: 'a program for restore in --faults',
};

/** What to change when the certificate is withheld although nothing has failed. */
export function remediesOf({ verdict, properties, target }: CampaignResult): readonly string[] {
  if (verdict !== 'unknown') return [];
  const open = properties.filter(({ level, tolerated }) => level === 'must' && tolerated !== true);
  const lacking = [...new Set(open.flatMap(({ unable = [] }) => unable))];
  const isCluster = /^(mysql|containers):/.test(target);
  const enabling = isCluster ? meansFor(lacking) : [];
  return [
    ...(enabling.length === 0 ? [] : [`to check more, use: ${enabling.join('; ')}`]),
    ...(lacking.length === 0 ? [] : [`to certify the rest, ${excuseFor(lacking, isCluster)}`]),
  ];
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
