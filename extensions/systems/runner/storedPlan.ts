/**
 * Finds today's fixed scenarios in a stored run, whose histories call them by the titles of their time. A run is judged
 * only by the scenarios that it had planned, and not by those that the kit has gained since.
 */

import type { Opened } from '../history/events.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import type { Plan } from './plan.ts';
import { releasedTitles } from './releasedTitles.ts';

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
const LEADER_CRASHES = 'crash-leader';

/** A fixed scenario of today's plan. */
interface Planned {
  readonly id: string;
  readonly name: string;
}

/** A fixture of release 1.0.0 or before names its scenario only by the title, which may hold the user's own words. */
export function withId({ goals }: Pick<Plan, 'goals'>, stored: SystemScenario): SystemScenario {
  if (stored.id !== undefined || stored.name === undefined) return stored;
  const planned = goals.flatMap(({ cases }) => cases).find(({ name }) => name === stored.name);
  return planned === undefined ? stored : { ...stored, id: planned.id };
}

/** The fixed scenarios of one stored run. */
export class StoredPlan {
  private readonly header: Opened;
  private readonly played: ReadonlySet<string>;

  /** @param played the titles in all of its histories. The first release named its sweeps of a backup job in many ways. */
  constructor(header: Opened, played: ReadonlySet<string>) {
    this.header = header;
    this.played = played;
  }

  /** What the user has selected. The ids of the plan stand in for parts of titles that have been reworded since. */
  get selection(): NonNullable<Opened['selection']> {
    const { selection = {}, planned = [...this.played], plannedIds } = this.header;
    if (!selection.scenarios?.length) return selection;
    const released = Object.entries(releasedTitles).flatMap(([id, title]) => (planned.includes(title) ? id : []));
    return { ...selection, scenarios: plannedIds ?? [...selection.scenarios, ...released] };
  }

  /** The title under which the histories know a scenario, if they know it. */
  titleOf({ id, name }: Planned): string | undefined {
    const { planned, plannedIds } = this.header;
    return plannedIds === undefined ? (releasedTitles[id] ?? name) : planned?.[plannedIds.indexOf(id)];
  }

  /** Whether the run has set out to play a scenario. */
  includes(scenario: Planned, isOptional = false): boolean {
    const title = this.titleOf(scenario);
    if (title === undefined) return false;
    const wasReleased = firstRelease.some((pattern) => pattern.test(title));
    const wasRequired = wasReleased && !(scenario.id === LEADER_CRASHES && isOptional);
    return this.header.planned?.includes(title) ?? (this.played.has(title) || wasRequired);
  }
}
