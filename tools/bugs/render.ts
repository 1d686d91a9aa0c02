import { knownBugs } from '../../fixtures/bugs.ts';
import { markdownTable } from '../../reports/text.ts';
import { page } from '../page.ts';
import { backendBugs, backendRow } from './backend.ts';
import { frontendRow } from './frontend.ts';
import { type BugRow, causesOf, isHeadline, isSevere } from './row.ts';

const legend = `- **Backend** marks the bugs of [real backends](../targets/backend.md). The others are bugs of the frontend, found with simulated backends.
- **Seen on** names the unmodified builds that showed the bug; "all" means 3.4.3, 3.5.2, 2025-12 and 2026-04. The months are the main branch at \`de0fe4a\` and \`782d218\`. Other builds may have it too.
- **Fixed in** is the first build known to have a fix. Where a bug that loses rows or is stuck has none, its cause is still in the source of 2026-04.
- **Real cluster** says whether [3.4.3 with real backends](#on-a-real-cluster) showed it too, or why no cluster has. With "only real backends" the kit acted as the frontend; by its source, a real one can send the same tasks.
- **On 4.1** is the result with real backends of that release. Bugs without a result have a known fix, and were not tried.
- **Evidence** links the report, the cause, and each fixture by the [property](properties.md) that it breaks. The reports of the first four tables are written for filing upstream.`;

const confirmedOn41 = `## Confirmed on 4.1

Findings that go back to one method or field share a number, even if they need two patches.
Each report has a shell script that showed the bug on a real cluster of \`branch-4.1\` at \`ad83983\` (March 2026), without the kit. The [harm](reports.md#harm) is that of the fixtures; the scripts give the cluster at most two minutes to recover.
To try one on your build, run \`npx tsx tools/bugs/runScript.ts FOLDER REPORT\` in a checkout. It starts a [cluster](../targets/cluster.md), and exits with 1 if the bug shows.`;

const sections: readonly (readonly [harms: readonly BugRow['harm'][], heading: string, meaning: string])[] = [
  [
    ['lost for good', 'wrong rows'],
    'Rows are lost or wrong',
    'No replica can return some acknowledged rows, or a query returns wrong rows.',
  ],
  [
    ['stuck'],
    'Stuck',
    "Loads, queries, repairs or an operator's task are still blocked 20 minutes after all faults have ended.",
  ],
  [
    ['leftover'],
    'Wrong metadata or leftover files',
    'These last, so the kit measures them as stuck, but no run showed them blocking anything.',
  ],
  [['latent'], 'Latent', 'A follower or an image has wrong metadata, but no query of the kit showed that.'],
  [['healed'], 'The cluster recovers', 'Queries, loads and snapshots work again once the faults have ended.'],
  [[undefined], 'Harm not measured', 'Some of these may be intended, and only differ from the documentation.'],
];

const replaying = `## Replay one

<!-- needs a frontend -->

\`\`\`sh
npx tabletproof replay examples/found/SC-15-last-copy-dropped.json --target frontend:output/fe --no-harm   # exit code 1
\`\`\`

A frontend's fixture runs on a virtual clock, so it fails every time on the build where it was found. \`replay\` also lists other bugs that it meets on the way.
The [recordings](../../fixtures/frontends/README.md) show many of these bugs without a build.`;

const onCluster = `## On a real cluster

[\`replay --target cluster:FOLDER\`](../targets/cluster.md#confirm-a-finding) ran the fixtures on 3.4.3 with one frontend, [real backends](../limits.md#tested-platforms) and shortened timings. The tests check [recordings](../../fixtures/staged/README.md) of those runs.
"With script" means that the report's shell script showed the bug without the kit, and that a [control](../../fixtures/controls), which differs in one circumstance, passed.

The harm there is what clients see about a minute after the faults have ended, and [can be less](../starrocks/realBackend.md#dropped-tablets) than in the simulation.`;

const limits = `## Limits

- The [harm](reports.md#harm) is that of the fixtures. One more fault can make it worse.
- The harm of a backend's bug is model-labelled, without the wait of 20 minutes, and for a replica that no frontend repairs. Its report says what was tried.
- Fixtures run with shortened timings. Reports from the simulation say whether [the defaults](reports.md#default-timings) show the bug too. The two bugs of stale tablet reports, and that of a second database, did not show with them.
- Causes, conditions and the grouping by cause and harm are model-labelled: a language model read them from the source and the runs.
- A partial copy of StarRocks' issues and pull requests was searched in January 2027 for the unfixed bugs of the first four tables. Their reports link related ones. Search again before you file one.
- Only a real cluster of 4.1 has shown that [an expired task has no reason](../../examples/reproduced/SC-8-expiry-without-a-reason.bug-report.md), and that [a forgotten load blocks clones](../../examples/reproduced/CK-8-forgotten-load-blocks-clones.bug-report.md).
- Three further bugs have no fixture: 4.1 [throws when it cancels a stream load](../../examples/reproduced/cancelled-stream-load-throws.bug-report.md), a compute node that runs during a restore [can leave every query failing](../starrocks/restore.md#nodes-and-volumes), and 3.4 and 3.5 [do not save \`max_filter_ratio\`](../starrocks/metadata.md#older-releases). [releases.md](../starrocks/releases.md#known-deviations) has other departures from the documentation.`;

/** `docs/reference/bugs.md`: the bugs of `examples/found` and `examples/backend`, by harm. */
export function renderBugs(): string {
  const bugs = [...knownBugs().map(frontendRow), ...backendBugs().map(backendRow)].sort(
    (one, other) => Number(other.on41 === 'reproduced') - Number(one.on41 === 'reproduced'),
  );
  const tables = sections.flatMap(([harms, heading, meaning]) => [
    `## ${heading}`,
    meaning,
    tableOf(bugs.filter((bug) => harms.includes(bug.harm) && !isHeadline(bug))),
  ]);
  const first = sections.flatMap(([harms]) => bugs.filter((bug) => harms.includes(bug.harm) && isHeadline(bug)));
  return page(
    'Bugs found in StarRocks',
    summaryOf(bugs),
    legend,
    confirmedOn41,
    confirmedTable(first),
    ...tables,
    replaying,
    onCluster,
    limits,
  );
}

function summaryOf(bugs: readonly BugRow[]): string {
  const counted = bugs.filter(isHeadline);
  const losing = counted.filter(({ harm }) => harm === 'lost for good');
  return `A real cluster has confirmed **${causesOf(counted).length} bugs without a known fix; ${causesOf(losing).length} of them can lose rows**, and the others leave something [stuck](#stuck).
They account for ${counted.length} of these ${bugs.length} findings. The rest are fixed, unconfirmed or less harmful.`;
}

function confirmedTable(bugs: readonly BugRow[]): string {
  const causes = causesOf(bugs);
  const numberOf = ({ cause }: BugRow): number => causes.indexOf(cause) + 1;
  return markdownTable(
    ['bug', 'finding', 'harm', 'needs', 'also seen on', 'real cluster of 3.4.3', 'evidence'],
    bugs
      .toSorted((one, other) => numberOf(one) - numberOf(other))
      .map((bug) => [
        String(numberOf(bug)),
        titleCell(bug),
        bug.harm ?? '',
        bug.needs ?? '',
        buildsCell(bug),
        bug.cluster,
        evidenceCell(bug),
      ]),
  );
}

function tableOf(bugs: readonly BugRow[]): string {
  if (bugs.some(isSevere))
    return markdownTable(
      ['bug', 'needs', 'seen on', 'real cluster', 'on 4.1', 'evidence'],
      bugs.map((bug) => [
        titleCell(bug),
        bug.needs ?? '',
        buildsCell(bug),
        bug.cluster,
        bug.on41 ?? '',
        evidenceCell(bug),
      ]),
    );
  return markdownTable(
    ['bug', 'seen on', 'evidence'],
    bugs.map((bug) => [titleCell(bug), buildsCell(bug) + confirmationOf(bug), evidenceCell(bug)]),
  );
}

function confirmationOf({ isConfirmed, isConfirmedOn41, cluster }: BugRow): string {
  if (isConfirmedOn41) return '. Confirmed on 4.1';
  return isConfirmed ? `. Real cluster: ${cluster}` : '';
}

function titleCell({ part, title }: BugRow): string {
  return part === 'BE' ? `**Backend:** ${title}` : title;
}

function buildsCell({ seenOn, fixedIn }: BugRow): string {
  return fixedIn === undefined ? seenOn : `${seenOn}. Fixed in ${fixedIn}`;
}

function evidenceCell({ report, links }: BugRow): string {
  return [...(report === undefined ? [] : [`[report](../../${report})`]), ...links].join(', ');
}
