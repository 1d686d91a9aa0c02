import { starrocks, starrocksSharedData } from '../adapters/containers/starrocks.ts';
import { renderContainers } from './renderContainers.ts';
import { renderHabits } from './renderHabits.ts';
import { renderLawSchema } from './renderLawSchema.ts';
import { renderMutants } from './renderMutants.ts';
import { renderPartSchema } from './renderPartSchema.ts';
import { renderProfiles } from './renderProfiles.ts';
import { renderProperties } from './renderProperties.ts';
import { renderRecordingSchema } from './renderRecordingSchema.ts';
import { renderRooms } from './renderRooms.ts';
import { renderViews } from './renderViews.ts';
import { comparisonSchemas } from './schemas/comparison.ts';
import { renderExplanationSchema } from './schemas/explanation.ts';
import { renderReportSchema } from './schemas/report.ts';
import { renderScenarioSchema } from './schemas/scenario.ts';
import { renderStdioAnswerSchema } from './schemas/stdioAnswer.ts';

/** One page of the documentation, or a schema, that is made from the code. */
export interface GeneratedPage {
  /** Path from the repository's root. */
  readonly path: string;
  readonly render: () => string;
}

/** Every generated page. A new one is one more line here; `npm run docs` writes them and a test finds stale ones. */
export const generatedPages: readonly GeneratedPage[] = [
  { path: 'docs/habits.md', render: renderHabits },
  { path: 'docs/internals/mutants.md', render: renderMutants },
  { path: 'docs/internals/profiles.md', render: renderProfiles },
  { path: 'docs/properties.md', render: renderProperties },
  { path: 'docs/views.md', render: renderViews },
  {
    path: 'docs/examples/containers/starrocks.yaml',
    render: () => renderContainers('starrocks', starrocks),
  },
  {
    path: 'docs/examples/containers/starrocks-shared-data.yaml',
    render: () => renderContainers('starrocks-shared-data', starrocksSharedData),
  },
  ...comparisonSchemas,
  { path: 'fixtures/schemas/explanation.schema.json', render: renderExplanationSchema },
  { path: 'fixtures/schemas/law-types.schema.json', render: renderLawSchema },
  { path: 'fixtures/schemas/part.schema.json', render: renderPartSchema },
  { path: 'fixtures/schemas/recording.schema.json', render: renderRecordingSchema },
  { path: 'fixtures/schemas/report.schema.json', render: renderReportSchema },
  { path: 'fixtures/schemas/scenario.schema.json', render: renderScenarioSchema },
  { path: 'fixtures/schemas/stdio-answer.schema.json', render: renderStdioAnswerSchema },
  // Users find it beside the other schemas, from where an adapter may not import.
  { path: 'adapters/stdio/stdio-answer.schema.json', render: renderStdioAnswerSchema },
  { path: 'tools/rooms.json', render: renderRooms },
];
