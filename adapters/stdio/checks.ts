import type { Ajv2020, ValidateFunction } from 'ajv/dist/2020.js';
import type { Flaw } from '../../model/util/flaw.ts';
import { isObject } from '../../model/util/json.ts';
import { schemaCompiler } from '../documents/schemaCompiler.ts';
import { firstFlaw } from '../documents/schemaErrors.ts';
import { precompiled } from './precompiled.ts';
import schema from './stdio-answer.schema.json' with { type: 'json' };
import type { Answers, WireAnyShown } from './wireTypes.ts';

/** `passed` is an observation that had the right form and cannot have changed since. Its lists are not checked again. */
type Check<Name extends keyof Answers> = (
  value: unknown,
  passed?: WireAnyShown,
) => { readonly value: Answers[Name] } | { readonly flaw: Flaw };

/** Judges whether what a program answered has the form that belongs to the request. */
export type Checks = { readonly [Name in keyof Answers]: Check<Name> };

/** The checks of `stdio-answer.schema.json`. The built kit compiles one only to explain a wrong answer. */
export function createChecks(): Checks {
  let ajv: Ajv2020 | undefined;
  const checkOf = <Name extends keyof Answers>(name: Name): Check<Name> => {
    let validate: ValidateFunction | undefined;
    const fits = (value: unknown, passed: WireAnyShown | undefined): value is Answers[Name] => {
      const unchecked = passed === undefined ? value : withoutListsOf(passed, value);
      if (precompiled[name]?.(unchecked) === true) return true;
      // Every step is checked, so here inlining pays.
      ajv ??= schemaCompiler({ strictTypes: false, inlineRefs: true }).addSchema(schema);
      validate ??= ajv.compile({ $ref: `${schema.$id}#/$defs/${name}` });
      return validate(unchecked);
    };
    return (value, passed) => (fits(value, passed) ? { value } : { flaw: firstFlaw(validate?.errors) });
  };
  return {
    hello: checkOf('hello'),
    done: checkOf('done'),
    applied: checkOf('applied'),
    observed: checkOf('observed'),
    decided: checkOf('decided'),
    failed: checkOf('failed'),
  };
}

/** The answer with empty lists in the place of those that are the same object as in `passed`. */
function withoutListsOf(passed: WireAnyShown, answer: unknown): unknown {
  if (!isObject(answer) || !isObject(answer.observation)) return answer;
  const observation = { ...answer.observation };
  for (const [name, list] of Object.entries(passed)) {
    if (Array.isArray(list) && observation[name] === list) observation[name] = [];
  }
  return { ...answer, observation };
}
