import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, expectTypeOf, test } from 'vitest';
import {
  type Cases,
  closed,
  count,
  type Members,
  named,
  oneOf,
  optional,
  tagged,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

interface Disk {
  readonly medium: 'HDD' | 'SSD';
  readonly bytes?: number;
}

type Fault = { readonly do: 'fill'; readonly disk: Disk } | { readonly do: 'heal' };

const medium = oneOf(['HDD', 'SSD']);
const members = { medium, bytes: optional(count) };
const fill = ['Fills a disk.', { disk: named('disk', closed<Disk>(members)) }] as const;

test('the compiler refuses a schema that has fallen behind its type', () => {
  expectTypeOf(members).toExtend<Members<Disk>>();
  expectTypeOf({ medium }).not.toExtend<Members<Disk>>();
  expectTypeOf({ medium, bytes: count }).not.toExtend<Members<Disk>>();
  expectTypeOf({ ...members, medium: optional(medium) }).not.toExtend<Members<Disk>>();
  expectTypeOf({ ...members, medium: oneOf(['HDD']) }).not.toExtend<Members<Disk>>();
  expectTypeOf({ medium, bytes: optional(text(8)) }).not.toExtend<Members<Disk>>();
  expectTypeOf({ fill }).not.toExtend<Cases<Fault, 'do'>>();
});

test.each([
  [{ do: 'heal' }, true],
  [{ do: 'fill', disk: { medium: 'SSD' } }, true],
  [{ do: 'fill', disk: { bytes: 1 } }, false],
  [{ do: 'fill', disk: { medium: 'SSD', bytes: -1 } }, false],
  [{ do: 'heal', disk: { medium: 'SSD' } }, false],
  [{ do: 'break' }, false],
])('%j fits: %s', (value, fits) => {
  const fault = tagged<Fault, 'do'>('do', { fill, heal: ['Ends it.', {}] });
  const schema = JSON.parse(schemaFile('fault', 'Fault', fault).render());
  expect(new Ajv2020({ strict: true, discriminator: true }).validate(schema, value)).toBe(fits);
});

test('one name cannot stand for two schemas', () => {
  expect(() => closed<Disk>({ medium: named('it', medium), bytes: optional(named('it', count)) })).toThrow(
    'two schemas are named it',
  );
});
