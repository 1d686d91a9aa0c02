/** How reports show and store the scenarios of real systems. */
import type { CaseDescription, CaseKind } from '../../reports/cases/kind.ts';
import { systemFixture } from './fixture.ts';
import type { Played } from './instance.ts';
import type { SystemScenario } from './kind.ts';
import { kinds } from './kinds.ts';
import type { SystemFailure } from './target.ts';

/** `system:` as a kind of target. */
export type SystemKind = CaseKind<SystemScenario, Played, SystemFailure>;

function describe({ system, steps }: SystemScenario, failure?: SystemFailure, played?: Played): CaseDescription {
  const kind = kinds.find(({ name }) => name === system);
  const events = (failure ?? played)?.events ?? [];
  const answer = (nth: number): string => {
    if (failure !== undefined && nth > failure.step) return 'not reached';
    const own = events.filter(({ step, lane }) => step === nth && lane === 'client').map(({ text }) => text);
    return [...own.slice(-2), ...(nth === failure?.step ? [`${failure.property} fails`] : [])].join('; ');
  };
  const moment = {
    [-1]: 'It failed on the new system, before the scenario began.',
    [steps.length]: 'It failed after the steps, as the kit ended all faults and checked again.',
  };
  const roles = events.filter(({ text }) => text.startsWith('is ')).map(({ lane, text }) => `${lane} ${text}`);
  const setup = [roles.length > 0 && `At the start, ${roles.join(', ')}.`, failure && moment[failure.step]];
  return {
    steps: steps.map((step, nth) => [kind?.describe(step) ?? step.do, answer(nth)]),
    setup: setup.filter(Boolean).join(' '),
    timeline: events,
    logs: failure?.logs,
  };
}

/** All of that kind but the loading of a driver. */
export const reporting: Omit<SystemKind, 'open'> = { fixture: systemFixture, describe };
