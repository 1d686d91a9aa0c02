/**
 * Checks that an operator's procedure leaves the store in order, also if it is interrupted (OP-1), and says whether it
 * had any effect. What it loses is found by the checks of every store.
 */

import type { Checker } from '../../history/checker.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { hadEffect, wasInterrupted } from '../procedures/scenarios.ts';
import { type Milestone, ProcedureProgress } from '../state/progress.ts';

const property = 'OP-1';

const failures: readonly Milestone['is'][] = ['recovery fails', 'move stays open', 'no service'];

const checker: Checker = (context) => {
  const progress = context.view(ProcedureProgress);
  let effect = 0;
  return (_, line) => {
    if (progress.reached === undefined) return;
    const { name, is, text } = progress.reached;
    context.note('operator', text);
    // Each of these is a missed deadline, and a loss that the final check finds says more.
    if (failures.includes(is)) context.suspect({ property, kind: is, message: text, isLate: true });
    else if (is !== 'step') context.state(text);
    if (is === 'effect') effect = line;
    if (is !== 'finished' && is !== 'unfinished') return;
    context.checked(property);
    if (progress.isInterrupted) context.saw(wasInterrupted(name));
    else if (is === 'finished' && effect > 0) context.saw(hadEffect(name), effect);
    else context.doubts(`nothing shows what ${name} did: follow a command by an until that does not hold before it`);
  };
};

/** Its scenarios are in `procedures/scenarios.ts`, since they come before all others. */
export const procedures: StoreCheck = {
  properties: [
    {
      id: property,
      subjects: ['quorum'],
      title: 'an interrupted procedure can be recovered from, and no procedure leaves a move open',
    },
  ],
  needs: ['runStep'],
  checker: () => checker,
};
