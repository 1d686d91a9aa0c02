import { Document, isCollection, visit } from 'yaml';
import { refined } from '../../../adapters/documents/document.ts';
import { parseYaml } from '../../../adapters/documents/yaml.ts';
import { type FileForm, readAs } from '../../../fixtures/fileForm.ts';
import schema from '../../../fixtures/schemas/accepted.schema.json' with { type: 'json' };
import { checkOf } from '../../../fixtures/schemas.ts';
import { scenarioFlaws } from '../../../fixtures/sense.ts';
import type { Acceptance } from '../index.ts';

/** As in `schemas/accepted.schema.json`. */
export interface AcceptedDocument {
  readonly kind: 'tabletproof-accepted';
  readonly version: 1;
  /** Null once the last entry was deleted. */
  readonly accepted: readonly Acceptance[] | null;
}

const checkForm = checkOf<AcceptedDocument>(schema);

/** A file of accepted changes. */
export const acceptedFile: FileForm<readonly Acceptance[]> = {
  parse: parseYaml,
  check: (value) => refined(checkForm(value), flawsIn, ({ accepted }) => accepted ?? []),
};

function flawsIn({ accepted }: AcceptedDocument) {
  return (accepted ?? []).flatMap(({ example }, nth) =>
    example ? scenarioFlaws(example.scenario, `/accepted/${nth}/example/scenario`) : [],
  );
}

/**
 * Reads a file of accepted changes.
 *
 * @throws MissingInputError when there is no such file or it cannot be read.
 * @throws DataError when it is not right.
 */
export function readAcceptedChanges(path: string): readonly Acceptance[] {
  return readAs(acceptedFile, path);
}

/** The text of such a file, with three lines for each entry. */
export function acceptedText(accepted: readonly Acceptance[]): string {
  const content: AcceptedDocument = { kind: 'tabletproof-accepted', version: 1, accepted };
  const document = new Document(content, { aliasDuplicateObjects: false });
  document.commentBefore = ' Keep the entries that you accept, and pass this file to tabletproof compare --accept.';
  visit(document, {
    Pair: (_, { key, value }) => {
      if (String(key) === 'example' && isCollection(value)) value.flow = true;
    },
  });
  return document.toString({
    lineWidth: 0,
    flowCollectionPadding: false,
    defaultStringType: 'QUOTE_DOUBLE',
    defaultKeyType: 'PLAIN',
  });
}
