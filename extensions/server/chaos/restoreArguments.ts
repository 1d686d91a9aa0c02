import { validatorOf } from '../../../adapters/documents/schemaCompiler.ts';
import { type Restore, type RestoredFrontend, restoreFlaws } from '../../../model/snapshot/commands.ts';
import { isObject, jsonIn } from '../../../model/util/json.ts';
import { between, listOf, oneOf, open, optional, text } from '../../../model/util/schema.ts';
import { type Refusal, refusal } from '../replies/index.ts';

const LONGEST_LIST = 1000;

const name = text(undefined, 1);
const count = optional(between(0, 1_000_000));
const frontend = open<RestoredFrontend>({ host: name, type: optional(oneOf(['follower', 'observer'])) });

const form = open<Omit<Restore, 'do'>>({
  source: open({ from: oneOf(['snapshot', 'meta']), job: count, volume: optional(name), trailingSlashes: count }),
  frontends: optional(listOf(frontend, LONGEST_LIST)),
  computeNodes: optional(listOf(name, LONGEST_LIST)),
  volumes: optional(listOf(open({ name, location: name }), LONGEST_LIST)),
  flaw: optional(oneOf(restoreFlaws)),
  killedAfter: count,
});

/** Unknown members may hold secrets, and must not reach the journal. */
const validate = validatorOf(form, 'arguments', { removeAdditional: 'all' });

/**
 * A restore as a scenario has it, from JSON. Throws a refusal that names the part that is wrong, and repeats nothing of the
 * text.
 */
export function restoreFrom(json: string): Restore {
  const value = jsonIn(json);
  if (!isObject(value)) throw wrong(value === undefined ? 'they are no JSON' : 'they must be an object');
  const read = validate(value);
  if ('flaw' in read) throw wrong(`at ${read.flaw.pointer || 'the top'}, expected ${read.flaw.expected}`);
  return { do: 'restore', ...read.value };
}

function wrong(what: string): Refusal {
  return refusal(`The arguments of chaos.restore cannot be used: ${what}.`);
}
