import type { Check, Transcript } from '../../adapters/adapter.ts';
import type { Witness } from '../../engine/index.ts';
import { checkOf } from '../../properties/incidents.ts';
import { lastingHarmText, timingsText } from '../story/harm.ts';
import { citationMarkdown, exceptionBlocks } from '../story/markdown.ts';
import { mentions } from '../story/names.ts';
import { notShrunk, type Story } from '../story/story.ts';
import { capitalized, codeBlock, markdown, markdownTable } from '../text.ts';
import { scriptLines } from './steps.ts';

/** What stands before the kind in a title, and how to see without the kit what a check has seen. */
const byCheck: Partial<Record<Check, readonly [title: string, how: string]>> = {
  exception: ['', 'If `fe.log` does not have it, a breakpoint on that exception shows it.'],
  leak: ['', 'Whoever asks for that lock in a conflicting mode then waits.'],
  upgrade: ['', 'A breakpoint in the innermost frame shows it.'],
  deadlock: ['', 'A thread dump (`jstack`) shows these stacks.'],
  follower: [
    'Wrong after a replay of the journal: ',
    'To see it, look at a follower, or restart the frontend before its next checkpoint.',
  ],
  image: [
    'Wrong after a checkpoint: ',
    'To see it, run `ALTER SYSTEM CREATE IMAGE`, wait for the image, and restart the frontend.',
  ],
  restore: ['Wrong after a restore: ', 'To see it, compare the restored cluster with the original one.'],
};

/** `bug-report.md` of a finding that a stepped frontend has confirmed, for people who do not have the kit; undefined for any other. */
export function steppedBugReport(story: Story): string | undefined {
  const { counterexample, citations, expected, seen } = story;
  const { evidence, transcript, kind, harm, shrinkExecutions } = counterexample;
  if (transcript === undefined || evidence.form === 'law') return undefined;
  const check = checkOf(counterexample);
  const [title = '', how] = (check && byCheck[check]) ?? [];
  const blocks = [
    `# ${capitalized(title + markdown(check === undefined ? `${kind}: ${seen}` : kind))}`,
    '## Steps to reproduce',
    `Times count from step 1. Ids and addresses are those of the tested cluster.${shrinkExecutions === 0 ? ` The scenario is ${notShrunk}.` : ''}`,
    codeBlock('sql', scriptLines(evidence, transcript)),
    ...idBlocks(story, evidence, transcript),
    '## Expected behavior',
    `${capitalized(markdown(expected))}.`,
    ...citations.map(citationMarkdown),
    '## Real behavior',
    `Seen: ${markdown(seen)}`,
    ...(how === undefined ? [] : [how]),
    ...exceptionBlocks(story),
    '## Harm',
    harm === undefined ? 'Not measured.' : `${capitalized(markdown(lastingHarmText(harm)))}.`,
    '## StarRocks version',
    ...environmentBlocks(story, transcript),
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** The ids that the statements or the message hold, with the names that the steps use. */
function idBlocks({ counterexample }: Story, { timeline }: Witness, { statements }: Transcript): string[] {
  const text = [counterexample.message, ...statements.flat().map(({ sql }) => sql)].join(' ');
  const rows = (timeline?.aliases ?? [])
    .filter(({ id }) => mentions(text, id))
    .map(({ name, noun, id }) => [name, `${noun} ${id}`].map(markdown));
  return rows.length === 0 ? [] : [markdownTable(['name', 'on the cluster'], rows)];
}

function environmentBlocks({ counterexample }: Story, { version, configuration }: Transcript): string[] {
  const { property, withDefaultTimings } = counterexample;
  const timings =
    withDefaultTimings === undefined ? 'was not tried with other settings than these' : timingsText(withDefaultTimings);
  return [
    `Frontend ${markdown(version)}, on a virtual clock, with simulated backends or compute nodes. ` +
      `Found by tabletproof (property ${markdown(property)}), and confirmed on a fresh JVM. It ${timings}.`,
    '<details><summary>Added to fe.conf</summary>',
    codeBlock('properties', configuration),
    '</details>',
  ];
}
