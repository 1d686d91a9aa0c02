import type { CampaignResult, PropertyResult } from '../properties/campaign/index.ts';
import type { Basis } from '../properties/judging/index.ts';
import { counted, plain } from './text.ts';

/** What a demand rests on, in one sentence. */
export function basisText({ is, source, text }: Basis): string {
  if (is === 'convention') return `a convention of StarRocks (${source}): ${text}`;
  return `${is} in "${source}"${is === 'stated' ? ', in our words' : ''}: ${text}`;
}

/** Which numbers a program can declare, so that it is not measured by those of StarRocks; nothing where there are none. */
export function declarableLines(basis: Basis | undefined): readonly string[] {
  const names = basis?.declarable;
  return names === undefined ? [] : [`a program with other numbers can declare them in hello: ${names.join(', ')}`];
}

/** The same as a paragraph of a page. */
export function basisSentence(basis: Basis): string {
  return `This is ${[basisText(basis), ...declarableLines(basis)].join('; ')}.`;
}

/** One line for each way in which the target differs from StarRocks. */
export function noteLines({ properties }: Pick<CampaignResult, 'properties'>): readonly string[] {
  return properties.flatMap(({ id, notes = [] }) =>
    notes.map(({ kind, message, basis }) => {
      // The message of a law ends with its question, as JSON.
      const seen = plain(message.replace(/: [[{].*$/s, ''), 160);
      const parts = [
        `${id} (${kind}) differs from StarRocks, where ${basis.text}`,
        `seen: ${seen}`,
        ...declarableLines(basis),
      ];
      return parts.join('; ');
    }),
  );
}

/** How often a property declined to judge and why, to stand behind its promise; empty when it never did. */
export function skippedText({ skipped = {} }: PropertyResult): string {
  const reasons = Object.entries(skipped).map(([reason, times]) => `${reason}, ${counted(times, 'time')}`);
  return reasons.length === 0 ? '' : ` (declined: ${reasons.join('; ')})`;
}
