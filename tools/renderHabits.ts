import { habits, habitsOf } from '../fixtures/deviations/habits/catalog.ts';
import type { Habit } from '../fixtures/deviations/habits/habit.ts';
import { profiles } from '../model/profile.ts';
import { isRelease } from '../properties/questions/index.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { page } from './page.ts';
import { profilesSection } from './renderProfiles.ts';

const intro = `These are the known ways in which StarRocks releases depart from their documentation. The kit's [deviation lists](deviations.md) name them under the key \`habits\`,
and tolerate a failure only if the run shows its cause. The column "recognised by" says how:

- **profile**: checked against the [profile](#profiles) of the release, the same step has no such failure.
- **kind**: the property has a kind of failure for this cause alone.
- Anything else is a fact that must hold of the failure, or of its subject.

The last column names the subject that [is not judged](deviations.md#a-cause-is-tolerated-not-a-name) once the deviation is recognised, and says whether lost rows are tolerated.`;

const head = ['deviation', 'releases', 'what happens', 'shows in', 'recognised by', 'leaves'];
const releases = Object.values(profiles).filter(isRelease);

/** `docs/reference/knownDeviations.md`: every habit of a release, and the profiles. */
export function renderHabits(): string {
  const tableOf = (wanted: Habit['evidence']): string =>
    markdownTable(head, habits.filter(({ evidence }) => evidence === wanted).map(row));
  return page(
    'Known deviations and profiles of releases',
    intro,
    '## Seen on a real frontend',
    'Each counterexample is shrunk, and can be [replayed on your frontend](found.md#trying-one-on-your-frontend).',
    tableOf('seen'),
    '## Not tolerated on the virtual clock',
    'With replicas, the [simulation](simulation.md) tolerates only consequences that were reproduced there, such as lost rows, under each kind of failure that shows them. So these fail a run:',
    markdownTable(['deviation', 'kinds of failure'], habits.flatMap(rowsNotWhenStepped)),
    'If your release shows one of them, check it with `?clock=real`, or [list them](deviations.md#the-file) under `deviations`.',
    '## Suspected from the source',
    'No run against a real frontend has shown these, but snapshots have had little search. They are tolerated.',
    tableOf('suspected'),
    '## Not reproduced',
    'No deterministic simulation of a frontend has shown these. They are tolerated only on a model with the capability `laws`, such as `memory:starrocks-main`.',
    tableOf('unreproduced'),
    ...profilesSection,
  );
}

function row(habit: Habit): readonly string[] {
  const { name, link, reason, shows, by, counterexample, subject, losesRows, facts = {} } = habit;
  const having = releases.filter((release) => habitsOf(release).includes(habit));
  return [
    `[${name}](starrocks/${link})`,
    having.length === releases.length ? 'all' : having.map((each) => each.name.replace('starrocks-', '')).join(', '),
    markdown(reason) + (counterexample ? ` ([counterexample](../../examples/found/${counterexample}.json))` : ''),
    Object.keys(shows).join(', '),
    [...(by === 'facts' ? [] : [by]), ...Object.entries(facts).map(([fact, is]) => `\`${fact}: ${is}\``)].join(', '),
    [...(subject ? [`its ${subject} unjudged`] : []), ...(losesRows ? ['**rows lost**'] : [])].join(', '),
  ];
}

function rowsNotWhenStepped({ name, notWhenStepped }: Habit): readonly (readonly string[])[] {
  return notWhenStepped === undefined ? [] : [[name, notWhenStepped.join('; ')]];
}
