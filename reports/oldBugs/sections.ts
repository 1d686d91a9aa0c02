import { type CampaignResult, findingKey, harmRank, type OldBugResult, oldBugStatuses } from '../../engine/index.ts';
import { markdown, plain } from '../text.ts';

const titles: Readonly<Record<OldBugResult['status'], string>> = {
  'first seen': 'Old bugs seen for the first time',
  back: 'Old bugs that are back',
  gone: 'Old bugs that are gone',
  seen: 'Old bugs seen before',
  'not tried': 'Old bugs that could not be checked',
};

/** What has changed since the last run, or may have. */
export const changedStatuses: readonly OldBugResult['status'][] = ['first seen', 'back', 'gone', 'not tried'];

/** The old bugs by their status, a line for each, the most harmful first. */
export function oldBugSections(
  { baseline }: Pick<CampaignResult, 'baseline'>,
  statuses: readonly OldBugResult['status'][] = oldBugStatuses,
): readonly { readonly title: string; readonly lines: readonly string[] }[] {
  const bugs = (baseline?.oldBugs ?? []).toSorted((one, other) => harmRank(one) - harmRank(other));
  return statuses
    .map((status) => ({ title: titles[status], lines: bugs.filter((bug) => bug.status === status).map(lineOf) }))
    .filter(({ lines }) => lines.length > 0);
}

/**
 * Sections as blocks of Markdown.
 * @param heading what stands before a title, such as `##`
 */
export function oldBugBlocks(sections: ReturnType<typeof oldBugSections>, heading: string): readonly string[] {
  return sections.flatMap(({ title, lines }) => [
    `${heading} ${title}`,
    lines.map((line) => `- ${markdown(line)}`).join('\n'),
  ]);
}

function lineOf(bug: OldBugResult): string {
  const { status, harm, firstSeen, lastSeen, failsAs } = bug;
  const days = firstSeen === lastSeen ? `seen on ${firstSeen}` : `seen from ${firstSeen} to ${lastSeen}`;
  const details = [
    harm === undefined ? 'harm not measured' : `harm: ${harm.level}`,
    ...(status === 'first seen' ? [] : [days]),
    ...(failsAs === undefined ? [] : [`its fixture fails with "${findingKey(failsAs)}"`]),
  ];
  return plain(`${findingKey(bug)} (${details.join('; ')})`);
}
