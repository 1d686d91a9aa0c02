import type { Adapter } from '../../../adapters/adapter.ts';
import {
  neverStopping,
  nothingIfRestless,
  openDoubts,
  type Played,
  play,
  repeat,
  scenariosEnd,
  shrinkingEnd,
  type Underway,
} from '../../campaign/underway.ts';
import type { Follow } from '../../running/execute.ts';
import { isOver } from '../../running/pacing/timeLimit.ts';
import { RETRIES } from '../../shrinking/repetition.ts';

/**
 * Runs scenarios as a crowd. Those whose failures must come again make up the next crowd, each with all its repetitions at once.
 *
 * @param adapter the cluster that they share.
 * @throws TargetError when the conversation breaks; all of them still end and clean up first.
 */
export async function judgeCrowd(
  underway: Underway,
  members: readonly (Played & { readonly follow: Follow })[],
  adapter: Adapter,
): Promise<void> {
  const [first, second] = [
    { adapter, crowd: {} },
    { adapter, crowd: {} },
  ];
  const endMs = scenariosEnd(underway);
  await allEnded(members.map(({ follow, ...played }) => play(underway, played, endMs, neverStopping(follow), first)));
  if (underway.gathered.bailed || isOver(shrinkingEnd(underway))) return;
  const repetitions = members.flatMap(({ follow: _, ...played }) => {
    const doubts = openDoubts(underway, played.scenario);
    const length = doubts.length === 0 ? 0 : RETRIES;
    return Array.from({ length }, () => repeat(underway, played, doubts, second));
  });
  await allEnded(repetitions);
}

async function allEnded(works: readonly Promise<unknown>[]): Promise<void> {
  for (const ended of await Promise.allSettled(works)) if (ended.status === 'rejected') nothingIfRestless(ended.reason);
}
