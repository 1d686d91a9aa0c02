/**
 * Puts the simulated files beneath `node:fs`, in place of its native binding. So the synchronous, callback, promise and
 * stream interfaces all stay Node's own, with their checks of arguments and their order of events.
 */

import type { Builtin } from '../../../../adapters/simulator/intercept.ts';
import { unsimulated } from '../../../../adapters/simulator/process.ts';
import type { Caller } from '../calls/caller.ts';
import { blocking, interceptFiles, promised, submit } from './callers.ts';
import { type Method, methods } from './methods.ts';

/** A native class whose instances run on the thread pool. */
export interface JobClass {
  readonly prototype: { ondone: (...outcome: unknown[]) => void };
}

/** The members of the binding that are used by name. */
export interface Binding {
  readonly kUsePromises: symbol;
  readonly FSReqCallback: new () => { oncomplete(...outcome: unknown[]): void };
  /** Early releases of Node.js 26 have no jobs, and do their work by the other calls. */
  readonly ReadFileJob?: JobClass;
  readonly WriteFileJob?: JobClass;
  readonly CpDirJob?: JobClass;
  readonly FileHandle: { readonly prototype: object };
}

/** Node.js has no other way to its bindings. With `--pending-deprecation`, it prints a warning. */
export const bindingNamed = <Members>(name: string): Members => Reflect.get(process, 'binding')(name);

/** Methods that other files simulate, or with which only the loader of modules reads real files. */
const LEFT_ALONE = /^([A-Z].*|cpSync.*|getFormatOfExtensionlessFile|legacyMainResolve)$/;

export function interceptBinding(): Binding {
  const binding = bindingNamed<Binding>('fs');
  for (const [name, member] of Object.entries(binding)) {
    const method = methods[name];
    if (method) interceptFiles(binding, name, (caller, args, real) => call(binding, name, method, caller, args, real));
    // A later release of Node.js must not reach real files through a method that it has added.
    else if (typeof member === 'function' && !LEFT_ALONE.test(name))
      interceptFiles(binding, name, ({ process }) => process.refuse(`the file operation ${name}`));
  }
  return binding;
}

const isWithin = (value: unknown, most: number): boolean => typeof value === 'number' && value >= 0 && value <= most;

/** Node.js checks these arguments in native code. It is asked for its error with arguments that name no file. */
function checkArguments(name: string, { takesDescriptor }: Method, args: readonly unknown[], real: Builtin): void {
  const [file] = args;
  const isDescriptor = Number.isInteger(file) && isWithin(file, 2 ** 31 - 1);
  const mode = name === 'access' ? args[1] : name === 'copyFile' ? args[2] : undefined;
  if (takesDescriptor && !isDescriptor) unsimulated(() => bindingNamed<{ fstat: Builtin }>('fs').fstat(file, false));
  if (!isWithin(mode ?? 0, 7)) unsimulated(() => (name === 'access' ? real('', mode) : real('', '', mode)));
}

function call(binding: Binding, name: string, method: Method, caller: Caller, args: unknown[], real: Builtin): unknown {
  checkArguments(name, method, args, real);
  const isPromised = args.includes(binding.kUsePromises);
  const callback = args.find((argument) => argument instanceof binding.FSReqCallback);
  const plain = args.map((argument) => (argument === binding.kUsePromises ? undefined : argument));
  const request = { file: args[0], access: method.access, run: () => method.run(caller, plain, isPromised) };
  if (isPromised) return promised(caller, request);
  if (callback === undefined) return blocking(caller, request);
  // Node.js leaves out a result that is undefined.
  submit(caller, request, (...outcome) => callback.oncomplete(...outcome.filter((value) => value !== undefined)));
  return undefined;
}
