import type { Outcome } from '../../../model/scenario.ts';
import type { Wire } from '../../starrocks/connection/wire.ts';

/** Runs statements until one is refused. */
export async function ask(wire: Wire, ...statements: readonly string[]): Promise<Outcome> {
  for (const sql of statements) {
    const answer = await wire.ask(sql);
    if (answer.kind === 'error') return refused(answer.message);
  }
  return { kind: 'done' };
}

/** The outcome of a command that has done nothing. */
export function refused(message: string): Outcome {
  return { kind: 'refused', message };
}
