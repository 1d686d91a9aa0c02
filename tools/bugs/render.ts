import { knownBugs } from '../../fixtures/bugs.ts';
import { markdownTable } from '../../reports/text.ts';
import { page } from '../page.ts';
import { backendBugs, backendRow } from './backend.ts';
import { frontendRow } from './frontend.ts';
import { type BugRow, causesOf, isHeadline, isSevere } from './row.ts';

const legend = `The tables use these words:

- **Backend** marks a bug in StarRocks' C++ backend, found with [real backends](backend.md). All other bugs are in the frontend, and were found with simulated backends.
- **Needs** says what must happen for the bug to show. A *load* is a write, and the [glossary](../howItWorks.md#glossary) has the other terms.
- **Seen on** names the unmodified builds on which the bug showed. "All" means 3.4.3, 3.5.2, 2025-12 and 2026-04. The two months stand for the main branch at the commits \`de0fe4a\` and \`782d218\`. Other builds may have the bug too.
- **Fixed in** names the first build that is known to have a fix. If a bug that loses rows or leaves something stuck has no such note, its cause is still in the source of 2026-04.
- **Real cluster** says whether [a cluster of 3.4.3 with real backends](#on-a-real-cluster) showed the bug too, or why none has. "Only real backends" means that the kit itself sent the tasks to real backends. According to its source, a real frontend can send the same tasks.
- **On 4.1** is the result of trying the bug with real backends of 4.1. If that cell is empty, the bug has a known fix, and was not tried.
- **Evidence** links the bug's report, the explanation of its cause, and its fixtures. Each fixture is named by the [property](../reference/properties.md) that it breaks. The reports of the first four tables are written so that they can be filed with StarRocks.`;

const confirmedOn41 = `## Confirmed on 4.1

If several findings go back to the same method or field, they count as one bug and share a number, even if fixing them takes two patches.
Each report contains a shell script that showed the bug without the kit, on a real cluster of \`branch-4.1\` at \`ad83983\` (March 2026).
The backends of that cluster were [reduced builds](results.md#tested-builds), and for 18 of the 20 bugs the cluster's intervals were shortened.

The column [harm](../triage.md#harm) says what remained at the end of the bug's fixture. The shell scripts are less patient: they give the cluster at most two minutes to recover.
To try a script on your own build, run \`node tools/bugs/runScript.ts FOLDER REPORT\` in a clone of the kit. That starts a [cluster](cluster.md), runs the script, and exits with 1 if the bug shows.`;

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
    'The wrong metadata or the files stay for good, so the kit measures the harm of these bugs as stuck. But no run showed that they block anything.',
  ],
  [
    ['latent'],
    'Latent',
    'A follower or an image has wrong metadata, but none of the queries of the kit gave a wrong answer because of it.',
  ],
  [['healed'], 'The cluster recovers', 'Queries, loads and snapshots work again once the faults have ended.'],
  [
    [undefined],
    'Harm not measured',
    'In some of these cases StarRocks differs from its documentation, but its developers may have intended that.',
  ],
];

const replaying = `## Replay one

<!-- needs a frontend -->

\`\`\`sh
npx tabletproof replay examples/found/SC-15-last-copy-dropped.json --target frontend:output/fe --no-harm   # exit code 1
\`\`\`

The fixture of a frontend's bug runs on a virtual clock, so it fails every time on the build on which the bug was found. If the scenario meets other bugs too, \`replay\` lists those as well.
If you have no build of StarRocks, you can see many of these bugs in the [recordings](../../fixtures/frontends/README.md) that come with the kit's repository.`;

const onCluster = `## On a real cluster

[\`replay --target cluster:FOLDER\`](cluster.md#confirm-a-finding) ran the fixtures on 3.4.3 with one frontend, [real backends](results.md#tested-builds) and shortened timings. The kit's own tests check [recordings](../../fixtures/staged/README.md) of those runs.
"With script" means that the shell script in the report showed the bug without the kit. It also means that a [control scenario](../../fixtures/controls) passed, which is the same scenario with one circumstance changed.

On a real cluster, the harm is measured by what clients see about a minute after the faults have ended. It [can be less](../starrocks/realBackend.md#dropped-tablets) than in the simulation. The tables then say "measured as stuck".`;

const limits = `## Limits

- The [harm](../triage.md#harm) in the tables is the harm that the bug's fixture does. With one more fault, the same bug can do worse harm.
- For a bug of the frontend, the kit measures the harm by letting 20 minutes pass. For a bug of a backend, a language model judged it, on the assumption that no frontend repairs the replica. The bug's report says what was tried.
- The fixtures run with shortened intervals. The report of each bug from the simulation says whether the bug also shows with [StarRocks' default intervals](frontend.md#default-timings). Three bugs did not: the two that need a stale tablet report, and the one that needs a second database of the same name.
- Causes, conditions and the grouping by cause and harm are model-labelled: a language model read them from the source and the runs.
- "Without a known fix" means that no fix was found in a partial copy of StarRocks' issues and pull requests. It does not mean that nobody knew of the bug: the reports link related issues, and the cause of bug 5 was already known. Search again before you file a bug.
- Two bugs have shown only on a real cluster of 4.1, and not in the simulation: [an expired task gives no reason](../../examples/reproduced/SC-8-expiry-without-a-reason.bug-report.md), and [a forgotten load blocks clones](../../examples/reproduced/CK-8-forgotten-load-blocks-clones.bug-report.md).
- Three further bugs have no fixture: 4.1 [throws when it cancels a stream load](../../examples/reproduced/cancelled-stream-load-throws.bug-report.md), a compute node that runs during a restore [can leave every query failing](../starrocks/restore.md#nodes-and-volumes), and 3.4 and 3.5 [do not save \`max_filter_ratio\`](../starrocks/metadata.md#older-releases). [releases.md](../starrocks/releases.md#known-deviations) has other departures from the documentation.`;

/** `docs/starrocksManual/bugs.md`: the bugs of `examples/found` and `examples/backend`, by harm. */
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
  return `A real cluster has confirmed **${causesOf(counted).length} bugs without a known fix; ${causesOf(losing).length} of them can lose rows** under the conditions that the first table gives. The others leave something [stuck](#stuck).
None of these losses follows from the failure of one backend among three replicas. Each needs the failure of several backends, a table with only one replica or a lowered number of replicas, or a partition that had already expired.

Those bugs account for ${counted.length} of the ${bugs.length} findings on this page. The other findings are fixed, unconfirmed or less harmful.`;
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
