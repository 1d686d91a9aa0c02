/** What reports say of cycles in the order of locks. */

import type { Incident } from '../adapters/adapter.ts';
import type { RunResult } from '../engine/index.ts';
import { isCycle } from '../properties/incidents.ts';
import { type Block, foldedBlocks, paragraphs, section } from './document/blocks.ts';
import { stackLines } from './stacks.ts';

type Cycle = Pick<Incident, 'kind' | 'message' | 'stacks'>;

const HEADING = 'Cycles in the order of locks';
const CAVEAT =
  'A cycle alone fails nothing: its threads may never meet. One that the kit has made hang is also reported as LK-3.';

/** The cycles that a campaign has noted. */
export function cyclesIn({ properties }: Pick<RunResult, 'properties'>): readonly Cycle[] {
  return properties.flatMap(({ id, notes = [] }) => (isCycle({ property: id }) ? notes : []));
}

/** A section with their stacks; nothing without any. */
export function cycleSection(cycles: readonly Cycle[]): Block {
  const told = cycles.map(({ kind, message, stacks = [] }) => {
    const code = stacks.map((stack): Block => ({ is: 'code', language: 'text', lines: stackLines([stack]) }));
    return section(kind, paragraphs([message]), foldedBlocks('Stacks', code));
  });
  return section(HEADING, told.length > 0 && paragraphs([CAVEAT]), told);
}
