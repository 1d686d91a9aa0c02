import { realActions } from '../../../adapters/starrocks/live/catalogCommands.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import type { Command, Scenario, Topology } from '../../../model/scenario.ts';

const INSIDE = 'reaches into the frontend';
const BROKEN_DISK = 'needs a disk that answers with errors';

/** What each command needs that a real cluster does not offer. */
const needs: Partial<Record<Command['do'], string>> = {
  pause: INSIDE,
  monitor: INSIDE,
  inspection: INSIDE,
  statement: 'is judged by what the journal of the frontend holds',
  failDisk: BROKEN_DISK,
  replaceDisk: BROKEN_DISK,
  fillDisk: 'needs a full disk',
  loseVersion: 'needs a disk that forgets what was synced',
};

/** Why a scenario cannot run on a real cluster that was started for it; undefined when it can. */
export function obstacleIn({ topology, commands }: Scenario): string | undefined {
  const [ofCommand] = commands.flatMap((command, nth) => {
    const need = needOf(command);
    return need === undefined ? [] : [`command ${nth + 1} (${eventOf(command)}) ${need}`];
  });
  return obstacleOf(topology) ?? ofCommand;
}

function obstacleOf({ sharedData, backends }: Topology): string | undefined {
  if (sharedData !== undefined) return 'it needs shared data';
  // What the disks of a real cluster have shown as used is next to nothing.
  const isFilled = backends.some(({ disks }) =>
    disks.some(({ usedBytes = 0, totalBytes }) => usedBytes > totalBytes / 100),
  );
  return isFilled ? 'it needs disks that are partly full' : undefined;
}

function needOf(command: Command): string | undefined {
  if (command.do !== 'unmodelled') return needs[command.do];
  return [...realActions, 'await', 'settle'].includes(command.action) ? undefined : 'needs simulated nodes';
}
