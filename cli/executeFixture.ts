import { fileURLToPath } from 'node:url';
import type { Adapter } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { designIn, profileNameOf } from '../fixtures/documents.ts';
import { expectProfile, readReplayable } from '../fixtures/read.ts';
import { type ReplayResult, replayAny } from '../fixtures/replay.ts';
import { withDesign } from '../model/design.ts';
import { allProperties } from '../properties/catalog.ts';
import { type CustomProperty, customProperties } from '../properties/custom/index.ts';
import { withoutSecrets } from '../reports/redactor.ts';
import { replayCompared } from './library.ts';

/**
 * Replays one file in a test: a fixture, a bare scenario or a broken law.
 *
 * @param source the file.
 * @param adapter the system to judge; the in-memory reference under the file's profile when it is not given.
 * @param custom checked beside the properties of the kit.
 * @throws MissingInputError when the file cannot be read.
 * @throws DataError when it holds nothing that can be replayed.
 */
export async function executeFixture(
  source: string | URL,
  adapter?: Adapter,
  custom: readonly CustomProperty[] = [],
): Promise<ReplayResult> {
  const path = source instanceof URL ? fileURLToPath(source) : source;
  const replayable = readReplayable(path);
  const profile = expectProfile(adapter?.profile ?? profileNameOf(replayable), path, '/profile');
  return withoutSecrets(() =>
    replayAny(
      replayable,
      adapter ?? memoryAdapter(withDesign(profile, designIn(replayable))),
      [...allProperties, ...customProperties(custom)],
      profile,
      undefined,
      replayCompared,
    ),
  );
}
