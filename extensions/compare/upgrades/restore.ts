import { isDeepStrictEqual } from 'node:util';
import type { Scenario } from '../../../model/scenario.ts';
import type { Trace } from '../traces/trace.ts';
import type { StepFailure } from '../types.ts';

/** Something that goes wrong in a restore or after it. */
type Flaw = Pick<StepFailure, 'kind' | 'message' | 'index'>;

/** A run ends before a command whose outcome nobody knows. */
const unanswered = { kind: 'indefinite', message: 'the frontend gives no readable answer' } as const;

/**
 * What a restored cluster refuses or lacks.
 * @param index of the crash. The catalog has not changed since the snapshot, and the next command restores that.
 * @param writer the run that has made the snapshot
 */
export function restoreFlaws({ commands }: Scenario, index: number, writer: Trace, restored: Trace): Flaw[] {
  const refusals = commands.flatMap((command, nth): Flaw[] => {
    const outcome = restored.looks[nth + 1]?.after?.outcome ?? unanswered;
    return nth > index && (outcome.kind === 'refused' || outcome.kind === 'indefinite')
      ? [{ kind: `${command.do} fails with the other's snapshot`, message: outcome.message, index: nth }]
      : [];
  });
  const [before, after] = [writer.at(index), restored.at(index + 2)];
  const losses = [...before.values()]
    .filter(({ subject }) => subject === 'catalog' || subject === 'table')
    .filter(({ name, cells }) => !isDeepStrictEqual(cells, after.get(name)?.cells))
    .map(({ name, cells }) => ({
      kind: `the other's snapshot does not bring back ${name}`,
      message: `${name} had ${textOf(cells)}, and has ${textOf(after.get(name)?.cells)}`,
      index: index + 1,
    }));
  return [...refusals, ...losses];
}

function textOf(cells: Readonly<Record<string, string>> = {}): string {
  return (
    Object.entries(cells)
      .map((cell) => cell.join(' = '))
      .join('; ') || 'nothing'
  );
}
