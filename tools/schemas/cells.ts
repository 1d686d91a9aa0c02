/** The values and limits that several parts of a program's answer have. */
import { between, count, matching, named, orNull, text } from '../../model/util/schema.ts';

/** The longest list of backends, tables and the like. */
export const SOME = 4_096;
/** The longest list of tablets, tasks, rows and the like. */
export const MANY = 100_000;

export const signed = between(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
export const countOrNone = between(-1, Number.MAX_SAFE_INTEGER);

export const cell = named('text', text(4_096));

export const cellId = named('cellId', 'A 64-bit id as text; -1 where there is none.', matching('^(-1|[0-9]{1,19})$'));

export const time = named('time', 'Milliseconds on the clock of nowMs; null while it has not come.', orNull(count));
