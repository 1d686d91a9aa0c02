import { releaseOf } from '../adapters/starrocks/live/profileInForce.ts';
import { startFrontend } from '../cli/startFrontend.ts';
import { newJudge, runAsync } from '../engine/index.ts';
import { readFixture } from '../fixtures/read.ts';
import { createRecordingFile } from '../fixtures/runs/file.ts';
import { profiles } from '../model/profile.ts';
import { incidentProperties } from '../properties/incidents.ts';
import { recordedAdapter } from '../reports/recordings/runs/record.ts';
import { version } from '../reports/version.ts';

/*
 * Records fixtures on a stepped frontend, as those in `fixtures/frontends/stepped` are.
 * Run: node tools/recordStepped.ts FOLDER_OF_THE_FRONTEND[?timings=default] FIXTURE RECORDING [FIXTURE RECORDING...]
 */

const [place = '', ...files] = process.argv.slice(2);
const [folder = '', query] = place.split('?');
const documented = profiles['documented-3.4'];
const hasDefaultTimings = query === 'timings=default';
const adapter = await startFrontend(folder, {
  clock: 'virtual',
  profile: documented,
  hasDefaultTimings,
  mustBeConfined: true,
});
const profile = adapter.inForce ?? documented;

async function record(fixture: string, recording: string): Promise<void> {
  const { write, end } = createRecordingFile(recording);
  write({
    ...{ kind: 'tabletproof-recording', version: 1, kit: version, profile: profile.name, seed: 1 },
    target: `frontend:./output/fe?release=${releaseOf(adapter.version) ?? 'starrocks-main'}`,
    suites: ['replication', 'operations', 'balancing'],
    startedAt: new Date().toISOString(),
  });
  write({ capabilities: [...adapter.capabilities], inForce: { ...profile } });
  await runAsync(recordedAdapter(adapter, write), readFixture(fixture).scenario, newJudge(incidentProperties, profile));
  end();
}

try {
  for (let nth = 0; nth + 1 < files.length; nth += 2) await record(files[nth] ?? '', files[nth + 1] ?? '');
} finally {
  await adapter.close();
}
