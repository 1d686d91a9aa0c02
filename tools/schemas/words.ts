/** The names and values that several schemas have. */

import type { Command, Scenario, Topology } from '../../model/scenario.ts';
import { matching, named, optional, ref, text } from '../../model/util/schema.ts';

export const clause = named('clause', 'A clause of the specification.', matching('^[RS][0-9]{2}$'));

export const property = named('property', 'The id of a property.', matching('^[A-Za-z][A-Za-z0-9_-]{0,31}$'));

export const schemaLink = optional('Where this schema lies; for editors.', text(1_024));

export const scenario = ref<Scenario>('urn:tabletproof:schema:scenario:1');
export const topology = ref<Topology>('urn:tabletproof:schema:scenario:1#/$defs/topology');
export const command = ref<Command>('urn:tabletproof:schema:scenario:1#/$defs/command');

/** As `YYYY-MM-DD`. */
export const day = matching('^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$');
