/**
 * What the reporters know of a run. Certificates, comparisons and searches each make one view, and get every format from it.
 * Names, titles and messages are already free of control characters. Each format does its own escaping.
 */
export interface ReportView {
  /** The stem of the report's files, as in `report.html`. */
  readonly name: string;
  readonly verdict: VerdictView;
  readonly suites: readonly SuiteView[];
  readonly rules: readonly RuleView[];
  readonly findings: readonly FindingView[];
  /** Files that may be the user's adapter or program, at which findings are shown. When absent, annotations name no file. */
  readonly sources?: readonly string[] | undefined;
  /** What `--format json` prints. */
  document(): unknown;
  /** The whole report as HTML. */
  page(): string;
  /** The summary of a job, as Markdown. */
  summary(): string;
  /** The findings as sequences of states. */
  traces(): readonly TraceView[];
}

/** The colour of a verdict. */
export const verdictTones = { conforms: 'good', violates: 'bad', unknown: 'warn' } as const;

/** How a run has ended. */
export interface VerdictView {
  readonly tone: 'good' | 'bad' | 'warn';
  /** Such as `violates: 2 findings`. A badge has the part before the colon. */
  readonly line: string;
  /** What it is about, in a few words. */
  readonly scope: string;
  /** False if the run broke off, or has no verdict. */
  readonly isConclusive: boolean;
  /** What a job must show although no finding says it. */
  readonly problem?: { readonly level: Level; readonly text: string } | undefined;
  /** The property bag of the run in SARIF. */
  readonly properties: Readonly<Record<string, unknown>>;
}

/** Checks that belong together. */
export interface SuiteView {
  readonly name: string;
  /** `tabletproof.NAME` when absent. */
  readonly className?: string;
  readonly properties?: Readonly<Record<string, string>>;
  readonly checks: readonly CheckView[];
}

/** A property, or something else that a test report lists. */
export type CheckView = { readonly name: string; readonly output?: string } & CheckOutcome;

/** What forbids a certificate is `failed` or `error`, never `skipped`. */
export type CheckOutcome =
  | { readonly status: 'passed' | 'skipped'; readonly output?: string }
  | { readonly status: 'error'; readonly type: string; readonly message: string }
  | { readonly status: 'failed'; readonly type: string; readonly message: string; readonly details: string };

/** A promise that findings refer to. */
export interface RuleView {
  readonly id: string;
  readonly title: string;
  readonly help?: { readonly text: string; readonly url: string };
}

/** How serious something is. */
export type Level = 'error' | 'warning' | 'notice';

/** One finding. */
export interface FindingView {
  /** One that is `tolerated` is mentioned, but raises no alert. */
  readonly level: Level | 'tolerated';
  readonly rule: string;
  readonly title: string;
  /** Plain text that can be read without the title. */
  readonly message: string;
  /** The text of its annotation. Absent for a probable consequence of another finding. */
  readonly annotation?: string | undefined;
  /** The file that replays it, from the working directory. */
  readonly path: string;
  /** Tells it from other findings, also in later runs. */
  readonly identity: { readonly property: string; readonly kind: string; readonly clauses?: readonly string[] };
}

/** A finding as the state after each of its steps. */
export interface TraceView {
  /** Of the finding, within the report. */
  readonly folder: string;
  readonly description: string;
  readonly states: readonly StateView[];
}

/** A step, and what the target shows afterwards. */
export interface StateView {
  readonly step: number;
  readonly atMs?: number;
  /** With its arguments. The state before the first step has none. */
  readonly command?: { readonly do: string } | undefined;
  readonly outcome?: string | undefined;
  readonly rows?: ReadonlyMap<string, { readonly subject: string; readonly cells: Readonly<Record<string, string>> }>;
}
