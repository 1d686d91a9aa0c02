import { fixedScenarios } from '../engine/index.ts';
import { markdownTable } from '../reports/text.ts';
import { page } from './page.ts';

const rules = `Fixed scenarios decide the [main promises](../targets/module.md). They run before the random search on every target, with replicas on every backend, and \`--runs\` does not count them.
Their faults are the same in every run. Each wait ends when the target shows its effect, so a busy machine makes them longer but no weaker.

A promise passes only if its scenarios have ended, and the target has reached each **goal** below. A load or query that a property has excused, as just after a restart, is sent again until it is checked.
In real time a scenario gets three attempts. \`goals\` in \`report.json\` says what became of each goal.`;

const legend = `A conforming system may never reach an optional goal. Its scenario must still end, and its bugs are claimed only if it was reached. A bug is also claimed only if the property beside it has passed.
The kit's tests verify each claim against [mutants](../contributing/mutants.md), under varied choices and placements. A bug that needs more than the goal says, such as a race or a tenth load, is left to the random search.`;

const limits = `## Limits

- An additional scenario is left out if the target lacks its commands, or is a running cluster, which has [scripted scenarios](../contributing/realTimeSearch.md#scripted-scenarios) instead.
- A running cluster needs three backends, and **all of them crash at once**. \`--without crashBackend\` prevents that, and leaves those promises \`unknown\`.
- Where the kit starts two clusters, one runs the fixed scenarios while the other begins with the scripted ones.
- In real time a scenario does not wait for an interval or timeout of more than five minutes, or a twelfth of a longer \`--time\`. The kit names the setting to shorten.
- A known deviation that keeps a scenario from its goal leaves those promises \`unknown\`.
- A crash is what the adapter makes of it. Killing a process does not show a missing \`fsync\`.
- On a virtual clock \`breakStore\` can stand in for \`failStore\`, if a job is seen uploading before the outage. That does not show a deletion later in the job, which the outage blocks too.
- The first shard runs them. Shards and recordings that were stored without fixed scenarios keep their verdicts, and claim no bug.`;

/** `docs/reference/fixedScenarios.md`: the goals of the fixed scenarios, and the bugs that they expose. */
export function renderFixedScenarios(): string {
  const goals = [...new Set(fixedScenarios.flatMap(({ goals }) => goals))];
  const rows = goals.map((goal) => [
    goal.isOptional ? `${goal.situation} (optional)` : goal.situation,
    goal.decides.join(', '),
    goal.exposes.map(({ name, property }) => `${name} (${property})`).join('; '),
    fixedScenarios
      .filter(({ goals }) => goals.includes(goal))
      .map(({ name, isAdditional }) => (isAdditional ? `${name} (additional)` : name))
      .join('; '),
  ]);
  return page(
    'Fixed scenarios',
    rules,
    markdownTable(['goal', 'decides', 'would catch', 'scenarios'], rows),
    legend,
    limits,
  );
}
