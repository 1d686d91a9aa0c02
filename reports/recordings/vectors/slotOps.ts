import { addSlots, freeSlot, slotOf, takeSlot } from '../../../model/replication/decisions/slots.ts';
import type { Draft } from '../../../model/replication/draft.ts';
import { knownCluster } from '../../../model/replication/recorded.ts';
import { addPaths, endOfKey, removePaths, slotKey } from '../../../model/slots/slots.ts';
import { either, type Fitting, listOf, mapOf, record, words } from '../../../model/util/schema.ts';
import { compareFields, firstDisagreement } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { integer, operations } from './schema.ts';

const state = mapOf(record({ available: integer, total: integer }));

const schema = record({
  case: integer,
  paths: listOf(integer),
  init_slot_num: integer,
  ops: listOf(
    operations({
      take: { path: integer, result: either(integer, words), state },
      free: { path: integer, state },
      update_slot: { delta: integer, state },
      update_paths: { paths: listOf(integer), slot_per_path: integer, state },
    }),
  ),
});
type SlotRow = Fitting<typeof schema>;
type Step = SlotRow['ops'][number];

/** R29, R30: how slots of a backend's paths are taken, given back and re-numbered. */
export const slotOps = recordingFormat(
  'slot_ops',
  'paths with their slots, operations on them, and the slots after each',
  schema,
  (row, decisions) => firstDisagreement(replay(row, decisions)),
);

function* replay(row: SlotRow, { rules, profile }: Decisions): Generator<RowResult> {
  const { draft } = knownCluster(rules, profile, { backends: [{ id: backendId }] });
  updatePaths(draft, row.paths, row.init_slot_num);
  for (const [index, step] of row.ops.entries()) {
    const where = `case ${row.case}, operation ${index + 1} (${step.op})`;
    const isTaken = apply(draft, step);
    // Recorded is the path that gave a slot, -1, or the exception's text.
    if (step.op === 'take') yield compareFields(where, { taken: Number(step.result) >= 0 }, { taken: isTaken });
    // The recorder looked at every path after each operation, which brings its numbers into bounds.
    draft.state.slots = addSlots(draft.state.slots, 0);
    for (const [path, slot] of Object.entries(step.state)) {
      const { available, total } = slotOf(draft.state.slots, pathKey(Number(path))) ?? { available: -1, total: -1 };
      yield compareFields(`${where}, path ${path}`, { ...slot }, { available, total });
    }
  }
}

/** Tells whether a slot was taken. */
function apply(draft: Draft, step: Step): boolean {
  const { slots } = draft.state;
  switch (step.op) {
    case 'take': {
      const taken = takeSlot(slots, pathKey(step.path));
      draft.state.slots = taken ?? slots;
      return taken !== undefined;
    }
    case 'free':
      draft.state.slots = freeSlot(slots, pathKey(step.path));
      return false;
    case 'update_slot':
      draft.state.slots = addSlots(slots, step.delta);
      return false;
    case 'update_paths':
      updatePaths(draft, step.paths, step.slot_per_path);
      return false;
  }
}

/** All paths are those of one backend. */
const backendId = 1;

function pathKey(path: number): string {
  return slotKey({ backendId, pathHash: String(path) });
}

/** The backend has these paths now, of which new ones get so many slots. */
function updatePaths(draft: Draft, paths: readonly number[], slotsPerPath: number): void {
  const { state } = draft;
  const before = [...state.slots.keys()].map((key) => endOfKey(key).pathHash);
  const after = paths.map(String);
  const disksOf = (hashes: readonly string[]) => hashes.map((pathHash) => ({ pathHash }));
  state.slotsPerPath = slotsPerPath;
  removePaths(draft, { id: backendId }, disksOf(before.filter((path) => !after.includes(path))));
  addPaths(draft, { id: backendId }, disksOf(after.filter((path) => !before.includes(path))));
}
