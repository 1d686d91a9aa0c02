import { systemFixture } from '../../extensions/systems/runner/fixture.ts';
import { schemaFile } from './file.ts';

export const systemFixtureSchema = schemaFile(
  'system-fixture',
  'System fixture',
  'A scenario for `replay --target system:FILE`.',
  systemFixture.schema,
);
