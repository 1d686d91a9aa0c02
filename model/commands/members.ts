/** The schemas of names and values that several commands have. */

import { between, listOf, matching, named, oneOf, optional, text } from '../util/schema.ts';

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

export const onPartitions = { table: tableName, partitions: optional(names) };
export const onTablet = { table: tableName, partition: name, bucket: between(0, 65_536) };
export const onReplica = { ...onTablet, backend: name };
export const ordinal = between(1, 100_000);
