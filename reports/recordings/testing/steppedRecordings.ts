import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stubStepping } from '../../../adapters/testing/doubles.ts';
import type { Failure } from '../../../engine/index.ts';
import { judgeOf, type KnownDeviation, runAsync } from '../../../engine/index.ts';
import { deviationsOf } from '../../../fixtures/deviations/habits/catalog.ts';
import { entriesFor } from '../../../fixtures/deviations/stepped.ts';
import { readRecordedLines } from '../../../fixtures/runs/read.ts';
import { profileNamed, profiles } from '../../../model/profile.ts';
import { propertiesOf } from '../../../properties/catalog.ts';
import { incidentProperties } from '../../../properties/incidents.ts';
import { missingFor, type Property } from '../../../properties/questions/index.ts';
import { replayingAdapter, scenarioOf } from '../runs/adapter.ts';

const folder = fileURLToPath(new URL('../../../fixtures/frontends/stepped', import.meta.url));
const EXTENSION = '.jsonl.gz';

/** What a release is excused for when it is stepped. */
export function steppedDeviationsOf(release = profiles['starrocks-main']) {
  return entriesFor('frontend:fe?clock=virtual', deviationsOf(release)).filter(({ onlyThere }) => onlyThere !== true);
}

/** The names of all recorded scenarios of a stepped frontend. */
export function steppedRecordings(): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return files.filter((file) => file.endsWith(EXTENSION)).map((file) => file.slice(0, -EXTENSION.length));
}

/**
 * All that fails in one of them, known or not.
 *
 * @param given what is known; the list of the recorded release when absent.
 * @param more properties to judge by, beside those of the kit.
 */
export async function failuresIn(
  name: string,
  given?: readonly KnownDeviation[],
  more: readonly Property[] = [],
): Promise<readonly Failure[]> {
  const recording = readRecordedLines(join(folder, name + EXTENSION));
  if (recording.form !== 'campaign' || recording.runs[0] === undefined) throw new Error('it holds no scenario');
  const known = given ?? steppedDeviationsOf(profileNamed(recording.head.target.split('release=')[1] ?? ''));
  const adapter = { ...replayingAdapter(recording), stepping: stubStepping };
  const judged = [...propertiesOf(recording.head.suites), ...incidentProperties].filter(
    (each) => missingFor(each, adapter).length === 0,
  );
  const judge = judgeOf({ adapter, profile: recording.profile, known }, [...judged, ...more]);
  await runAsync(adapter, scenarioOf(recording, recording.runs[0]), judge);
  return judge.failures;
}
