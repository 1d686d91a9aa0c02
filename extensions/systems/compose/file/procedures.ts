/** Defines the key `procedures` of the block: an operator's runbooks, as commands, conditions and further compose files. */

import type { Flaw } from '../../../../model/util/flaw.ts';
import { closed, either, flag, listOf, mapOf, optional, text } from '../../../../model/util/schema.ts';
import { type Procedure, stepTimeout } from '../../stores/driver/procedures.ts';

/** A step as the block has it. It has exactly one of `run`, `until` and `apply`. */
export interface WrittenStep {
  readonly service?: string;
  readonly run?: string | readonly string[];
  readonly until?: string | readonly string[];
  readonly apply?: string;
  readonly together?: boolean;
  readonly timeoutMs?: number;
}

/** The procedures of a block, by their names. */
export type WrittenProcedures = Readonly<Record<string, Procedure<WrittenStep>>>;

/** A script for `sh -c`, or a program with its arguments. */
export const commandSchema = either(text(20_000, 1), listOf(text(), 200, 1));

/** Compose reads all files anew for each, which takes a tenth of a second or more. */
const MOST_APPLIED = 100;

const step = closed<WrittenStep>({
  service: optional('In whose container `run` or `until` is executed.', text(200, 1)),
  run: optional('A command, which must succeed.', commandSchema),
  until: optional('A command that is repeated until it succeeds. It must change nothing.', commandSchema),
  apply: optional('A compose file that is merged in. The services that it changes are recreated.', text(500, 1)),
  together: optional('Whether `apply` recreates all services at once, and not in turn.', flag),
  timeoutMs: optional('For how long the step is awaited; three times `settleMs` when absent.', stepTimeout),
});

/** The schema of the key. */
export const writtenProceduresSchema = mapOf(
  closed<Procedure<WrittenStep>>({
    steps: listOf(step, 50, 1),
    recover: optional('What the operator does after an interruption.', listOf(step, 50)),
    nodes: optional('The nodes that take part, and that interruptions hit.', listOf(text(200, 1), 100, 1)),
  }),
  20,
);

/** The pointer to a procedure, or to a part of it, in a compose file. */
export function pointerTo(name: string, ...parts: readonly (string | number)[]): string {
  return ['/x-tabletproof/procedures', name, ...parts].join('/');
}

function stepFlaw(given: WrittenStep, isRecovery: boolean): Omit<Flaw, 'pointer'> | undefined {
  const verbs = (['run', 'until', 'apply'] as const).filter((verb) => given[verb] !== undefined);
  const [verb] = verbs;
  if (verbs.length !== 1)
    return { found: `a step with ${verbs.join(' and ') || 'no verb'}`, expected: 'one of run, until and apply' };
  if (verb === 'apply' && isRecovery) return { found: 'apply under recover', expected: 'only run and until there' };
  if (verb === 'apply')
    return given.service === undefined
      ? undefined
      : { found: 'apply with a service', expected: 'none, since the file says which services change' };
  if (given.together !== undefined) return { found: `${verb} with together`, expected: 'together only with apply' };
  return given.service === undefined
    ? { found: `${verb} without a service`, expected: 'the service in whose container it is executed' }
    : undefined;
}

/** What the schema cannot say against the procedures. Their services are known only once the applied files are read. */
export function procedureFlaws(all: WrittenProcedures): readonly Flaw[] {
  const applied = Object.values(all).flatMap(({ steps }) => steps.filter(({ apply }) => apply !== undefined));
  if (applied.length > MOST_APPLIED) {
    const found = `${applied.length} steps apply a file`;
    return [{ pointer: '/x-tabletproof/procedures', found, expected: `at most ${MOST_APPLIED} in all procedures` }];
  }
  return Object.entries(all).flatMap(([name, procedure]): readonly Flaw[] => {
    if (!/^\w[\w .-]{0,59}$/.test(name)) {
      const expected = 'a name of up to 60 letters, digits, spaces, dots and dashes';
      return [{ pointer: '/x-tabletproof/procedures', key: name, found: JSON.stringify(name), expected }];
    }
    return (['steps', 'recover'] as const).flatMap((list) =>
      (procedure[list] ?? []).flatMap((each, nth) => {
        const flaw = stepFlaw(each, list === 'recover');
        return flaw === undefined ? [] : { pointer: pointerTo(name, list, nth), ...flaw };
      }),
    );
  });
}
