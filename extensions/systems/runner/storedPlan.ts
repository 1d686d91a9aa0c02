/**
 * Tells whether a stored run had planned a given fixed scenario, so that its histories are not judged by scenarios that
 * the kit has gained since. For histories that do not list their plan, it has the names of the first release's
 * scenarios.
 */

import type { Opened } from '../history/events.ts';

/** The fixed scenarios of the release whose histories do not list them yet. */
const firstRelease = [
  /^all nodes (crash under load|crash three times|lose power under load)$/,
  /^(followers crash in turn|too many nodes (crash|freeze))$/,
  /^the (first|last) followers freeze$/,
  /^(node\d+|leader) (starts alone|resumes alone|resumes after its eviction|is cut off)$/,
  /^the leader (crashes (right after a write|under load)|writes alone and crashes|is in the minority)$/,
  /^(the leader loses power, and then a majority|one node loses power, and then all)$/,
  /^only the followers return( from a power loss)?$/,
  /^(a follower misses writes|a short outage|the log is discarded during an outage|a disk is lost)$/,
  /^(one node bridges a partition|a link fails in one direction|disks are full|the nodes are shut down in turn)$/,
  /^(a bit flips in a file of one node|a file of one node is truncated)$/,
  /^a node (misses writes|crashes under load|is lost|is replaced at once|is cut off)$/,
  /^(a lost node comes back empty|an empty node joins|a (repair|move) is interrupted)$/,
  /^(a rotation|night after night|uploads are denied|a file cannot be read|the source is missing)$/,
  /^(deletions are denied|one deletion is denied|a deletion breaks off)(, with five runs)?$/,
  /^(a neighbour has a similar prefix|listings come in short pages)$/,
  /^in turn, (kill the job after each request|refuse each request (once|and all after it)|deny each (upload|deletion))$/,
  /^in turn, (lose the answer to each request|hold each request while a second run starts)$/,
];

/** That release played this only as a required scenario of a store with failover. Others now get it for their table. */
const LEADER_CRASHES = 'the leader crashes under load';

/**
 * Whether the run of a history has set out to play a fixed scenario of today's plan.
 * @param played the names in all of its histories. The first release named its sweeps of a backup job in many ways.
 */
export function wasPlanned(
  { planned }: Opened,
  played: ReadonlySet<string>,
  name: string,
  isOptional = false,
): boolean {
  const wasReleased = firstRelease.some((pattern) => pattern.test(name)) && !(name === LEADER_CRASHES && isOptional);
  return planned?.includes(name) ?? (played.has(name) || wasReleased);
}
