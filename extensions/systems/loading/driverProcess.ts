// Runs a driver inside namespaces, for `drivers/isolated.ts`. The namespaces end with this process.

import { serialize } from 'node:v8';
import { forwardSecrets } from '../../../adapters/secrets/known.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { redactWrites } from '../../../reports/redactor.ts';
import { durations } from '../../host/durations.ts';
import { Machine } from '../../host/machine.ts';
import { Scope } from '../../host/processes/scope.ts';
import { batching, type DriverFile, type DriverService, type Notice, type ServiceCall } from '../drivers/channel.ts';
import { equipmentFor, type Members, membersIn, supplied } from '../drivers/supply.ts';
import { withCauses } from '../history/run.ts';
import { expectExported, type LoadedDriver, loadDriver } from './load.ts';

let loaded: LoadedDriver | undefined;
let scope = new Scope();
let driver: Members = {};
let toldExits = '';

/** A method such as `start` may return a client, which cannot be sent and which the kit ignores. */
function isSendable(value: unknown): boolean {
  try {
    return Object(value) !== value || serialize(value).length > 0;
  } catch {
    return false;
  }
}

const tell = batching<Notice>((notices) => process.send?.(notices));

function tellExits(): void {
  const text = scope.crashes().join();
  if (text !== toldExits) tell(['exits', scope.exits()]);
  toldExits = text;
}

async function load(file: DriverFile): Promise<LoadedDriver> {
  const found = await loadDriver(file.target);
  expectExported(file, found.functionName, 'these faults load');
  return found;
}

const service: DriverService = {
  async open(file, wanted, ...size) {
    const machine = new Machine(equipmentFor(wanted));
    const own = new Scope(machine);
    scope = own;
    loaded ??= await load(file);
    const opened = supplied(membersIn(await own.run(() => loaded?.open(...size))), machine, wanted);
    if (scope === own) driver = opened;
    return {
      values: Object.fromEntries(Object.entries(opened).filter(([, value]) => isSendable(value))),
      methods: Object.keys(opened).filter((name) => typeof opened[name] === 'function'),
    };
  },
  async call(name, ...args) {
    const method = driver[name];
    const result: unknown = typeof method === 'function' && (await scope.enter(() => method(...args)));
    return isSendable(result) ? result : {};
  },
  logs: () => scope.logs(),
  release: () => scope.close(),
};

async function answer([id, method, args]: ServiceCall): Promise<void> {
  const working: Promise<unknown> = Reflect.apply(service[method], service, args);
  const notice = await working.then(
    (value): Notice => ['result', id, value],
    (error: unknown): Notice => ['error', id, withCauses(error)],
  );
  tellExits();
  tell(notice);
}

for (const stream of [process.stdout, process.stderr]) redactWrites(stream);
forwardSecrets((noted) => tell(['secret', noted]));
setInterval(tellExits, durations.runner.tellExitsMs);
process.on('message', (requests: readonly ServiceCall[]) => requests.forEach(answer));
process.on('uncaughtException', (error) => tell(['uncaught', messageOf(error)]));
process.on('disconnect', () => process.exit());
