import { listOf, optional, text } from '../../model/util/schema.ts';

const name = text(1_000);

/** The members of what a failure is about. */
export const subjectMembers = {
  tablet: optional('The id of a tablet.', name),
  backend: optional('The id of a backend. With a tablet it names a replica.', name),
  path: optional('The hash of a storage path of that backend.', name),
  table: optional('The name of a table.', name),
  load: optional('The label of a load.', name),
  job: optional('A snapshot job, by the name of its snapshot.', name),
};

/** The tablets that a load writes, a query reads or a count includes. */
export const tabletsOfSubject = optional(listOf(name));
