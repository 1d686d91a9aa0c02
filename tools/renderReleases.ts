import { habits, habitsOf } from '../fixtures/deviations/habits/catalog.ts';
import type { Habit } from '../fixtures/deviations/habits/habit.ts';
import { profiles } from '../model/profile.ts';
import { isRelease } from '../properties/questions/index.ts';
import { markdownTable } from '../reports/text.ts';
import { page } from './page.ts';
import { profilesSection } from './renderProfiles.ts';

const intro = `A [deviation list](../reference/deviations.md) names these under the key \`habits\`. Each name links to its description, and [bugs.md](../starrocksManual/bugs.md) has the harm and the fixtures.
A **bold** one also tolerates lost rows. [A table](../../fixtures/deviations/habits/README.md) says how each is recognised, and what is no longer checked after it.`;

const releases = Object.values(profiles).filter(isRelease);

/** `docs/starrocks/releases.md`: the profiles, and the names of the habits of each release. */
export function renderReleases(): string {
  return page(
    'Profiles and known deviations of releases',
    ...profilesSection,
    '## Known deviations',
    intro,
    tableOf('seen'),
    'These are only suspected from the source. They have no fixture, so they are tolerated everywhere but on a frontend with a virtual clock:',
    tableOf('suspected'),
    'No simulation of a frontend has shown these. They are tolerated only on a model with the capability `laws`, such as `memory:starrocks-main`:',
    tableOf('unreproduced'),
    '## Not tolerated on the virtual clock',
    'With replicas, the [simulation](../starrocksManual/simulation.md) tolerates only consequences that were reproduced there. So these fail a run:',
    markdownTable(['deviation', 'kinds of failure'], habits.flatMap(rowsNotWhenStepped)),
    'If your release shows one of them, check it with `?clock=real`, or [list them](../reference/deviations.md#the-file) under `deviations`.',
  );
}

const recognition = `A [known deviation](../../../engine/tolerating/README.md#recognising-a-cause) is tolerated only if the run shows its cause. It is recognised by:

- **profile**: the same step passes when it is checked against the profile of the release.
- **kind**: the property has a kind of failure for this cause alone.
- a fact that must hold of the failure. \`report.json\` has these under \`facts\`.`;

/** `fixtures/deviations/habits/README.md`: how each habit is recognised, and what it excuses. */
export function renderRecognition(): string {
  const head = ['deviation', 'shows in', 'recognised by', 'no longer checked', 'tolerates lost rows'];
  return page('How known deviations are recognised', recognition, markdownTable(head, habits.map(recognitionRow)));
}

function recognitionRow({ name, link, shows, by, facts = {}, subject, losesRows }: Habit): readonly string[] {
  return [
    `[${name}](../../../docs/starrocks/${link})`,
    Object.keys(shows).join(', '),
    [...(by === 'facts' ? [] : [by]), ...Object.entries(facts).map(([fact, is]) => `\`${fact}: ${is}\``)].join(', '),
    subject === undefined ? '' : `its ${subject}`,
    losesRows ? 'yes' : '',
  ];
}

function tableOf(wanted: Habit['evidence']): string {
  const listed = habits.filter(({ evidence }) => evidence === wanted);
  const rows = [...new Set(listed.map(releasesOf))].map((having) => {
    const names = listed.filter((habit) => releasesOf(habit) === having).map(linkTo);
    return [having, names.join(', ')];
  });
  return markdownTable(['releases', 'deviations'], rows);
}

function releasesOf(habit: Habit): string {
  const having = releases.filter((release) => habitsOf(release).includes(habit));
  return having.length === releases.length
    ? 'all'
    : having.map(({ name }) => name.replace('starrocks-', '')).join(', ');
}

function linkTo({ name, link, losesRows }: Habit): string {
  return `[${losesRows ? `**${name}**` : name}](${link})`;
}

function rowsNotWhenStepped({ name, notWhenStepped }: Habit): readonly (readonly string[])[] {
  return notWhenStepped === undefined ? [] : [[name, notWhenStepped.join('; ')]];
}
