import type { Draft } from '../draft.ts';
import type { BalanceInputs, State, Statistics } from '../state.ts';

/** Whether anything has changed that load statistics or the choice of moves depend on. */
export function hasLoadNews(state: State): boolean {
  const { seen } = state.statistics;
  return (
    seen === undefined ||
    seen.usedBytes !== state.usedBytes ||
    seen.replicaCounts !== state.replicaCounts ||
    seen.backends !== state.backends ||
    seen.scheduled !== state.scheduled ||
    seen.suspects !== state.suspects ||
    seen.tables !== state.tables ||
    seen.config !== state.config
  );
}

/** Remembers what moves were looked for in. */
export function rememberInputs(draft: Draft): void {
  draft.state.statistics = { ...draft.state.statistics, seen: inputsOf(draft) };
}

/** The statistics of a state, such that `hasLoadNews` gives this answer. */
export function withLoadNews(state: State, hasNews: boolean): Statistics {
  return { ...state.statistics, seen: hasNews ? undefined : inputsIn(state) };
}

/** Maps that are remembered must not be written to any more, whatever this step still does. */
export function inputsOf({ state, own }: Draft): BalanceInputs {
  own.usedBytes = undefined;
  own.replicaCounts = undefined;
  own.scheduled = undefined;
  return inputsIn(state);
}

function inputsIn({ backends, tables, usedBytes, replicaCounts, scheduled, suspects, config }: State): BalanceInputs {
  return { backends, tables, usedBytes, replicaCounts, scheduled, suspects, config };
}
