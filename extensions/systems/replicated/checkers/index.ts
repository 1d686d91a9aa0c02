import type { Replicated } from '../../driver.ts';
import { proofs } from '../../faults/proofs.ts';
import type { Checker } from '../../history/checker.ts';
import { durability } from '../../store/durability.ts';
import { narration } from '../../store/narration.ts';
import { provenance } from '../../store/provenance.ts';
import { acknowledgements } from './acknowledgements.ts';
import { availability, mayNeedOperator } from './availability.ts';
import { convergence } from './convergence.ts';
import { coverage } from './coverage.ts';
import { fullCopies } from './fullCopies.ts';

/** All that judges the history of a replicated store. Of the violations at one event, the first here leads the report. */
export function checkersOf(driver: Replicated): readonly Checker[] {
  return [
    narration,
    // Before `durability`, to which a driver that mangles its ids would seem to lose them.
    provenance('WQ-6'),
    durability(driver.nodes.length, (outages) => mayNeedOperator(driver, outages)),
    acknowledgements(driver),
    availability(driver),
    convergence(driver),
    fullCopies,
    coverage(driver),
    proofs,
  ];
}
