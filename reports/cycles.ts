import type { Incident } from '../adapters/adapter.ts';
import type { CampaignResult } from '../engine/index.ts';
import { isCycle } from '../properties/incidents.ts';
import { type Content, folded, html } from './html/markup.ts';
import { stackBlocks, stackMarkup } from './stacks.ts';
import { markdown } from './text.ts';

type Cycle = Pick<Incident, 'kind' | 'message' | 'stacks'>;

const HEADING = 'Cycles in the order of locks';
const CAVEAT =
  'A cycle alone fails nothing: its threads may never meet. One that the kit has made hang is also reported as LK-3.';

/** The cycles that a campaign has noted. */
export function cyclesIn({ properties }: Pick<CampaignResult, 'properties'>): readonly Cycle[] {
  return properties.flatMap(({ id, notes = [] }) => (isCycle({ property: id }) ? notes : []));
}

/** A section of Markdown with their stacks; none without any. */
export function cycleBlocks(cycles: readonly Cycle[] = []): string[] {
  const told = cycles.flatMap(({ kind, message, stacks }) => [
    `### ${markdown(kind)}`,
    `Seen: ${markdown(message)}`,
    ...stackBlocks(stacks),
  ]);
  return told.length === 0 ? [] : [`## ${HEADING}`, CAVEAT, ...told];
}

/** The same on a page. */
export function cycleMarkup(cycles: readonly Cycle[] = []): Content {
  const told = cycles.map(({ kind, message, stacks }) => folded(kind, html`<p>${message}</p>${stackMarkup(stacks)}`));
  return told.length > 0 && html`<h2>${HEADING}</h2><p>${CAVEAT}</p>${told}`;
}
