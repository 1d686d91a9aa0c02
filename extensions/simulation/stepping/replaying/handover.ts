/** Lets a frontend read the metadata that it or another build has written, as a new leader does in an upgrade. */
import { type Handover, type HandoverRequest, metadataForms } from '../../../../adapters/adapter.ts';
import { validatorOf } from '../../../../adapters/documents/schemaCompiler.ts';
import { listOf, mapOf, natural, record } from '../../../../model/util/schema.ts';
import { SteppingError } from '../line.ts';
import type { Simulation } from '../simulation.ts';
import { failure } from './report.ts';

const reading = record({ failures: listOf(failure), fields: mapOf(mapOf(natural)) });
const validate = validatorOf(record({ journal: reading, image: reading }), 'the reading of metadata');

/** Has `Handovers.java` carry out the request. No leader starts from metadata on which it would throw, since that ends its JVM. */
export async function handOver(
  simulation: Simulation,
  { metadata: given, startsFrom }: HandoverRequest,
): Promise<Omit<Handover, 'version' | 'holdings'> | undefined> {
  const askAgent = (name: string, text = ''): Promise<string> => simulation.order('handover', `${name}\n${text}`);
  const metadata = given ?? (await askAgent('write'));
  const answer = metadata && (await askAgent('read', metadata));
  if (answer === '') return undefined;
  const read = validate(JSON.parse(answer));
  if (!('value' in read)) throw new SteppingError(read.malformed);
  const isReadable = metadataForms.every((form) => read.value[form].failures.length === 0);
  const isAdopted = startsFrom !== undefined && isReadable && (await askAgent(startsFrom, metadata)) !== '';
  return { ...read.value, metadata, isAdopted };
}
