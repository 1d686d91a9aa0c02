import { habits, habitsOf } from '../fixtures/deviations/habits/catalog.ts';
import type { Habit } from '../fixtures/deviations/habits/habit.ts';
import { profiles } from '../model/profile.ts';
import { isRelease } from '../properties/judging/index.ts';
import { markdown, markdownTable } from '../reports/text.ts';
import { page } from './page.ts';
import { profilesSection } from './renderProfiles.ts';

const intro = `A **habit** is a known way in which a release of StarRocks departs from its documentation. The [lists of known deviations](deviations.md) that come
with the kit tolerate these, and each only where its cause is in the evidence. The column "recognised by" says what that takes:

- **profile**: judged by the [profile](#profiles) of the release, the same step has no such failure.
- **kind**: the property has a kind of failure for this cause alone.
- Anything else is a fact that must hold of the failure, or of its run.`;

const head = ['habit', 'releases', 'what happens', 'shows in', 'recognised by'];
const releases = Object.values(profiles).filter(isRelease);

/** `docs/habits.md`: every habit of a release, and the profiles. */
export function renderHabits(): string {
  const tableOf = (wanted: Habit['evidence']): string =>
    markdownTable(head, habits.filter(({ evidence }) => evidence === wanted).map(row));
  return page(
    'Releases: habits and profiles',
    intro,
    '## Seen on a real frontend',
    'Each counterexample is shrunk, and can be [replayed on your frontend](found.md#trying-one-on-your-frontend).',
    tableOf('seen'),
    '## Suspected from the source',
    'No run against a real frontend has shown these, but snapshots have had little search. They are tolerated.',
    tableOf('suspected'),
    '## Not reproduced',
    'The search on stepped frontends has never needed these. They excuse nothing on a real system, only on a model that answers laws, such as `memory:starrocks-main`.',
    tableOf('unreproduced'),
    ...profilesSection,
  );
}

function row(habit: Habit): readonly string[] {
  const { name, link, reason, shows, by, counterexample, facts = {} } = habit;
  const having = releases.filter((release) => habitsOf(release).includes(habit));
  return [
    `[${name}](starrocks/${link})`,
    having.length === releases.length ? 'all' : having.map((each) => each.name.replace('starrocks-', '')).join(', '),
    markdown(reason) + (counterexample ? ` ([counterexample](../examples/found/${counterexample}.json))` : ''),
    Object.keys(shows).join(', '),
    [...(by === 'facts' ? [] : [by]), ...Object.entries(facts).map(([fact, is]) => `\`${fact}: ${is}\``)].join(', '),
  ];
}
