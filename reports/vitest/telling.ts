import type { PropertyResult } from '../../properties/campaign/index.ts';
import type { Findings } from '../findings.ts';
import { storyText } from '../story/plainText.ts';
import { plain } from '../text.ts';

/** How a property ended, as a test says it. */
export type Ending = { readonly kind: 'pass' } | { readonly kind: 'skip' | 'fail'; readonly why: string };

/**
 * How the test of a property ends: a failure fails, and so does a MUST that could not be judged or never was; a SHOULD is skipped
 * then, and so is what is known.
 *
 * @param id the property.
 * @param judged what the campaign gave.
 */
export function endingOf(id: string, judged: Findings): Ending {
  const property = judged.result.properties.find((each) => each.id === id);
  if (property === undefined) return { kind: 'skip', why: 'not judged: the system has no clusters of this kind' };
  if (property.tolerated === true) return { kind: 'skip', why: `known: ${whyKnown(property, judged)}` };
  switch (property.verdict) {
    case 'pass':
      return { kind: 'pass' };
    case 'fail':
      return { kind: 'fail', why: failuresOf(id, judged) };
    case 'unknown':
    case 'vacuous': {
      const why = `${property.verdict}: ${plain(property.reason ?? 'no reason was given')}`;
      return { kind: property.level === 'must' ? 'fail' : 'skip', why };
    }
    default:
      return property.verdict satisfies never;
  }
}

function whyKnown({ id }: PropertyResult, { result: { deviations } }: Findings): string {
  const known = (deviations?.known ?? []).filter(({ property, seen }) => property === id && seen);
  const notJudged = (deviations?.notJudged ?? []).filter(({ property }) => property === id);
  return [...known, ...notJudged].map(({ reason }) => plain(reason)).join('; ');
}

function failuresOf(id: string, { stories }: Findings): string {
  return stories
    .filter(({ counterexample }) => counterexample.property === id && counterexample.tolerated !== true)
    .map((story) => `${plain(story.counterexample.kind)}\n${storyText(story)}`)
    .join('\n\n');
}
