import { wait } from './clock.ts';
import type { Life, Machine } from './machine.ts';
import { Refusal } from './refusal.ts';

/**
 * Takes the time in which a clone or migration copies its files.
 * @throws Refusal when a fault has hit either end
 */
export async function copyFiles({ machine, context, signal }: Life, source: Machine, tabletId: number): Promise<void> {
  await wait(context.clock, context.cloneMs);
  signal.throwIfAborted();
  await machine.switches.outwait('clones stall', [tabletId], signal);
  if (!source.isUp || [source, machine].some(({ switches }) => switches.has('clones fail', tabletId)))
    throw new Refusal(`download snapshot failed. backend_ip: ${source.host}`);
}
