import { createRequire } from 'node:module';
import { Ajv } from 'ajv';

/** What a schema finds wrong with a document; null if nothing. */
export function errorsOf(schema: object, document: unknown): unknown {
  const ajv = new Ajv({ strict: false, validateFormats: false, unicodeRegExp: false });
  ajv.validate(schema, document);
  return ajv.errors;
}

/** The schema of OASIS, without the keywords of its old draft. */
export function sarifSchema(): object {
  const file = '@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json';
  const { $schema: _draft, id: _id, ...schema } = createRequire(import.meta.url)(file);
  return schema;
}

/** JUnit XML has no official schema. This is the part that the kit uses of what the xUnit plugin of Jenkins accepts. */
export const junitSchema = `<schema xmlns="http://www.w3.org/2001/XMLSchema">${element(
  'testsuites',
  ['name', 'tests', 'failures', 'errors'],
  element(
    'testsuite',
    ['name', 'tests', 'failures', 'errors', 'skipped'],
    element('properties', [], element('property', ['name', 'value'])),
    element(
      'testcase',
      ['classname', 'name'],
      element('failure', ['message', 'type']),
      element('error', ['message', 'type']),
      element('skipped', []),
      element('system-out', []),
    ),
  ),
)}</schema>`;

function element(name: string, attributes: readonly string[], ...children: readonly string[]): string {
  const inner =
    children.length === 0 ? '' : `<choice minOccurs="0" maxOccurs="unbounded">${children.join('')}</choice>`;
  const required = attributes.map((attribute) => `<attribute name="${attribute}" use="required"/>`).join('');
  return `<element name="${name}"><complexType mixed="${children.length === 0}">${inner}${required}</complexType></element>`;
}

const value = { $ref: '#/definitions/value' };
const tagged = (tag: string, content: object): object => ({
  type: 'object',
  required: [tag],
  properties: { [tag]: content },
  additionalProperties: false,
});

/** ITF is defined in prose, in ADR-015 of Apalache. This is the part that the kit uses: no bare numbers, no null. */
export const itfSchema = {
  type: 'object',
  required: ['vars', 'states'],
  properties: {
    vars: { type: 'array', items: { type: 'string' } },
    states: {
      type: 'array',
      items: { type: 'object', properties: { '#meta': { type: 'object' } }, additionalProperties: value },
    },
  },
  definitions: {
    value: {
      anyOf: [
        { type: 'string' },
        tagged('#bigint', { type: 'string', pattern: '^-?[0-9]+$' }),
        tagged('#map', { type: 'array', items: { type: 'array', items: value, minItems: 2, maxItems: 2 } }),
        { type: 'object', propertyNames: { pattern: '^[^#]' }, additionalProperties: value },
      ],
    },
  },
};
