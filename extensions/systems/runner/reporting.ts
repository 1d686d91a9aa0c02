/**
 * Describes a scenario on a real system for the reports: its steps in words with their results, its timeline and the
 * servers' logs. It also names the fixture format in which such a scenario is stored for replay.
 */

import { idInPart } from '../../../engine/search/index.ts';
import type { CaseDescription, CaseKind } from '../../../reports/cases/kind.ts';
import { kinds } from '../drivers/kinds.ts';
import { harshnesses } from '../history/checker.ts';
import type { Step } from '../scenarios/check.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { systemFixture } from './fixture.ts';
import { harmOf } from './harms.ts';
import type { SystemFailure, SystemRun } from './outcome.ts';

/** `system:` as a kind of target. */
export type SystemKind = CaseKind<SystemScenario, SystemRun, SystemFailure>;

/** A step that tries many faults in turn has failed by its last. */
const SWEEP_EVENTS = 60;

/** Whether a store has lost writes before any fault has come, also in its earlier scenarios. */
function isFaultless({ harshness, proof }: SystemFailure): boolean {
  return harshness === harshnesses.none && Boolean(proof?.lost?.length) && proof?.plot.bands.length === 0;
}

function harmIn(failure: SystemFailure): string | undefined {
  const harm = failure.extent === 'all saved' ? 'all data is deleted' : harmOf(failure.kind);
  return isFaultless(failure) ? `${harm ?? failure.kind}, without any fault` : harm;
}

function describe(
  { system, part, steps, earlier, nodes }: SystemScenario,
  failure?: SystemFailure,
  played?: SystemRun,
): CaseDescription {
  const kind = kinds.find(({ name }) => name === system);
  const events = (failure ?? played)?.events ?? [];
  const answer = (nth: number): string => {
    if (failure?.steps) return nth === steps.length - 1 ? `${failure.property} fails` : '';
    if (failure !== undefined && nth > failure.step) return 'not reached';
    const own = events.filter(({ step, lane }) => step === nth && lane === 'client').map(({ text }) => text);
    return [...own.slice(-2), ...(nth === failure?.step ? [`${failure.property} fails`] : [])].join('; ');
  };
  const moment = {
    [-1]: 'It failed on the new system, before the scenario began.',
    [steps.length]: 'It failed after the steps, as the kit ended all faults and checked again.',
  };
  const setup = [nodes && `The cluster has ${nodes} nodes.`, failure && moment[failure.step]];
  const named = failure?.stepTexts ?? played?.account?.stepTexts;
  const inWords = (step: Step): string => kind?.describe(step) ?? step.do;
  return {
    steps: steps.map((step, nth) => [named?.[nth] ?? inWords(step), answer(nth)]),
    earlier: earlier?.map((each) => each.name ?? each.steps.map(inWords).join('; ')),
    harm: failure && harmIn(failure),
    isFaultless: failure && isFaultless(failure) ? true : undefined,
    likeness: failure?.likeness && { ...failure.likeness, key: idInPart(part, failure.likeness.key) },
    advice: failure?.advice,
    proofCommand: failure?.proofCommand,
    proof: failure?.proof,
    diagram: failure?.diagram,
    setup: setup.filter(Boolean).join(' '),
    timeline: events
      .slice(failure?.steps ? -SWEEP_EVENTS : 0)
      .map((each) => ({ ...each, atMs: each.atMs + (failure?.proof?.beganMs ?? 0) })),
    logs: failure?.logs,
  };
}

/** All of that kind but the loading of a driver. */
export const reporting: Omit<SystemKind, 'open'> = { fixture: systemFixture, describe };
