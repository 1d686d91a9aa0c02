import { starrocks, starrocksSharedData } from '../extensions/cluster/containers/starrocks.ts';
import { renderBugs } from './bugs/render.ts';
import { renderAction } from './renderAction.ts';
import { renderContainers } from './renderContainers.ts';
import { renderFixedScenarios } from './renderFixedScenarios.ts';
import { renderLayers } from './renderLayers.ts';
import { renderMutants } from './renderMutants.ts';
import { renderProfiles } from './renderProfiles.ts';
import { renderFrontendProperties, renderProperties } from './renderProperties.ts';
import { renderRecognition, renderReleases } from './renderReleases.ts';
import { renderViews } from './renderViews.ts';
import { backendFixtureSchema } from './schemas/backendFixture.ts';
import { backupJobSchema } from './schemas/backupJob.ts';
import { caseShardFile } from './schemas/caseShard.ts';
import { comparisonSchemas } from './schemas/comparison.ts';
import { composeSchema } from './schemas/compose.ts';
import { containersSchema } from './schemas/containers.ts';
import { deviationsSchema } from './schemas/deviations.ts';
import { explanationSchema } from './schemas/explanation.ts';
import { faultsSchema } from './schemas/faults.ts';
import { findingSchemas } from './schemas/finding.ts';
import { fixtureSchema, lawSchema } from './schemas/fixtures.ts';
import { historySchema } from './schemas/history.ts';
import { journalSchema } from './schemas/journal.ts';
import { lawTypesSchema } from './schemas/lawTypes.ts';
import { partSchema } from './schemas/part.ts';
import { recordingSchema } from './schemas/recording.ts';
import { oldBugSchema, reportSchema } from './schemas/report.ts';
import { scenarioSchema } from './schemas/scenario.ts';
import { stdioAnswerSchema } from './schemas/stdioAnswer.ts';
import { stdioRequestSchema } from './schemas/stdioRequest.ts';
import { storeFileSchema } from './schemas/store.ts';
import { storeComparisonFile } from './schemas/storeComparison.ts';
import { systemFixtureSchema } from './schemas/systemFixture.ts';
import { watchSchema } from './schemas/watch.ts';

/** One page of the documentation, or a schema, that is made from the code. */
export interface GeneratedPage {
  /** Path from the repository's root. */
  readonly path: string;
  readonly render: () => string;
}

/** Every generated page. A new one is one more line here; `npm run docs` writes them and a test finds stale ones. */
export const generatedPages: readonly GeneratedPage[] = [
  { path: 'docs/starrocksManual/action.md', render: renderAction },
  { path: 'docs/starrocksManual/bugs.md', render: renderBugs },
  { path: 'docs/reference/fixedScenarios.md', render: renderFixedScenarios },
  { path: 'docs/starrocks/releases.md', render: renderReleases },
  { path: 'fixtures/deviations/habits/README.md', render: renderRecognition },
  { path: 'adapters/mutants/README.md', render: renderMutants },
  { path: 'docs/starrocks/profiles.md', render: renderProfiles },
  { path: 'docs/reference/properties.md', render: renderProperties },
  { path: 'docs/starrocksManual/properties.md', render: renderFrontendProperties },
  { path: 'docs/starrocksManual/views.md', render: renderViews },
  {
    path: 'docs/examples/containers/starrocks.yaml',
    render: () => renderContainers('starrocks', starrocks),
  },
  {
    path: 'docs/examples/containers/starrocks-shared-data.yaml',
    render: () => renderContainers('starrocks-shared-data', starrocksSharedData),
  },
  ...comparisonSchemas,
  storeComparisonFile,
  containersSchema,
  deviationsSchema,
  explanationSchema,
  faultsSchema,
  backendFixtureSchema,
  systemFixtureSchema,
  historySchema,
  backupJobSchema,
  storeFileSchema,
  composeSchema,
  fixtureSchema,
  lawSchema,
  lawTypesSchema,
  oldBugSchema,
  partSchema,
  caseShardFile,
  ...findingSchemas,
  journalSchema,
  recordingSchema,
  reportSchema,
  scenarioSchema,
  stdioAnswerSchema,
  stdioRequestSchema,
  watchSchema,
  // Users find it beside the other schemas, from where an adapter may not import.
  { path: 'adapters/stdio/stdio-answer.schema.json', render: stdioAnswerSchema.render },
  { path: 'tools/layers.json', render: renderLayers },
];
