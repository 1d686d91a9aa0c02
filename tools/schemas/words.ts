/** The names and values that several schemas have. */

import type { Command, Scenario, Topology } from '../../model/scenario.ts';
import { listOf, matching, named, oneOf, optional, ref, text } from '../../model/util/schema.ts';

export const name = named(
  'name',
  'A symbolic name, for example b1, p1 or l3.',
  matching('^[A-Za-z_][A-Za-z0-9_-]{0,63}$'),
);

export const tableName = named(
  'tableName',
  'A table, if need be with its database.',
  matching('^([A-Za-z_][A-Za-z0-9_-]{0,63}\\.)?[A-Za-z_][A-Za-z0-9_-]{0,63}$'),
);

export const names = named('names', listOf(name, 4_096));

export const word = named('word', 'A value as a client writes it; a target may refuse it.', text(256));

export const host = named(
  'host',
  'A host name or address.',
  matching('^[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$'),
);

export const location = named(
  'location',
  'A folder in an object store, for example s3://bucket/cluster, with or without a slash at its end.',
  matching('^[a-z][a-z0-9+.-]{0,15}://[A-Za-z0-9][A-Za-z0-9.-]{0,62}(/[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}){0,8}/?$'),
);

export const medium = oneOf(['HDD', 'SSD']);

export const clause = named('clause', 'A clause of the specification.', matching('^[RS][0-9]{2}$'));

export const property = named('property', 'The id of a property.', matching('^[A-Za-z][A-Za-z0-9_-]{0,31}$'));

export const schemaLink = optional('Where this schema lies; for editors.', text(1_024));

export const scenario = ref<Scenario>('urn:tabletproof:schema:scenario:1');
export const topology = ref<Topology>('urn:tabletproof:schema:scenario:1#/$defs/topology');
export const command = ref<Command>('urn:tabletproof:schema:scenario:1#/$defs/command');
