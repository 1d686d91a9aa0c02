import type { Incident } from '../../../../adapters/adapter.ts';
import { SCENARIO_DATABASE } from '../../../../model/replication/names.ts';
import type { Command } from '../../../../model/scenario.ts';
import { isHarmless } from './harmless.ts';
import { type Difference, type Failure, fieldOf, type Hop, ownerOf, unsavedFieldOf } from './report.ts';

/** What puts the agent's findings into the words of a scenario. */
export interface Vocabulary {
  readonly commands: readonly Command[];
  readonly nameOfBackend: (id: string) => string;
}

/** Where the expected and the actual value are. */
const sides = {
  follower: ['on the leader', 'on a follower'],
  image: ['on a follower', 'after a start from a checkpoint'],
  restore: ['at the snapshot', 'after the restore'],
} as const;
const nameFields = ['name', 'fullQualifiedName', 'label', 'host'];

/** A difference in the scenario's words. Its kind has no id and no value, but for states and flags. */
export function incidentOfDifference(difference: Difference, vocabulary: Vocabulary): Incident {
  const { check, how, since, step, operations } = difference;
  const journal = operations.length === 0 ? 'which journaled nothing' : `which journaled ${operations.join(', ')}`;
  const cause = `It goes back to ${since < step ? `the steps from ${since + 1} to ` : ''}${stepText(step, vocabulary)}, ${journal}`;
  const unsaved = unsavedFieldOf(difference);
  const remark = unsaved === undefined ? '' : `. Main saves ${unsaved}, but this build does not`;
  const [table] = difference.path.filter(isTable).map(nameOf);
  return {
    check,
    ...(table !== undefined && { table }),
    kind: `${fieldOf(difference)} ${how}`,
    message: `${subjectOf(difference.path, vocabulary)}: ${valuesOf(difference)}. ${cause}${remark}`,
    facts: factsOf(difference, vocabulary),
    // Another release may have its own way to get that field back. Only a comparison with its base can tell.
    ...((unsaved !== undefined || isHarmless(difference)) && { isHarmless: true }),
  };
}

/** An exception, which is known by its type and by what was being done. */
export function incidentOfFailure(failure: Failure, vocabulary: Vocabulary): Incident {
  const { check, step, doing, type, message, frames } = failure;
  const who = check === 'follower' ? 'a follower' : doing === 'loadImage' ? 'a starting frontend' : 'a checkpoint';
  const what = doing.endsWith('Image') ? `in ${doing} after` : `on replaying ${doing} of`;
  return {
    check,
    kind: `${type} in ${doing}`,
    message: `${who} throws ${type} ${what} ${stepText(step, vocabulary)}: ${message}`,
    stacks: [{ title: `${who} throws ${type}`, frames }],
    facts: {
      thrownIn: /(\w+\.[\w$<>]+)\(/.exec(frames.find((frame) => frame.includes('com.starrocks.')) ?? '')?.[1] ?? '',
    },
  };
}

function factsOf(difference: Difference, { commands }: Vocabulary): NonNullable<Incident['facts']> {
  const { type = '', expected = {} } = ownerOf(difference) ?? {};
  const { path } = difference;
  const table = path.find(isTable);
  return {
    object: type,
    ...(table !== undefined && { inView: table.type?.endsWith('View') === true }),
    ...(fieldOf(difference) === 'TableProperty.properties' && { property: path.at(-1)?.key ?? '' }),
    command: commands[difference.step]?.do ?? '',
    ...(expected.state !== undefined && { state: expected.state }),
    ...Object.fromEntries(difference.operations.map((operation) => [operation, true])),
  };
}

function isTable({ type = '' }: Hop): boolean {
  return /^(OlapTable|LakeTable|\w*MaterializedView)$/.test(type);
}

function stepText(step: number, { commands }: Vocabulary): string {
  const command = commands[step];
  if (command === undefined) return 'the setup';
  return `step ${step + 1} (${'sql' in command ? command.sql : command.do})`;
}

function valuesOf(difference: Difference): string {
  const { check, path, expected, actual } = difference;
  const [here, there] = sides[check];
  const members = path.slice(path.findLastIndex(({ field }) => field !== undefined) + 1);
  const last = members.at(-1);
  if (last !== undefined && isNamed(last) && (expected === '' || actual === ''))
    return `${fieldOf(difference)} has it ${actual === '' ? `${here}, but not ${there}` : `${there}, but not ${here}`}`;
  const place = fieldOf(difference) + members.map(({ key }) => `[${key}]`).join('');
  return `${place} is ${expected || 'empty'} ${here}, but ${actual || 'empty'} ${there}`;
}

function subjectOf(path: readonly Hop[], { nameOfBackend }: Vocabulary): string {
  const tablet = path.find(({ type }) => type?.endsWith('Tablet'));
  const node = path.find(({ type }) => type === 'Backend');
  const named = path.filter((hop) => nameOf(hop) !== undefined);
  const names = named.map(nameOf).filter((name, nth) => name !== SCENARIO_DATABASE || nth === named.length - 1);
  if (node !== undefined) return `backend ${nameOfBackend(outlineOf(node).id ?? '')}`;
  if (tablet === undefined) return named.length === 0 ? pathText(path) : `${nounOf(named.at(-1))} ${names.join('.')}`;
  const replica = path.find(({ type }) => type === 'Replica');
  const name = `${names.join('.')}[${tablet.place ?? tablet.key}]`;
  return replica === undefined
    ? `tablet ${name}`
    : `replica ${name} on ${nameOfBackend(outlineOf(replica).backendId ?? '')}`;
}

function pathText(path: readonly Hop[]): string {
  const owner = path.slice(
    0,
    Math.max(
      1,
      path.findLastIndex(({ field }) => field !== undefined),
    ),
  );
  return owner.map(({ field, key }, nth) => (field === undefined ? `[${key}]` : nth === 0 ? key : `.${key}`)).join('');
}

function nounOf(hop: Hop | undefined): string {
  const noun = (hop?.type ?? '').replace(/^(Olap|Lake)|State$/, '');
  return noun.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
}

function isNamed(hop: Hop): boolean {
  return nameOf(hop) !== undefined || /Replica$|Tablet$/.test(hop.type ?? '');
}

/** The name of a physical partition only repeats that of its partition, with an id. */
function nameOf(hop: Hop): string | undefined {
  return hop.type === 'PhysicalPartition' ? undefined : nameFields.map((field) => outlineOf(hop)[field]).find(Boolean);
}

function outlineOf({ expected, actual }: Hop): NonNullable<Hop['expected']> {
  return expected ?? actual ?? {};
}
