import type { AlterRequest, TaskResult } from '../wire/messages/agent.ts';
import { wait } from './clock.ts';
import type { Life } from './machine.ts';
import { using } from './migration.ts';
import { Refusal } from './refusal.ts';
import type { Tablet } from './tablet.ts';

/** Fills a tablet of a schema change or rollup from its base tablet on the same backend (storage/schema_change.cpp). */
export async function alter(life: Life, { baseTabletId, tabletId, version }: AlterRequest): Promise<TaskResult> {
  const { machine, context, signal } = life;
  await machine.switches.outwait('alters stall', [baseTabletId], signal);
  const [base, tablet] = [baseTabletId, tabletId].map((id) => machine.storage.tablets.get(id));
  if (base === undefined || tablet === undefined) throw new Refusal('alter failed: fail to find tablet');
  if (!tablet.isReady) await using(life, base, false, () => convert(life, base, tablet, version));
  if (tablet.copy.version < version) throw new Refusal('alter failed: version missed');
  context.witness.holds(machine, tablet);
  return { tablets: [tablet.info()] };
}

/** All that the base has at the start is converted, and replaces what loads have written up to that version. */
async function convert(
  { machine, context, signal }: Life,
  base: Tablet,
  tablet: Tablet,
  version: number,
): Promise<void> {
  const copy = base.snapshot()?.copy;
  if (copy === undefined) throw new Refusal('alter failed: capture consistent versions failed');
  if (copy.version < version)
    throw new Refusal(`alter failed: max_version ${copy.version} is less than request_version`);
  await wait(context.clock, context.cloneMs);
  signal.throwIfAborted();
  machine.storage.willChange(tablet.disk, tablet.identity.tabletId, context.clock.now());
  tablet.fill(copy);
  tablet.rowBytes = base.rowBytes;
  tablet.isReady = true;
}
