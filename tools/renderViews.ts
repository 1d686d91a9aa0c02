import * as catalog from '../model/views/catalog.ts';
import * as replication from '../model/views/replication.ts';
import * as snapshot from '../model/views/snapshot.ts';
import { markdown } from '../reports/text.ts';
import { codes, page } from './page.ts';

interface DocumentedColumn {
  readonly expected: string;
  readonly mainOnly: boolean;
  readonly isInEdition?: true;
}

interface DocumentedView {
  readonly name: string;
  readonly columns: Readonly<Record<string, DocumentedColumn>>;
}

const intro = `A [server that you check over the MySQL protocol](../reference/sqlTargets.md) must answer each statement below with the listed columns. It may have further columns between them, since the kit finds columns by their names.
Columns that are marked "releases" exist in releases of StarRocks, but not in its documentation, so the profile \`documented-3.4\` does not require them.

A column of the type text may be NULL. A column whose type has a question mark may be NULL or \`N/A\`. The documentation shows a missing time as \`N/A\`, and releases show it as NULL.
Times have the form \`yyyy-MM-dd HH:mm:ss\`. A task's \`Timeout\` is in seconds in \`documented-3.4\`, and in milliseconds in releases.`;

/** The types that the introduction explains, by the words that error messages use for them. */
const typeNames: Readonly<Record<string, string>> = {
  'a text or NULL': 'text',
  'a number': 'number',
  'a whole number': 'integer',
  'a whole number, NULL or N/A': 'integer?',
  'true or false': 'boolean',
  'yyyy-MM-dd HH:mm:ss, NULL or N/A': 'time?',
};

/** `docs/starrocksManual/views.md`: the columns of every view. */
export function renderViews(): string {
  // By name: in which order a module lists its exports depends on who loads it.
  const views = [replication, catalog, snapshot]
    .flatMap(viewsIn)
    .sort((left, right) => (left.name < right.name ? -1 : 1));
  return page('Views', intro, ...views.flatMap(section));
}

/** Views are found among a module's exports, so that a new one is never forgotten. */
function viewsIn(module: object): readonly DocumentedView[] {
  const exported: readonly unknown[] = Object.values(module);
  return exported.filter(isView);
}

function isView(value: unknown): value is DocumentedView {
  return typeof value === 'object' && value !== null && 'name' in value && 'columns' in value;
}

/** Neighbouring columns of one type are listed together, so that their order still shows. */
function section({ name, columns }: DocumentedView): readonly string[] {
  const rows: { names: string[]; holds: string }[] = [];
  for (const [heading, column] of Object.entries(columns)) {
    const last = rows.at(-1);
    if (last?.holds === holdsOf(column)) last.names.push(heading);
    else rows.push({ names: [heading], holds: holdsOf(column) });
  }
  return [`## \`${name}\``, rows.map(({ names, holds }) => `${codes(names)} (${holds})`).join(', ')];
}

function holdsOf({ expected, mainOnly, isInEdition }: DocumentedColumn): string {
  const type = typeNames[expected] ?? markdown(expected);
  return mainOnly ? `${type}; releases${isInEdition ? ', `documented-4.0`' : ''}` : type;
}
