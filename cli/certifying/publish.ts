/** Turns the result of a campaign of scenarios into its document. */

import type { CampaignResult } from '../../engine/index.ts';
import type { Recording } from '../../fixtures/runs/read.ts';
import type { Profile } from '../../model/profile.ts';
import { campaignDocument } from '../../reports/campaign/document.ts';
import type { ReportDocument } from '../../reports/document/document.ts';
import { type Findings, findingsOf } from '../../reports/findings.ts';
import type { NamedTarget } from '../../reports/namedTarget.ts';
import type { Io } from '../context.ts';
import type { Custom } from '../customProperties.ts';
import { type PublishOptions, publishDocument } from '../publishing.ts';

/** A finished run. */
export interface Finished extends Custom {
  /** Without secrets, and with the known deviations applied. */
  readonly result: CampaignResult;
  readonly named: NamedTarget;
  /** The recording that this run has made; it becomes part of the report. */
  readonly recording?: string | undefined;
  /** The recording by which findings are told, where they cannot simply be run again. */
  readonly evidence?: Recording | undefined;
  /** The numbers by which the target was judged; those of the named profile when absent. */
  readonly inForce?: Profile;
}

/**
 * Writes all reports of a run and prints its certificate.
 *
 * @returns the exit code.
 */
export async function publish(run: Finished, options: PublishOptions, io: Io): Promise<number> {
  const findings = { ...(await findingsIn(run, options.out)), date: io.now?.() ?? new Date() };
  return publishDocument(campaignDocument(findings, run.recording), options, io);
}

/** The document of a run that has not ended. */
export function interimDocument({ result, named, recording }: Finished, out: string): ReportDocument {
  return campaignDocument(findingsOf(result, { out, named, complete: false }), recording);
}

async function findingsIn({ result, named, evidence, inForce, custom }: Finished, out: string): Promise<Findings> {
  const setting = { out, named, inForce, complete: true };
  if (evidence?.form !== 'campaign' || result.counterexamples.length === 0) return findingsOf(result, setting);
  const { withRecordedEvidence } = await import('../../reports/recorded/evidence.ts');
  const recorded = await withRecordedEvidence(result, evidence, inForce ?? evidence.profile, custom);
  return findingsOf(recorded.result, { ...setting, sessions: recorded.sessions });
}
