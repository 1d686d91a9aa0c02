/** The one document that every kind of run becomes. The terminal and every file of a report are rendered from it. */

import type { RunResult } from '../../engine/index.ts';
import type { Drafted } from '../../fixtures/deviations/draft.ts';
import type { FolderContent } from '../../fixtures/files.ts';
import type { Wording } from '../outline/headline.ts';
import type { Report } from '../report.ts';
import type { FindingView, ReportView, RuleView, VerdictView } from '../view.ts';
import type { Blocks } from './blocks.ts';

/** How much is printed. */
export type Verbosity = { readonly verbose?: true; readonly quiet?: true };

/** What a terminal needs to know beside the run. */
export interface Printing extends Verbosity {
  /** The file of the report that people open; undefined when none could be written. */
  readonly page: string | undefined;
  /** How many counterexamples of earlier runs the folder keeps. */
  readonly earlier?: number;
  /** What stands for the verdict, if the run is a shard that has done its part. */
  readonly shardLine?: string;
}

/** What people read of a run, on a page or as Markdown. */
export interface Article {
  readonly tone: VerdictView['tone'];
  /** That of the browser's tab. */
  readonly title: string;
  /** The first sentence, in plain words. */
  readonly headline: string;
  /** The lines below it, which identify the run. */
  readonly lead: Blocks;
  readonly body: Blocks;
}

/** A finding as test reports and code scanners get it. */
export interface ToldFinding extends FindingView {
  /** The ids of all properties that it has broken. */
  readonly breaks: readonly string[];
  /** All of it, as plain text. */
  readonly text: string;
  /** What was seen, if it says that better than its message does. */
  readonly seen?: string;
}

/** What only the workload can show of a run in an article. */
export interface ArticleParts {
  /** The lines below the headline, which identify the run. */
  readonly lead: Blocks;
  readonly findings: Blocks;
  /** The tolerated findings, if they stand apart. */
  readonly known?: Blocks;
  readonly details?: Blocks;
  readonly footer?: Blocks;
}

/** The same in a terminal. */
export interface ScreenParts {
  readonly findings: Blocks;
  readonly details?: Blocks;
  /** The verdict with the lines around it. With `--quiet` nothing else is printed. */
  readonly closing: Blocks;
}

/**
 * A run as its readers get it. All that concerns promises, goals, tolerated failures and the verdict is made from
 * `result`, alike for every target. The other members tell the findings, which only their workload understands.
 */
export interface ReportDocument extends Pick<ReportView, 'sources' | 'traces'> {
  readonly result: RunResult;
  /** The folder of the report, as commands name it. */
  readonly out: string;
  /** Whether the run has ended. */
  readonly complete: boolean;
  readonly wording: Wording;
  /** The verdict in a few words, such as `violates: 2 findings`. */
  readonly verdictLine: string;
  /** What went wrong with the run itself, if that line does not say it. */
  readonly warnings: readonly string[];
  /** What was tested, in a word or two for a badge. */
  readonly scope: readonly string[];
  /** The one suite of a test report. Without it, each property is listed under its own. */
  readonly suite?: string;
  /** Its findings come with a table that makes a first screen. The promises are then left to `--verbose`, and folded on a page. */
  readonly hasFirstScreen?: boolean;
  /** The width of the screen, if it does not follow the terminal's. */
  readonly columns?: number;
  findings(): readonly ToldFinding[];
  rules(): readonly RuleView[];
  article(): ArticleParts;
  /** The shorter parts for the summary of a job, if there are any. */
  summary?(): Pick<ArticleParts, 'lead' | 'findings'>;
  screen(printing: Printing): ScreenParts;
  json(): Report;
  /** What a first list of known deviations would name. */
  drafted(): Drafted;
  /** The files of the report besides `report.json` and `report.md`, by their paths within it. */
  files(): FolderContent;
  /** The same for files that lie on the disk already, each with its place there. */
  stored(): ReadonlyMap<string, string>;
}
