/** What a campaign says while vitest waits for it: how far it has come, and each failure as soon as it is shrunk. */
import type { CampaignOptions, Counterexample, Progress } from '../../engine/index.ts';
import { isUnexcused } from '../../engine/index.ts';
import { allProperties } from '../../properties/catalog.ts';
import { failureTitle } from '../story/kinds.ts';
import { labelledText } from '../story/plainText.ts';
import { storyOf } from '../story/story.ts';
import { counted, plain } from '../text.ts';

/** A shorter run says nothing, and a longer one speaks this often. */
const PROGRESS_MS = 5_000;

/** The same campaign, which tells of its progress. */
export function withProgress(options: CampaignOptions, say: (text: string) => void): CampaignOptions {
  const startMs = performance.now();
  let nextMs = startMs + PROGRESS_MS;
  const sayNowAndThen = (text: () => string): void => {
    const nowMs = performance.now();
    if (nowMs < nextMs) return;
    nextMs = nowMs + PROGRESS_MS;
    say(`after ${Math.round((nowMs - startMs) / 1000)} s: ${plain(text())}`);
  };
  const sayShrunk = (counterexample: Counterexample): void => {
    if (!isUnexcused(options, counterexample)) return;
    const property = [...options.properties, ...allProperties].find(({ id }) => id === counterexample.property);
    const story = storyOf(counterexample, property?.title ?? '', undefined);
    say(`found: ${plain(failureTitle(counterexample))}\n${labelledText(story)}`);
  };
  return {
    ...options,
    onProgress: (progress) => sayNowAndThen(() => progressText(progress)),
    onCounterexample: (counterexample) => sayNowAndThen(() => bestText(counterexample)),
    // With `bail` the tests tell it a moment later.
    ...(options.bail !== true && { onShrunk: sayShrunk }),
  };
}

function progressText({ phase, done, of, failures }: Progress): string {
  if (phase === 'shrinking') return `shrinking finding ${done + 1} of ${of}`;
  return `${done} of ${of} ${phase} checked, ${counted(failures, 'finding')}`;
}

function bestText(counterexample: Counterexample): string {
  const { evidence } = counterexample;
  const length = evidence.form === 'law' ? '' : ` in ${counted(evidence.scenario.commands.length, 'command')}`;
  return `found${length}: ${failureTitle(counterexample)}`;
}
