import { type Cited, cited } from '../clauses.ts';
import type { LoadRules } from '../replication/decisions/clusterLoad.ts';
import type { TabletStatus } from '../replication/decisions/healthFacts.ts';
import { capacityCoefficient, classifyLoad, type LoadClass, loadScore } from '../replication/decisions/loadScore.ts';
import type { Medium } from '../scenario.ts';

/** A backend's share in a move between two backends. */
export interface MoveEnd {
  readonly before: number;
  readonly after: number;
}

/** What may be lost when shares and scores are added up. */
const ROUNDING = 1e-6;

/** Decisions about load statistics and the moves that even out the load. */
export interface BalancingRules extends LoadRules {
  /** The medium under which a replica is counted and moved: the one that its table asks for, or that of its disk. */
  countsUnder(): 'table' | 'disk';
  /** How much the use of a backend's disks counts in its load score. */
  capacityCoefficient(usedShare: number, highWater: number): number;
  /** Whether load statistics have to be made anew. */
  areStale(ageMs: number, intervalMs: number): boolean;
  /** Whether balancing goes on with this switch. */
  balances(disabled: boolean): boolean;
  /** Whether a tablet with this diagnosis may be moved. */
  isMovable(status: TabletStatus): boolean;
  /** Whether backends of these classes are balanced with each other. */
  balancesBetween(source: LoadClass, destination: LoadClass): boolean;
  /** Whether a move evens the load of two backends out. */
  improves(source: MoveEnd, destination: MoveEnd): boolean;
  /** Whether a path of this medium may take a tablet that asks for another while there are paths of the right one. */
  suitsMedium(medium: Medium, wanted: Medium): boolean;
  /** Whether a waiting move is carried out for a tablet with this status. */
  executesMove(status: TabletStatus): boolean;
}

export const referenceBalancingRules: Cited<BalancingRules> = {
  countsUnder: cited(['R24', 'R25'], () => 'table'),
  loadScore: cited(['R25', 'R26'], loadScore),
  capacityCoefficient: cited(['R26'], capacityCoefficient),
  classifyLoad: cited(['R25'], classifyLoad),
  areStale: cited(['R25'], (ageMs, intervalMs) => ageMs >= intervalMs),
  balances: cited(['R23'], (disabled) => !disabled),
  isMovable: cited(['R27'], (status) => status === 'HEALTHY'),
  balancesBetween: cited(['R23', 'R25'], (source, destination) => source === 'HIGH' && destination === 'LOW'),
  improves: cited(
    ['R23'],
    (source, destination) =>
      source.after >= destination.after - ROUNDING &&
      source.before - destination.before - (source.after - destination.after) > ROUNDING,
  ),
  suitsMedium: cited(['R24'], (medium, wanted) => medium === wanted),
  executesMove: cited(['R23'], (status) => status === 'HEALTHY'),
};
