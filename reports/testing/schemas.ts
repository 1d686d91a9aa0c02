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
