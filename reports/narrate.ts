import { definitionOf } from '../model/commands/definitions.ts';
import { withTimingWords } from '../model/commands/timing.ts';
import { tabletText } from '../model/commands/words.ts';
import type { Command, Outcome } from '../model/scenario.ts';
import { counted } from './text.ts';

/** A command in words, for example `crash backend b2` or `write l3 to t1 (p1)`. The words may hold untrusted text. */
export function narrate(command: Command): string {
  return withTimingWords(command, definitionOf(command.do).words(command));
}

/** How a command ended, in words. The words may hold untrusted text. */
export function narrateOutcome(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'done':
      return 'done';
    case 'loaded':
      return outcome.status === 'VISIBLE' ? 'acknowledged, visible' : 'acknowledged as committed, not yet visible';
    case 'answered':
      return `answered: ${outcome.contents.map((tablet) => `${tabletText(tablet)} has ${loads(tablet.loads)}`).join('; ')}`;
    case 'listed':
      return `listed ${outcome.results.map(({ rows }) => counted(rows.length, 'row')).join(', then ')}`;
    case 'refused':
      return `refused: ${outcome.message}`;
    case 'indefinite':
      return `indefinite: ${outcome.message}`;
    default:
      return outcome satisfies never;
  }
}

function loads(names: readonly string[]): string {
  return names.length === 0 ? 'nothing' : names.join(', ');
}
