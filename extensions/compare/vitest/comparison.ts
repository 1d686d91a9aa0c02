import { beforeAll, describe, test } from 'vitest';
import type { Adapter } from '../../../adapters/adapter.ts';
import { expectKnownOptions, type OptionNames } from '../../../model/util/options.ts';
import { withoutSecrets } from '../../../reports/redactor.ts';
import { plain } from '../../../reports/text.ts';
import { realTimers } from '../../../reports/vitest/realTimers.ts';
import { Violation } from '../../../reports/vitest/violation.ts';
import { readAcceptedChanges } from '../files/accepted.ts';
import { type ComparisonOptions, type ComparisonResult, gateVerdict } from '../index.ts';
import { entriesOf } from '../reports/entries.ts';
import { openComparisonFolder, writeComparison } from '../reports/folder.ts';
import { entryText } from '../reports/plainText.ts';
import { readRecordedBase } from '../reports/recordedBase.ts';
import { verdictLine } from '../reports/words.ts';

const TIMEOUT_MS = 600_000;

/** An adapter, or a function that opens one. What a function has opened is closed after the comparison. */
type Source = Adapter | (() => Adapter | Promise<Adapter>);

/** What `comparison` compares. */
export interface ComparisonSettings extends Omit<ComparisonOptions, 'base' | 'target' | 'accepted'> {
  /** A text is the file of a recorded base. */
  readonly base: Source | string;
  readonly target: Source;
  /** A file of accepted changes. */
  readonly accept?: string;
  /** The folder for the report; none is written when absent. */
  readonly out?: string;
  /** Whether an untried change of a frontend fails. When absent, it does so in the code of the kit's five subjects. */
  readonly failUnchecked?: boolean;
  readonly timeoutMs?: number;
}

const settingNames: OptionNames<ComparisonSettings> = {
  base: true,
  target: true,
  accept: true,
  out: true,
  failUnchecked: true,
  timeoutMs: true,
  profile: true,
  suites: true,
  seed: true,
  runs: true,
  length: true,
  timeLimitMs: true,
  fixedBugs: true,
  shrinkExecutions: true,
  upgrade: true,
  bail: true,
  confirm: true,
  overtimeMs: true,
  hardLimitMs: true,
  onProgress: true,
  onFinding: true,
  onStart: true,
  onActivity: true,
  onExtra: true,
};

/** Declares two tests that share one comparison. Both fail when there is no verdict. */
export function comparison(settings: ComparisonSettings): void {
  expectKnownOptions('comparison()', settings, settingNames);
  describe('comparison', () => {
    let result: ComparisonResult;
    beforeAll(
      async () => {
        using _timers = realTimers();
        using _folder = settings.out === undefined ? undefined : openComparisonFolder(settings.out);
        result = await withoutSecrets(() => compared(settings));
        if (settings.out !== undefined) writeComparison(settings.out, result);
      },
      settings.timeoutMs ?? TIMEOUT_MS + (settings.timeLimitMs ?? 0),
    );
    test('the target keeps every promise that the base keeps', { retry: 0 }, () =>
      expectNone(result, true, settings.out),
    );
    test('no other behaviour has changed', { retry: 0 }, () => {
      expectNone(result, false, settings.out);
      if (settings.failUnchecked === undefined) expectChecked(result);
    });
    if (settings.failUnchecked === true)
      test('the change was checked', { retry: 0 }, () => expectChecked(result, true));
  });
}

async function compared({ base, target, accept, ...options }: ComparisonSettings): Promise<ComparisonResult> {
  // Most users of `tabletproof/vitest` compare nothing.
  const { compareBuilds } = await import('../compare.ts');
  const accepted = accept === undefined ? [] : readAcceptedChanges(accept);
  const against = (opened: ComparisonOptions['base']) =>
    using(target, (adapter) => compareBuilds({ ...options, accepted, base: opened, target: adapter }));
  return typeof base === 'string' ? against(readRecordedBase(base)) : using(base, against);
}

async function using<T>(source: Source, work: (adapter: Adapter) => Promise<T>): Promise<T> {
  if (typeof source !== 'function') return work(source);
  const adapter = await source();
  return work(adapter).finally(() => (adapter.mode === 'async' ? adapter.close() : undefined));
}

function expectChecked(result: ComparisonResult, failUnchecked?: boolean): void {
  if (gateVerdict(result, failUnchecked) !== result.verdict) throw new Violation(plain(verdictLine(result)));
}

function expectNone(result: ComparisonResult, areViolations: boolean, out: string | undefined): void {
  const entries = entriesOf(result, out).filter(({ severity }) => (severity === 'violation') === areViolations);
  const texts = entries.flatMap((entry) => [entryText(entry), ...entry.commands.map(({ line }) => line)]);
  if (result.verdict === 'unknown') texts.push(plain(verdictLine(result)));
  if (texts.length > 0) throw new Violation(texts.join('\n\n'));
}
