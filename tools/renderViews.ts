import * as catalog from '../model/views/catalog.ts';
import * as replication from '../model/views/replication.ts';
import * as snapshot from '../model/views/snapshot.ts';
import { markdown, markdownTable } from '../reports/text.ts';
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

const intro = `The columns that a target must show, for each statement. Columns are found by name, so a target may have more of them,
anywhere. Columns that are marked "releases" are missing in \`documented-3.4\`.

A moment that has not come yet is \`N/A\` with \`documented-3.4\`, and NULL with the profiles of releases. \`Timeout\`
in the task lists is in seconds with the former and in milliseconds with the latter.`;

/** `docs/reference/views.md`: the columns of every view. */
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

/** Neighbouring columns that hold the same share a row, so that their order still shows. */
function section({ name, columns }: DocumentedView): readonly string[] {
  const rows: { names: string[]; holds: string }[] = [];
  for (const [heading, column] of Object.entries(columns)) {
    const last = rows.at(-1);
    if (last?.holds === holdsOf(column)) last.names.push(heading);
    else rows.push({ names: [heading], holds: holdsOf(column) });
  }
  const cells = rows.map(({ names, holds }) => [codes(names), holds]);
  return [`## \`${name}\``, markdownTable(['columns', 'a cell holds'], cells)];
}

function holdsOf({ expected, mainOnly, isInEdition }: DocumentedColumn): string {
  return markdown(expected) + (mainOnly ? ` (releases${isInEdition ? ', `documented-4.0`' : ''})` : '');
}
