import { type Profile, profiles } from '../model/profile.ts';
import { markdownTable } from '../reports/text.ts';
import { page } from './page.ts';

const intro = `A profile holds the differences between the StarRocks documentation and the releases, as data. The reference, the
properties and the views take their numbers from it. \`--profile\` chooses one. With the profile of a release, a system
must do what that release does, even where the documentation says otherwise. With \`documented-3.4\` it must do what the
documentation says.

| profile | describes |
| --- | --- |
| \`documented-3.4\` (default) | the documentation to the letter. Where it leaves something open, [interpretations.md](../../model/interpretations.md) says what the reference does |
| \`documented-4.0\` | the same for the edition of the two pages that describes 4.0.6. It adds intervals by statement, the status of snapshots, the built-in volume, nodes that join after a restore, and states of balance: [eight clauses](../reference/properties.md#by-clause) |
| \`starrocks-3.4\`, \`starrocks-3.5\` | what these releases do, from the source of May 2025 that lies between them. 3.5 differs from 3.4 in the storage volumes that \`cluster_snapshot.yaml\` may list (it has \`GS\` as well) and in what it shows of moves |
| \`starrocks-4.0\` | what this release does, going by the main branch of October 2025 |
| \`starrocks-4.1\` | what its branch of March 2026 did when it was [checked](../starrocksManual/results.md#tested-builds): as the main branch, except in how a snapshot job finishes |
| \`starrocks-main\` | what the main branch does (commit \`70d1c246d805\`, January 2026). Its pure functions agree with the [recorded behaviour](../../fixtures/vectors/README.md) |

[profiles.md](profiles.md) has every value of every profile.`;

const introOfFields = `These are the values of each [profile](releases.md#profiles). Unless the last column says otherwise, \`documented-4.0\` is like \`documented-3.4\`, and each release is like main. Each field is explained
beside its declaration in \`model/profile.ts\` and \`model/snapshot/profile.ts\`. Values in which main departs from the documentation are bold.`;

/** What releases do that no field says: what it is, where it is described, and why there is no field. */
const unexpressed: readonly (readonly [release: string, does: string, reason: string])[] = [
  [
    '3.4, 3.5',
    'count the [interval](snapshots.md#interval) of snapshots from the end of a job',
    'the reference counts from start to start, as the main branch does',
  ],
  [
    '3.4, 3.5',
    'record the FE journal id 0 for the [snapshot that was restored](restore.md#restored-job)',
    'it shows until the next snapshot only',
  ],
  [
    '3.4, 3.5 before 3.5.2',
    'sometimes fail to start when a restore [lists other FEs](restore.md#nodes-and-volumes)',
    'it is a race between threads, and the reference has only one',
  ],
  [
    '3.4, 3.5',
    'never end a job that [lost its volume at OFF](snapshots.md#off-during-a-job) once there is a newer one',
    'in the reference the next leader ends every unfinished job',
  ],
  [
    '3.4 before 3.4.6, 3.5 of May 2025',
    'write no load to a [replica that is being removed](loads.md#replicas-being-removed), but wait for it',
    'the reference removes a replica in one step',
  ],
  [
    '3.4, 3.5',
    'never again schedule a tablet whose [task has expired](scheduler.md#sets-of-tasks)',
    'a task expires only when its table is erased, which the reference does at once',
  ],
];

/** The section of `docs/starrocks/releases.md` that says which profiles there are. */
export const profilesSection: readonly string[] = ['## Profiles', intro];

/** `docs/starrocks/profiles.md`: every field of every profile. */
export function renderProfiles(): string {
  const fields = [...new Set(Object.values(profiles).flatMap(Object.keys))].filter((field) => field !== 'name');
  const common = fields.filter(
    (field) => new Set(Object.values(profiles).map((each) => fieldOf(each, field))).size === 1,
  );
  const differing = fields.filter((field) => !common.includes(field));
  return page(
    'The fields of profiles',
    introOfFields,
    markdownTable(['field', '`documented-3.4`', '`starrocks-main`', 'exceptions'], differing.map(rowOf)),
    '## The same in all profiles',
    common.map((field) => `- \`${field}\`: ${fieldOf(profiles['documented-3.4'], field)}`).join('\n'),
    '## Differences without a field',
    markdownTable(['release', 'what it does', 'why there is no field'], unexpressed),
  );
}

function fieldOf(profile: Profile, field: string): string {
  return shown(Object.entries(profile).find(([name]) => name === field)?.[1]);
}

function rowOf(field: string): readonly string[] {
  const valueIn = (profile: Profile): string => fieldOf(profile, field);
  const documented = valueIn(profiles['documented-3.4']);
  const main = valueIn(profiles['starrocks-main']);
  const exceptions = Object.values(profiles)
    .filter((profile) => valueIn(profile) !== (profile.name.startsWith('documented') ? documented : main))
    .map((profile) => `\`${profile.name}\`: ${valueIn(profile)}`);
  return [`\`${field}\``, documented, main === documented ? main : `**${main}**`, exceptions.join('; ')];
}

function shown(value: unknown): string {
  if (value === undefined) return 'not set';
  if (typeof value === 'number') return value.toLocaleString('en-US');
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.map(shown).join(', ');
  if (typeof value !== 'object' || value === null) return String(value);
  const parts = Object.entries(value).map(([name, part]) => `${name} ${shown(part)}`);
  return parts.join(', ');
}
