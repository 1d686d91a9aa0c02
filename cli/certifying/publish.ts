import { join } from 'node:path';
import type { Command } from 'commander';
import type { CampaignResult } from '../../properties/campaign/index.ts';
import { countEarlier } from '../../reports/earlier.ts';
import { writeReport } from '../../reports/folder.ts';
import type { NamedTarget } from '../../reports/namedTarget.ts';
import { type Context, print } from '../context.ts';
import { exitOf } from '../exits.ts';
import { defaultReportFolder, type OutputOptions, withFormat } from '../options.ts';
import { certificateText } from './certificate.ts';

/** Options of every command that ends with a certificate. */
export type ReportingOptions = OutputOptions & { readonly out: string };

/** Adds the options that say where a certificate goes and in which forms. */
export function withReporting(command: Command): Command {
  return withFormat(command).option('--out <dir>', 'folder of the report', defaultReportFolder);
}

/** A finished run. */
export interface Finished {
  /** Without secrets, and with the known deviations applied. */
  readonly result: CampaignResult;
  readonly named: NamedTarget;
  /** The recording that this run has made; it becomes part of the report. */
  readonly recording?: string | undefined;
}

/**
 * Writes all reports of a run and prints its certificate.
 *
 * @returns the exit code.
 */
export async function publish(run: Finished, { format, out }: ReportingOptions, context: Context): Promise<number> {
  const report = writeReport(out, run.result, true, run.recording, run.named);
  const counterexamples = report.counterexamples.map((each) => ({ ...each, path: join(out, each.path) }));
  const document = { ...report, counterexamples };
  print(context, format, document, () => certificateText(document, out, run.named, countEarlier(out)));
  return exitOf(report.verdict);
}
