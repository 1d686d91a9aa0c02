/** The names and values that several commands of a scenario have. */
import { described, listOf, matching, named, oneOf, text } from './typed.ts';

export const name = named(
  'name',
  described('A symbolic name, for example b1, p1 or l3.', matching('^[A-Za-z_][A-Za-z0-9_-]{0,63}$')),
);

export const tableName = named(
  'tableName',
  described(
    'A table, if need be with its database.',
    matching('^([A-Za-z_][A-Za-z0-9_-]{0,63}\\.)?[A-Za-z_][A-Za-z0-9_-]{0,63}$'),
  ),
);

export const names = named('names', listOf(name, 4_096));

export const word = named('word', described('A value as a client writes it; a target may refuse it.', text(256)));

export const host = named(
  'host',
  described('A host name or address.', matching('^[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$')),
);

export const location = named(
  'location',
  described(
    'A folder in an object store, for example s3://bucket/cluster, with or without a slash at its end.',
    matching('^[a-z][a-z0-9+.-]{0,15}://[A-Za-z0-9][A-Za-z0-9.-]{0,62}(/[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}){0,8}/?$'),
  ),
);

export const medium = oneOf(['HDD', 'SSD']);
