/** `compare` on two stores: it certifies each, repeats what seems to differ, and shows their tables side by side. */

import { join } from 'node:path';
import type { Command } from 'commander';
import { Bench } from '../../extensions/systems/changes/bench.ts';
import { type Differences, differencesOf } from '../../extensions/systems/changes/comparison.ts';
import { storeComparison } from '../../extensions/systems/changes/sideBySide.ts';
import type { StoreComparison } from '../../extensions/systems/changes/storeComparison.ts';
import { withNemesis } from '../../extensions/systems/drivers/withFaults.ts';
import { loadDriver } from '../../extensions/systems/loading/load.ts';
import type { OutputFolder } from '../../fixtures/outputFolder.ts';
import { jsonText } from '../../fixtures/write.ts';
import { type Both, type Side, sides } from '../../model/util/sides.ts';
import type { TargetChoices } from '../../reports/cases/kind.ts';
import { type CaseReport, caseReport } from '../../reports/cases/report.ts';
import { caseDocument, casePlaces } from '../../reports/cases/view.ts';
import { type Blocks, onPage, paragraphs, tableBlock } from '../../reports/document/blocks.ts';
import { writeDocument } from '../../reports/document/folder.ts';
import { articleMarkdown } from '../../reports/document/markdown.ts';
import { articlePage, blocksMarkup } from '../../reports/document/page.ts';
import { terminalText } from '../../reports/document/terminal.ts';
import { openComparison, removeVerdict } from '../../reports/folders/comparison.ts';
import { historyPlace, openReport } from '../../reports/folders/report.ts';
import { html } from '../../reports/html/markup.ts';
import { madeBy } from '../../reports/version.ts';
import { searchOn } from '../cases/certify.ts';
import { type Session, withSession } from '../cases/session.ts';
import { type Context, print } from '../context.ts';
import { UsageError } from '../errors.ts';
import { exitOf, exits } from '../exits.ts';
import { expectOnly, type OutputOptions } from '../options.ts';
import { SearchProgress } from '../progress.ts';
import { displayOf } from '../terminal.ts';
import { kind } from './kind.ts';

interface Options extends OutputOptions, Pick<TargetChoices, 'suite' | 'scenario' | 'nemesis' | 'length'> {
  readonly base: string;
  readonly target?: string;
  readonly out: string;
  readonly seed: number;
  readonly runs?: number;
  readonly time?: number;
}

const SCHEME = 'system:';
const CHOICES = ['suite', 'scenario', 'nemesis', 'length'] as const;

/** Of `--time`, each search gets this share, and the repeats get the rest. */
const SEARCH_SHARE = 1 / 3;

const NOT_REPEATED: Differences = { promises: [], cells: [], speeds: { base: [], target: [] }, slower: {} };

const FILES = { page: 'comparison.html', summary: 'comparison.md', document: 'comparison.json' };

const tones = { violates: 'bad', 'no worse': 'good', unknown: 'warn' } as const;

function namesOf({ base, target = '' }: Options): Both<string> {
  if (![base, target].every((each) => each.startsWith(SCHEME) && each !== SCHEME))
    throw new UsageError('to compare stores, write both --base and --target as system:FILE');
  return { base: base.slice(SCHEME.length), target: target.slice(SCHEME.length) };
}

async function certified(side: Side, options: Options, session: Session, context: Context): Promise<CaseReport> {
  const { seed, runs, time } = options;
  const out = join(options.out, side);
  const choices = Object.fromEntries(
    CHOICES.flatMap((key) => (options[key] === undefined ? [] : [[key, options[key]]])),
  );
  const wishes = { target: options[side] ?? '', out, seed, runs, time: time && SEARCH_SHARE * time, choices };
  const record = await searchOn(kind, namesOf(options)[side], wishes, session, context);
  const report = caseReport(kind, record, { out, complete: true });
  writeDocument(caseDocument(report));
  return report;
}

function screenOf({ headline, legend, table, remarks, verdictLine }: StoreComparison, out: string): Blocks {
  const place = `report: ${join(out, FILES.page)}`;
  return [
    paragraphs([headline]),
    { ...tableBlock('Both stores', ...table), isFitted: true },
    {
      is: 'group',
      blocks: [paragraphs([legend, ...remarks]), { is: 'lines', lines: [place] }, { is: 'verdict', text: verdictLine }],
    },
  ];
}

function writeFiles(comparison: StoreComparison, folder: OutputFolder): void {
  const { verdict, headline, legend, remarks, verdictLine } = comparison;
  const table = tableBlock('Both stores', ...comparison.table);
  const links = sides.map((side) => html`<li><a href="${side}/report.html">The report on the ${side}</a></li>`);
  const body = [
    onPage(() => html`<div class="compared">${blocksMarkup(table)}</div>`, table),
    paragraphs([legend], 'aside'),
    paragraphs(remarks),
    onPage(() => html`<ul>${links}</ul>`),
    paragraphs([madeBy], 'aside'),
  ];
  const article = { tone: tones[verdict], title: verdictLine, headline, lead: paragraphs([verdictLine]), body };
  folder.write(
    new Map([
      [FILES.page, articlePage(article)],
      [FILES.summary, articleMarkdown(article)],
      [FILES.document, jsonText(comparison)],
    ]),
  );
}

/** Compares the stores that the command names, and gives the exit code. */
export async function compareStores(command: Command, context: Context): Promise<number> {
  const startMs = performance.now();
  expectOnly(command, ['base', 'target', 'out', 'format', 'seed', 'runs', 'time', ...CHOICES], 'stores');
  const options = command.opts<Options>();
  const { out, nemesis, time = Number.POSITIVE_INFINITY } = options;
  const names = namesOf(options);
  using folder = openComparison(out);
  using reportFolders = new DisposableStack();
  for (const side of sides) reportFolders.use(openReport(join(out, side), [...casePlaces, historyPlace]));
  // A mistake in the target's file should not wait for the search on the base.
  const drivers = { base: await loadDriver(names.base), target: await loadDriver(names.target) };
  removeVerdict(folder);
  return await withSession(kind, async (session) => {
    const base = await certified('base', options, session, context);
    if (session.signal.aborted) return exits.interrupted;
    const reports = { base, target: await certified('target', options, session, context) };
    const isOver = (): boolean => session.signal.aborted || performance.now() > startMs + time;
    const open = (side: Side) =>
      Bench.open(
        withNemesis(drivers[side].open, nemesis, { target: names[side] }),
        { nemesis, isOver },
        drivers[side].further,
      );
    const progress = new SearchProgress(context.stderr, { startMs });
    const records = { base: base.record, target: reports.target.record };
    const repeat = () => differencesOf(records, { open, isOver, onStep: (text) => progress.show(text) });
    const haveRun = sides.every((side) => records[side].result.totals !== undefined);
    const comparison = storeComparison(
      reports,
      haveRun && !session.signal.aborted ? await progress.during(repeat) : NOT_REPEATED,
    );
    writeFiles(comparison, folder);
    print(context, options.format, comparison, () =>
      terminalText(screenOf(comparison, out), tones[comparison.verdict], displayOf(context)),
    );
    return session.signal.aborted && comparison.verdict === 'unknown' ? exits.interrupted : exitOf(comparison.verdict);
  });
}
