import { validatorOf } from '../../../../adapters/documents/schemaCompiler.ts';
import { mapOf, record, words } from '../../../../model/util/schema.ts';
import { protobufFieldsIn } from '../../wire/protobufFields.ts';
import { type Definition, SET, thriftFieldsIn, UNSET } from '../../wire/thriftFields.ts';
import { SteppingError } from '../line.ts';
import type { Simulation } from '../simulation.ts';

/** Knows the names that a frontend has for the fields of its messages. */
export type FieldNames = Pick<Simulation, 'order'>;

const readers = { thrift: thriftFieldsIn, protobuf: protobufFieldsIn };

/** Something that a frontend has sent. */
export interface SentMessage {
  readonly format: keyof typeof readers;
  /** As `ThriftNames.java` or `ProtobufNames.java` takes it. */
  readonly type: string;
  readonly bytes: Buffer;
}

const validate = validatorOf(mapOf(record({ name: words, type: words })), 'the fields of a struct');

/** Ids, addresses and moments. Another free choice gives them other values, so only whether they have one is compared, and what `IdNames` makes of them. */
const INCIDENTAL =
  /[._](u?ids?|gtid|signature|hash|host|port|time|timestamp|timestamp_ms|now_string|trace_parent|label|hi|lo|tablets|indexes|partitions)$|[a-z]Ids?$/;
const BLANK: ReadonlySet<string> = new Set([UNSET, 'empty', '', '0', '-1']);

const known = new WeakMap<FieldNames, Map<string, Definition>>();

/** The values of each field, by its path of names. The agent is asked for each type when that is first met. */
export async function valuesIn(
  message: SentMessage,
  agent: FieldNames,
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const [definitions, lacking] = [known.get(agent) ?? new Map<string, Definition>(), new Set<string>()];
  known.set(agent, definitions);
  const fields = readers[message.format](message.bytes, message.type, (type) => {
    if (!definitions.has(type)) lacking.add(type);
    return definitions.get(type) ?? {};
  });
  if (lacking.size === 0) return fields;
  for (const type of lacking) {
    const read = validate(JSON.parse(await agent.order(`${message.format}Names`, type)));
    if (!('value' in read)) throw new SteppingError(read.malformed);
    definitions.set(type, read.value);
  }
  return valuesIn(message, agent);
}

/** What is compared of a value. */
export function comparedOf(path: string, value: string): string {
  return !BLANK.has(value) && INCIDENTAL.test(path) ? SET : value;
}

/** Many lists come from hash tables, so the order of values is left out. */
export function cellOf(values: Iterable<string>): string {
  return [...new Set(values)].sort().join(', ');
}
