import { jsonText } from '../../fixtures/write.ts';
import type { StateView, TraceView } from '../view.ts';

/** The variables of a trace with their types, as Apalache writes them. Each has the same type in every state. */
const varTypes = {
  'mbt::actionTaken': 'Str',
  step: 'Int',
  nowMs: 'Int',
  arguments: 'Str -> Str',
  outcome: 'Str',
  rows: 'Str -> { numbers: Str -> Int, subject: Str, texts: Str -> Str }',
};

/** `trace.itf.json`: a finding in the Informal Trace Format of Apalache and Quint, a state a step. */
export function itfJson({ description, states }: TraceView): string {
  return jsonText({
    '#meta': { format: 'ITF', source: 'tabletproof', status: 'violation', description, varTypes },
    vars: Object.keys(varTypes),
    states: states.map((state, index) => ({ '#meta': { index }, ...stateOf(state) })),
  });
}

function stateOf(state: StateView): Record<keyof typeof varTypes, unknown> {
  const { step, atMs = 0, command = { do: 'init' }, outcome = 'done', rows = [] } = state;
  const { do: action, ...given } = command;
  return {
    'mbt::actionTaken': action,
    step: integer(step),
    nowMs: integer(Math.round(atMs)),
    arguments: {
      '#map': Object.entries(given).map(([name, value]) => [
        name,
        typeof value === 'string' ? value : JSON.stringify(value),
      ]),
    },
    outcome,
    rows: {
      '#map': [...rows].map(([name, { subject, cells }]) => [name, { subject, ...typed(Object.entries(cells)) }]),
    },
  };
}

function typed(cells: readonly [string, string][]): object {
  const isNumber = ([, cell]: [string, string]): boolean => /^-?\d+$/.test(cell);
  return {
    numbers: { '#map': cells.filter(isNumber).map(([column, cell]) => [column, integer(cell)]) },
    texts: { '#map': cells.filter((cell) => !isNumber(cell)) },
  };
}

function integer(value: number | string): object {
  return { '#bigint': String(value) };
}
