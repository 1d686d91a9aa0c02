/** Replays files on a target with its own kind of case. */

import { parseJson } from '../../adapters/documents/json.ts';
import type { Failure } from '../../engine/search/index.ts';
import { readAs } from '../../fixtures/fileForm.ts';
import type { ReplayFailure, ReplayResult } from '../../fixtures/replay.ts';
import { replayCase } from '../../reports/cases/replay.ts';
import { caseTables } from '../../reports/cases/text.ts';
import { alignedTable } from '../../reports/formats/alignedTable.ts';
import { untilInterrupt } from '../interrupt.ts';
import type { ProgressLine, Terminal } from '../progress.ts';
import { inSession, type Session, withSession } from './session.ts';
import { type CaseTargetEntry, nameAfterScheme } from './targets.ts';

type ReplayedFile = ReplayResult & { readonly path: string; readonly trace?: string };

interface Options {
  readonly target: string;
  readonly trace?: boolean;
  /** When absent, the files decide. */
  readonly simulate?: boolean;
}

/** Gives undefined after Ctrl-C. A caller without a terminal handles interrupts itself. */
export async function replayCases(
  entry: CaseTargetEntry,
  paths: readonly string[],
  { target, trace, simulate }: Options,
  { terminal, progress }: { readonly terminal?: Terminal; readonly progress?: ProgressLine },
): Promise<readonly ReplayedFile[] | undefined> {
  const { kind } = await entry.load();
  const form = { parse: parseJson, check: kind.fixture.check };
  const inputs = paths.map((path) => ({ path, fixture: readAs(form, path) }));
  const cases = inputs.map(({ fixture }) => fixture.scenario);

  async function replayIn({ open, signal }: Session): Promise<readonly ReplayedFile[] | undefined> {
    let attempt = '';
    const onStep = (text: string): void => progress?.show(`${attempt}: ${text}`);
    const opened = await open(nameAfterScheme(target, entry), { purpose: 'replay', cases, onStep, simulate });
    const results: ReplayedFile[] = [];
    for (const { path, fixture } of inputs) {
      let attempts = 0;
      const onCase = (): void => {
        attempts += 1;
        attempt = `${path}, attempt ${attempts}`;
        progress?.show(attempt);
      };
      const replaying = replayCase(kind, opened, fixture, { signal, onCase });
      const replayed = await untilInterrupt(signal, replaying, () => undefined);
      if (replayed === undefined) return undefined;
      const { verdict, failures, notes, reason = failures[0]?.message, description } = replayed;
      const tables = trace ? caseTables(description).map((table) => alignedTable(...table)) : [];
      results.push({
        path,
        verdict,
        failures: failures.map(withoutCommand),
        notes: notes.map(withoutCommand),
        ...(reason !== undefined && { reason }),
        ...(trace && { trace: tables.join('\n\n') }),
      });
    }
    return results;
  }
  return terminal ? withSession(kind, replayIn) : inSession(kind, new AbortController().signal, replayIn);
}

function withoutCommand(failure: Failure): ReplayFailure {
  return { ...failure, index: -1 };
}
