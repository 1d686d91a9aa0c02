/** Scenarios of real systems as files. */
import { fixtureFormat } from '../../../fixtures/caseFixture.ts';
import { distinctBy } from '../../../model/util/lists.ts';
import { between, listOf, objectOf, optional, type SchemaOf, text, unionOf } from '../../../model/util/schema.ts';
import { kinds } from '../drivers/kinds.ts';
import { LARGEST_SEED } from '../scenarios/arbitrary.ts';
import type { AnyKind, SystemScenario } from '../scenarios/kind.ts';

function members({ stepSchema }: AnyKind) {
  const id = optional('The id of a fixed scenario.', text(200));
  const [name, steps] = [optional('The name of a fixed scenario.', text(200)), listOf(stepSchema)];
  return {
    id,
    name,
    part: optional('The store that it is for, if the compose file has several; the first when absent.', text(200)),
    only: optional('The properties that are checked; all when absent.', listOf(text(20), 100, 1)),
    nodes: optional('The size of the cluster, one of the `clusterSizes` of the driver.', between(1, 99)),
    seed: optional('Decides all timing and randomness under `--simulate`.', between(0, LARGEST_SEED)),
    earlier: optional(
      'Scenarios that are played first, on a fresh system.',
      listOf(objectOf({ id, name, steps }, false)),
    ),
    steps,
  };
}

/** Kinds may use one name for different steps, so their definitions get the kind's name as a prefix. */
function withOwnNames(kind: AnyKind): AnyKind {
  const prefixed = (json: object): object =>
    JSON.parse(JSON.stringify(json).replaceAll('#/$defs/', () => `#/$defs/${kind.name}.`));
  const defs = Object.entries(kind.stepSchema.defs ?? {}).map(([name, json]) => [
    `${kind.name}.${name}`,
    prefixed(json),
  ]);
  return { ...kind, stepSchema: { json: prefixed(kind.stepSchema.json), defs: Object.fromEntries(defs) } };
}

const scenarioSchema: SchemaOf<SystemScenario> = unionOf(
  'system',
  distinctBy(kinds, ({ name }) => name)
    .map(withOwnNames)
    .map((kind) => [kind.name, [`A scenario for a ${kind.name} driver.`, members(kind)]]),
);

/** The format of `schemas/system-fixture.schema.json`. */
export const systemFixture = fixtureFormat('system', scenarioSchema);
