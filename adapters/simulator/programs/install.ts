/** Makes the builtins that ask the real process, such as `path.resolve`, answer for the program that calls them. */
import os from 'node:os';
import { installSimulator } from '../install.ts';
import { installer, intercept, interceptProperty } from '../intercept.ts';
import type { SimulatedProcess } from '../process.ts';
import { interceptDriverProcess } from './driverProcess.ts';
import { interceptPermanentPatches } from './patches.ts';
import { programOf } from './program.ts';
import { interceptEscapes } from './refusals.ts';
import { interceptSubscriptions } from './subscriptions.ts';

/** A fixture must replay on another machine, and under another load. */
const MACHINE = {
  hostname: () => 'localhost',
  availableParallelism: () => 2,
  loadavg: () => [0, 0, 0],
  totalmem: () => 2 ** 33,
  freemem: () => 2 ** 32,
};

export const installPrograms = installer(() => {
  installSimulator();
  interceptEscapes();
  interceptDriverProcess();
  interceptPermanentPatches();
  interceptSubscriptions();
  intercept(os, 'tmpdir', (simulated, _, real) => programOf(simulated)?.process.env.TMPDIR ?? real());
  intercept(os, 'homedir', (simulated, _, real) => programOf(simulated)?.process.env.HOME ?? real());
  for (const [name, answer] of Object.entries(MACHINE))
    intercept(os, name, (simulated, _, real) => (programOf(simulated) === undefined ? real() : answer()));
  // Packages such as source-map-support set it, and would otherwise format the stacks of the whole thread.
  const formatters = new WeakMap<SimulatedProcess, unknown>();
  interceptProperty(
    Error,
    'prepareStackTrace',
    (simulated, real) => (formatters.has(simulated) ? formatters.get(simulated) : real()),
    (simulated, formatter) => formatters.set(simulated, formatter),
  );
  // Node.js warns of a leak of listeners or of a deprecation in this way.
  intercept(process, 'emitWarning', (simulated, args, real, self) => {
    const own = programOf(simulated)?.process;
    return own === undefined ? real.apply(self, args) : Reflect.apply(Reflect.get(own, 'emitWarning'), own, args);
  });
  // Packages such as graceful-fs replace `cwd` with a function that remembers one answer, which must not become that of every program.
  for (const name of ['argv', 'execArgv', 'cwd', 'env', 'stdout', 'stderr'] as const)
    interceptProperty(process, name, (simulated, real) => programOf(simulated)?.process[name] ?? real());
});
