import { type BugFixture, type KnownBug, knownBugs } from '../../fixtures/bugs.ts';
import { markdownTable } from '../../reports/text.ts';
import { page } from '../page.ts';
import { buildsOf, isSevere, reportOf, worstOf } from './evidence.ts';

const legend = `- **Seen on** names the builds on which an unmodified frontend showed the bug, with simulated backends. 2025-12 and 2026-04 are the main branch at \`de0fe4a\` and \`782d218\`. Other builds may have it too.
- **Fixed in** is the first build known to have a fix. Where the first two tables name none, the cause is still in the source of 2026-04.
- **Real cluster** says whether [3.4.3 with real backends](#on-a-real-cluster) showed it too.
- **Evidence** links the report, the cause, and each fixture by the [property](properties.md) that it breaks. The reports of the first two tables are written for filing upstream.`;

const sections: readonly (readonly [harm: BugFixture['harm'], heading: string, meaning: string])[] = [
  ['lost for good', 'Rows are lost', 'No replica can return some acknowledged rows.'],
  ['stuck', 'Stuck', 'Something is still blocked or wrong 20 minutes after all faults have ended.'],
  ['latent', 'Latent', 'A follower or an image has wrong metadata, but no query of the kit showed that.'],
  ['healed', 'The cluster recovers', 'Queries, loads and snapshots work again once the faults have ended.'],
  [undefined, 'Harm not measured', 'Some of these may be intended, and only differ from the documentation.'],
];

const replaying = `## Replay one

<!-- needs a frontend -->

\`\`\`sh
npx tabletproof replay examples/found/SC-15-last-copy-dropped.json --target frontend:output/fe --no-harm   # exit code 1
\`\`\`

A fixture runs on a virtual clock, so it fails every time on the build where it was found. \`replay\` also lists other bugs that it meets on the way.
The [recordings](../../fixtures/frontends/README.md) show many of these bugs without a build.`;

const onCluster = `## On a real cluster

[\`replay --target cluster:FOLDER\`](../realCluster.md#confirm-a-finding) ran the fixtures with one frontend, [real backends](tested.md) and shortened timings. The tests check [recordings](../../fixtures/staged/README.md) of those runs.
"With script" means that the report's shell script showed the bug without the kit, and that a [control](../../fixtures/controls), which differs in one circumstance, passed.

The harm there is what clients see about a minute after the faults have ended, and can be less than in the simulation.
A backend answers for a dropped tablet until its next sweep, which comes every 3 to 60 minutes. So the replica that a stale report brings back, and the clone that a delayed drop deletes, still returned their rows on real backends.`;

const limits = `## Limits

- The [harm](failures.md#harm) is that of the fixtures. One more fault can make it worse.
- Fixtures run with shortened timings. Reports from the simulation say whether [the defaults](failures.md#default-timings) show the bug too. The two bugs of stale tablet reports, and that of a second database, did not show with them.
- Causes, conditions and the grouping into bugs are model-labelled: a language model read them from the source and the runs.
- StarRocks' issues were searched in December 2026, but only for some bugs of replicas and snapshots. Search again before you file one.
- [The backend's own bugs](../realBackends.md#known-bugs) have fixtures of another kind.
- Three further bugs have no fixture: a real backend [can crash when a clone is dropped](../../examples/reproduced/backend-crashes-when-a-clone-is-dropped.bug-report.md), a compute node that runs during a restore [can leave every query failing](starrocks/restore.md#nodes-and-volumes), and 3.4 and 3.5 [do not save \`max_filter_ratio\`](starrocks/metadata.md#older-releases). [releases.md](releases.md#known-deviations) has other departures from the documentation.`;

/** `docs/reference/bugs.md`: the bugs of `examples/found`, by harm. */
export function renderBugs(): string {
  const bugs = knownBugs();
  const tables = sections.flatMap(([harm, heading, meaning]) => [
    `## ${heading}`,
    meaning,
    tableOf(bugs.filter((bug) => worstOf(bug, 'harm') === harm)),
  ]);
  return page('Bugs found in StarRocks', summaryOf(bugs), legend, ...tables, replaying, onCluster, limits);
}

function summaryOf(bugs: readonly KnownBug[]): string {
  const severe = bugs.filter(isSevere);
  const confirmed = severe.filter((bug) => worstOf(bug, 'onCluster'));
  const open = severe.filter(({ fixedIn }) => fixedIn === undefined);
  return `${severe.length} of these ${bugs.length} findings lose rows or leave something stuck. Of those, a real cluster has confirmed ${confirmed.length}, and ${open.length} have no known fix.`;
}

function tableOf(bugs: readonly KnownBug[]): string {
  if (bugs.some(isSevere))
    return markdownTable(
      ['bug', 'needs', 'seen on', 'real cluster', 'evidence'],
      bugs.map((bug) => [titleCell(bug), bug.needs ?? '', buildsCell(bug), clusterCell(bug), evidenceCell(bug)]),
    );
  return markdownTable(
    ['bug', 'seen on', 'evidence'],
    bugs.map((bug) => [
      titleCell(bug),
      buildsCell(bug) + (worstOf(bug, 'onCluster') ? `. Real cluster: ${clusterCell(bug)}` : ''),
      evidenceCell(bug),
    ]),
  );
}

function titleCell({ title, upstream }: KnownBug): string {
  return upstream === undefined ? title : `${title}. ${upstream}`;
}

function buildsCell(bug: KnownBug): string {
  return buildsOf(bug).join(', ') + (bug.fixedIn === undefined ? '' : `. Fixed in ${bug.fixedIn}`);
}

function clusterCell(bug: KnownBug): string {
  const harm = worstOf(bug, 'onCluster');
  if (harm === undefined) return bug.unconfirmed === undefined ? 'not tried' : `unconfirmed: ${bug.unconfirmed}`;
  const script = reportOf(bug)?.startsWith('examples/reproduced/') ? ', with script' : '';
  return `**yes**${script}${harm === worstOf(bug, 'harm') ? '' : `; measured as ${harm}`}`;
}

function evidenceCell(bug: KnownBug): string {
  const report = reportOf(bug);
  return [
    ...(report === undefined ? [] : [`[report](../../${report})`]),
    `[cause](starrocks/${bug.cause})`,
    ...bug.fixtures.map(({ name }) => `[${name.split('-', 2).join('-')}](../../examples/found/${name}.json)`),
  ].join(', ');
}
