import type { CaseDescription } from '../../../../reports/cases/kind.ts';
import { type Kill, type Operation, placeName, type Sequence, type TableKind } from '../model/operations.ts';
import type { Answer, Request, Seen, Step } from '../model/steps.ts';

const keyWords = {
  duplicate: 'duplicate keys',
  primary: 'primary keys',
  persistent: 'primary keys and a persistent index',
};
const changeWords = { link: 'links its files', convert: 'converts v to BIGINT', sort: 'sorts it by v' };
const downloadWords = { held: ', and hold its download', fails: ', with a download that finds no room' };

/** The table of a sequence, as a sentence. */
function tableText({ keys, change }: TableKind, isAltered: boolean): string {
  return `The table (k INT, v INT) has ${keyWords[keys]}.${isAltered ? ` Its schema change ${changeWords[change]}.` : ''}`;
}

/** An operation or a request in words. */
export function operationText(table: TableKind, operation: Operation & Pick<Request, 'version'>): string {
  const version = operation.version === undefined ? '' : ` at version ${operation.version}`;
  switch (operation.do) {
    case 'write': {
      const { load, keys, deletes = [], to } = operation;
      const rows = [
        ...keys.map((key) => `${key}=${load}`),
        ...(table.keys === 'duplicate' ? [] : deletes.map((key) => `delete ${key}`)),
      ];
      return `write load ${load} (${rows.join(', ') || 'no rows'}) to b${to.join(', b')}`;
    }
    case 'open':
    case 'close':
      return `${operation.do} the writer of load ${operation.load} on b${operation.on}`;
    case 'publish':
    case 'abort':
      return `${operation.do} load ${operation.load} on b${operation.on}${version}`;
    case 'clone':
      return `clone from b${operation.from} to ${placeName(operation)}${version}${operation.download ? downloadWords[operation.download] : ''}`;
    case 'resume':
      return `let the clone to ${placeName(operation)} go on`;
    case 'migrate':
      return `migrate ${placeName(operation)} to its ${operation.disk}${operation.asClone ? ', by a local clone' : ''}`;
    case 'drop':
      return `drop ${placeName(operation)}${operation.force ? ' by force' : ''}`;
    case 'kill':
      return killText(table, operation);
    case 'race':
      return `without waiting: ${operation.between.map((each) => operationText(table, each)).join('; ')}`;
    case 'retry':
      return `again and again: ${operationText(table, operation.clone)}`;
    case 'sweep':
      return 'all backends sweep';
    default:
      return `${operation.do} ${placeName(operation)}${version}`;
  }
}

function killText(table: TableKind, { on, by, synced, during, at }: Kill): string {
  const task = during && operationText(table, during);
  if (by === 'disk-full') return `fill the disks of b${on}${task ? `; ${task}` : ''}; make room and restart it`;
  const stop =
    by === undefined ? `kill and restart b${on}` : `${synced ? `sync the ${synced}, and ` : ''}cut the power of b${on}`;
  if (task === undefined) return stop;
  return at === 100 ? `${task}; then ${stop}` : `${stop}, during: ${task}`;
}

/** A case for reports, with the answers of the steps that were run. */
export function describeSequences(sequences: readonly Sequence[], steps: readonly Step[]): CaseDescription {
  const [only, ...others] = sequences;
  if (only === undefined || others.length > 0)
    return { setup: `One of the fixture's ${sequences.length} sequences has caused it.`, steps: [] };
  const isAltered = only.operations.some((each) => each.do === 'alter');
  return {
    setup: tableText(only, isAltered),
    columns: ['operation', 'answer', 'replicas afterwards'],
    steps: steps.length > 0 ? stepRows(only, steps) : only.operations.map((each) => [operationText(only, each)]),
  };
}

function stepRows(table: TableKind, steps: readonly Step[]): CaseDescription['steps'] {
  return steps.map(({ operation, exchanges, replicas }) => {
    const [first] = exchanges;
    const answers = exchanges.slice(operation.do === 'retry' ? -1 : 0).map(({ answer }) => answerText(answer));
    const sent = first?.request.do === operation.do ? first.request : operation;
    return [operationText(table, sent), answers.join('; '), replicas.map(replicaText).join('; ')];
  });
}

function answerText({ status, message, stored, rows }: Answer): string {
  const detail = message ?? stored?.map(placeName).join(', ') ?? rows?.join(', ');
  return detail ? `${status}: ${detail}` : status;
}

function replicaText(replica: Seen): string {
  return `${placeName(replica)} at ${replica.version}${replica.hasGap ? ' with a gap' : ''}`;
}
