import type { Outcome } from '../../../model/scenario.ts';
import type { Wire } from '../connection/wire.ts';

/** Runs statements until one is refused. */
export async function ask(wire: Wire, ...statements: readonly string[]): Promise<Outcome> {
  for (const sql of statements) {
    const answer = await wire.ask(sql);
    if (answer.kind === 'error') return refused(answer.message);
  }
  return { kind: 'done' };
}

/** Runs statements until one is taken. A refusal has all their errors, since any of them may be the one that has done harm. */
export async function askAny(wire: Wire, statements: readonly string[]): Promise<Outcome> {
  const errors = new Set<string>();
  for (const sql of statements) {
    const answer = await wire.ask(sql);
    if (answer.kind !== 'error') return { kind: 'done' };
    errors.add(answer.message);
  }
  return refused([...errors].join('; in another form: '));
}

/** The outcome of a command that has done nothing. */
export function refused(message: string): Outcome {
  return { kind: 'refused', message };
}
