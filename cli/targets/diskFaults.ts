import type { Adapter } from '../../adapters/adapter.ts';
import { type DiskFault, diskFaults } from '../../model/commands/unmodelled.ts';
import { didYouMean } from '../../model/util/closest.ts';
import { UsageError } from '../errors.ts';
import type { OpenTarget } from './target.ts';

/** What a client can check without knowing where a node keeps its rows. */
export const corePromises: readonly string[] = ['CP-1', 'CP-2', 'CP-3', 'CP-4'];

/**
 * The faults that the words of `--nemesis` ask of a StarRocks target; undefined for none.
 * @throws UsageError when it does not have one of them
 */
export function diskFaultsNamed(
  names: readonly string[] = [],
  offered: readonly DiskFault[] = diskFaults,
): readonly DiskFault[] | undefined {
  const known = [...offered, 'all', 'none'];
  const stray = names.find((name) => !known.includes(name));
  if (stray !== undefined)
    throw new UsageError(`this target has no fault ${stray}${didYouMean(stray, known)}; it has: ${known.join(', ')}`);
  const named = offered.filter((fault) => names.includes(fault) || names.includes('all'));
  return named.length > 0 ? named : undefined;
}

/**
 * The target as a client sees it under these faults. After a power loss a frontend rightly believes in replicas that are gone, until it
 * hears a report, so the checks inside a simulated one are left out.
 */
export function withDiskFaults(target: OpenTarget, faults: readonly DiskFault[] | undefined): OpenTarget {
  if (faults === undefined) return target;
  const { stepping: _, ...client }: Adapter = target.adapter;
  const capabilities = new Set([...client.capabilities].filter((each) => each !== 'inspection'));
  return { ...target, adapter: { ...client, capabilities, diskFaults: faults } };
}
