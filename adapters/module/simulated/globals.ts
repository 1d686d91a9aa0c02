/**
 * Puts the functions of a fake clock in the place of the real ones, and back. That is done around each call of the user's code, which
 * can run at no other time. So the kit, and the test runner around it, keep the real clock.
 */
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import FakeTimers, { type Clock } from '@sinonjs/fake-timers';

/** What stands for the member of this name while the user's code runs. */
export type Replacement = readonly [holder: object, name: string, fake: unknown];

/** Every scenario begins with the year 2024. */
const EPOCH_MS = Date.UTC(2024, 0);

const setters = ['setTimeout', 'setInterval', 'setImmediate'] as const;
export const timerNames = [...setters, 'clearTimeout', 'clearInterval', 'clearImmediate'] as const;

/** The modules `node:timers` and `node:timers/promises` call what these hold. */
const behindTimers = { ...timers };
const behindPromises = { ...timerPromises };
let areModulesRouted = false;

/** A clock that stands at the start of a scenario, and the replacements that make all code use it. */
export function newFakeClock(): { clock: Clock; replacements: readonly Replacement[] } {
  routeModules();
  // Only an installed clock has the functions of `node:timers/promises`.
  const clock = FakeTimers.install({ now: EPOCH_MS, toFake: [...setters, 'Temporal'] });
  const temporal: unknown = Reflect.get(globalThis, 'Temporal');
  const promised = setters.map((name): Replacement => [behindPromises, name, timerPromises[name]]);
  const globals = setters.map((name): Replacement => [globalThis, name, globalThis[name]]);
  clock.uninstall();
  const clearers = timerNames
    .filter((name) => name.startsWith('clear'))
    .map((name): Replacement => [globalThis, name, (timer: unknown) => Reflect.apply(clock[name], clock, [timer])]);
  const both = [...globals, ...clearers];
  const replacements: Replacement[] = [
    ...both,
    ...both.map(([, name, fake]): Replacement => [behindTimers, name, fake]),
    ...promised,
    [globalThis, 'Date', clock.Date],
    [globalThis, 'Temporal', temporal],
    [performance, 'now', () => clock.now - EPOCH_MS],
    [process, 'hrtime', clock.hrtime],
    [AbortSignal, 'timeout', timeoutSignal],
  ];
  return { clock, replacements };
}

/** Milliseconds since the start of the scenario. */
export function elapsedMs({ now }: Clock): number {
  return now - EPOCH_MS;
}

/** Makes the replacements, and gives the function that undoes them. */
export function replace(replacements: readonly Replacement[]): () => void {
  const originals = replacements.map(([holder, name]): Replacement => [holder, name, Reflect.get(holder, name)]);
  put(replacements);
  return () => put(originals);
}

function put(replacements: readonly Replacement[]): void {
  for (const [holder, name, value] of replacements) Reflect.set(holder, name, value);
}

/** A named import follows its module only when all of Node's modules are synchronized, which is too slow to do for each call. */
function routeModules(): void {
  if (areModulesRouted) return;
  areModulesRouted = true;
  for (const name of timerNames) route(timers, behindTimers, name);
  for (const name of setters) route(timerPromises, behindPromises, name);
  syncBuiltinESMExports();
}

function route(module: object, behind: object, name: string): void {
  const apply = (_: unknown, self: unknown, args: unknown[]) => Reflect.apply(Reflect.get(behind, name), self, args);
  Reflect.set(module, name, new Proxy(Reflect.get(module, name), { apply }));
}

function timeoutSignal(delayMs: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException('The operation timed out.', 'TimeoutError')), delayMs);
  return controller.signal;
}
