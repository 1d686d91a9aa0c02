import { proofs } from '../../faults/proofs.ts';
import type { Checker } from '../../history/checker.ts';
import { durability } from '../../store/durability.ts';
import { narration } from '../../store/narration.ts';
import { provenance } from '../../store/provenance.ts';
import type { Sharded } from '../driver.ts';
import { catchUp } from './catchUp.ts';
import { contents, service } from './contents.ts';
import { moves, slots } from './copies.ts';
import { recovery } from './recovery.ts';

/** All that judges the history of a sharded store. Of the violations at one event, the first here leads the report. */
export function checkersOf(driver: Sharded): readonly Checker[] {
  // No number of nodes proves a loss without the application's read: a node need not show a shard that is out of service.
  const data = [provenance('WQ-6'), durability(Number.POSITIVE_INFINITY), service, contents(driver)];
  return [narration, ...data, recovery(driver), catchUp, moves(driver), slots(driver), proofs];
}
