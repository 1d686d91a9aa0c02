import { jsonText } from '../../fixtures/write.ts';
import { type Described, described } from '../../model/util/schema.ts';

/** The file of a schema, as `npm run docs` writes it. */
export function schemaFile(name: string, title: string, ...schema: Described<never>) {
  const { json, defs } = described(...schema);
  const head = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    $id: `urn:tabletproof:schema:${name}:1`,
    $comment: 'Made by `npm run docs`.',
  };
  return {
    path: `fixtures/schemas/${name}.schema.json`,
    render: () => jsonText({ ...head, title, ...json, $defs: defs }),
  };
}
