import type { Witness } from '../../engine/index.ts';
import { jsonText } from '../../fixtures/write.ts';
import { type Still, stillsOf } from '../story/frames.ts';
import { headingOf } from '../story/markdown.ts';
import type { Story } from '../story/story.ts';

/** The variables of a trace with their types, as Apalache writes them. Each has the same type in every state. */
const varTypes = {
  'mbt::actionTaken': 'Str',
  step: 'Int',
  nowMs: 'Int',
  arguments: 'Str -> Str',
  outcome: 'Str',
  rows: 'Str -> { numbers: Str -> Int, subject: Str, texts: Str -> Str }',
};

/** `trace.itf.json`: a finding in the Informal Trace Format of Apalache and Quint, a state a step. Undefined without a timeline. */
export function itfJson(story: Story): string | undefined {
  const { evidence } = story.counterexample;
  if (evidence.form === 'law' || evidence.timeline === undefined) return undefined;
  const ends = new Map(stillsOf(evidence.timeline).map((still) => [still.step, still]));
  return jsonText({
    '#meta': {
      format: 'ITF',
      source: 'tabletproof',
      status: 'violation',
      description: `${headingOf(story)}: ${story.seen}`,
      varTypes,
    },
    vars: Object.keys(varTypes),
    states: [...ends.values()].map((still, index) => ({ '#meta': { index }, ...stateOf(still, evidence) })),
  });
}

function stateOf({ step, atMs, rows }: Still, { trace }: Witness): Record<keyof typeof varTypes, unknown> {
  const { do: action, ...given } = trace[step - 1]?.command ?? { do: 'init' };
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
    outcome: trace[step - 1]?.outcome.kind ?? 'done',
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
