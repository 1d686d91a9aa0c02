import type { Property, Say, Step, Watcher } from '../questions/index.ts';
import { type Check, type Checking, type CustomProperty, CustomPropertyError, type Report } from './definition.ts';
import { expectDefinitions, isHeading, MOST_CHARACTERS } from './validation.ts';

/**
 * Turns one {@link CustomProperty}, or an array of them, into properties for `runCampaign`, `executeScenario` and `replay`.
 * @param source names them in messages.
 * @throws CustomPropertyError when one is defined wrongly.
 */
export function customProperties(definitions: unknown, source = 'customProperties'): readonly Property[] {
  const all: readonly unknown[] = [definitions].flat();
  expectDefinitions(all, source);
  return all.map(propertyOf);
}

/** It has no basis, so that it may demand what the reference does not do. Only this form is called after every step, also in real time. */
function propertyOf(definition: CustomProperty): Property {
  const { id, title, suite = 'replication', level = 'must', needs = [], conclusive, losesRows = [] } = definition;
  const common = {
    id,
    title,
    suite,
    level,
    needs,
    clauses: [],
    conclusive: conclusive || [],
    losesRows,
    form: 'eventually',
  } as const;
  switch (definition.suite) {
    case 'snapshot':
    case 'retention':
    case 'restore':
      return { ...common, of: 'sharedData', start: () => watcherOf(id, definition) };
    default:
      return { ...common, start: () => watcherOf(id, definition) };
  }
}

function watcherOf<S extends Pick<Step, 'command'>>(id: string, definition: Checking<S>): Watcher<S> {
  const check = called(id, 'start', () => checkOf(definition));
  if (typeof check !== 'function') throw new CustomPropertyError(`property ${id}: start must return a function`);
  return (step, say) => {
    const result: unknown = called(id, `the check after ${step.command.do}`, () => check(step, reportTo(id, say)));
    // A predicate in the manner of fast-check would otherwise pass whatever it says.
    if (typeof result === 'boolean')
      throw new CustomPropertyError(
        `property ${id}: the check returned ${result}; call report.violated(kind, message), and return nothing`,
      );
  };
}

function checkOf<S>(definition: Checking<S>): Check<S> {
  return definition.start === undefined ? definition.check.bind(definition) : definition.start();
}

function reportTo(id: string, say: Say): Report {
  return {
    exercised: () => say.exercised(),
    violated: (kind, message) => {
      if (!isHeading(kind) || typeof message !== 'string' || message === '')
        throw new CustomPropertyError(
          `property ${id}: violated takes two texts, a kind of at most ${MOST_CHARACTERS} characters and a message`,
        );
      say.violated(kind, message);
    },
  };
}

function called<T>(id: string, what: string, call: () => T): T {
  try {
    const result = call();
    if (!(result instanceof Promise)) return result;
    // Its rejection would end the process before the cause is told.
    result.catch(() => {});
  } catch (cause) {
    if (cause instanceof CustomPropertyError) throw cause;
    throw new CustomPropertyError(`property ${id}: ${what} threw ${String(cause)}${placeOf(cause)}`, { cause });
  }
  throw new CustomPropertyError(`property ${id}: ${what} returned a promise, but must be synchronous`);
}

function placeOf(error: unknown): string {
  const frame = error instanceof Error ? /^\s+(at .*:\d+\)?)$/m.exec(error.stack ?? '')?.[1] : undefined;
  return frame === undefined ? '' : `, ${frame}`;
}
