import { fixedScenarios } from '../engine/index.ts';
import { markdownTable } from '../reports/text.ts';
import { page } from './page.ts';

const rules = `Fixed scenarios decide whether the [main promises](../targets/module.md#the-five-subjects) of a subject pass. The kit runs them before the random scenarios, on every target that it checks against the reference model. \`--runs\` does not count them.
They create tables with a replica on every backend, and inject the same faults in every run. They do not wait for a fixed time, but until the target shows the effect that they are waiting for. So a busy machine makes them slower, but does not make them check less.

Each scenario tries to bring the target into certain situations, its **goals**. A main promise passes only if its scenarios have run to their end, and the target has reached each goal that the table lists for it.
Sometimes a write or a query cannot be judged, for example just after a restart. The scenario then sends it again, until it can be judged.
In real time, the kit makes up to three attempts at each scenario. In \`report.json\`, the list \`goals\` says for each goal whether it was reached.`;

const legend = `A correct system may never reach a goal that is marked as optional, so a promise can pass without it. The scenario of an optional goal must still run to its end.

The report says that a run "would have caught" a bug of this table only if the run reached that goal, and the property in parentheses passed.
The kit's own tests verify each of these claims: they plant the bug in the reference model as a [mutant](../../adapters/mutants/README.md), and check that the scenario catches it wherever the replicas are placed.
A bug that needs more than the goal describes, such as a race or a tenth write, can be found only by the random scenarios.`;

const limits = `## Limits

- A scenario that the table marks as additional repeats a goal under harder conditions, and is left out if the target lacks one of its commands. On a running cluster, the scenarios [**crash all backends at once**](../starrocksManual/cluster.md#fixed-scenarios).
- In real time, a scenario does not wait for an interval or timeout of your system that is longer than five minutes. With a \`--time\` of more than an hour, it waits up to a twelfth of that time. If an interval is too long, the kit names the setting that you should shorten.
- If a known bug of the target keeps a scenario from reaching its goal, the promises that depend on that goal stay \`unknown\`.
- A crash does only what your adapter does for it. If your adapter kills a process, the operating system still writes that process's data to disk, so the test cannot show a missing \`fsync\`.
- On a virtual clock, an adapter may offer \`breakStore\`, which fails all requests to the object store, in place of \`failStore\`, which fails one. That works only if the kit can see a snapshot job uploading before it breaks the store. It then misses a job that deletes the old snapshot too early but after that moment, because the broken store refuses the deletion too.
- In a sharded run, the first shard runs the fixed scenarios. Shards and recordings from a version of the kit that had no fixed scenarios keep their verdicts, but their reports name no bugs that the run would have caught.`;

/** `docs/reference/fixedScenarios.md`: the goals of the fixed scenarios, and the bugs that they expose. */
export function renderFixedScenarios(): string {
  const goals = [...new Set(fixedScenarios.flatMap(({ goals }) => goals))];
  const scenarios = goals.map((goal) =>
    fixedScenarios
      .filter(({ goals }) => goals.includes(goal))
      .map(({ name, isAdditional }) => (isAdditional ? `${name} (additional)` : name))
      .join('; '),
  );
  const rows = goals.map((goal, nth) => [
    goal.isOptional ? `${goal.situation} (optional)` : goal.situation,
    goal.decides.join(', '),
    goal.exposes.map(({ name, property }) => `${name} (${property})`).join('; '),
    scenarios[nth] === scenarios[nth - 1] ? 'likewise' : (scenarios[nth] ?? ''),
  ]);
  return page(
    'Fixed scenarios',
    rules,
    markdownTable(['goal', 'decides', 'would catch', 'scenarios'], rows),
    legend,
    limits,
  );
}
