/** The forms of a document that tests read. */

import { campaignDocument } from '../campaign/document.ts';
import type { CaseReport } from '../cases/report.ts';
import { caseDocument } from '../cases/view.ts';
import { screenText } from '../document/terminal.ts';
import { reportView } from '../document/view.ts';
import type { Findings } from '../findings.ts';

export const campaignView = (findings: Findings) => reportView(campaignDocument(findings));
export const reportPage = (findings: Findings) => campaignView(findings).page();
export const jobSummary = (findings: Findings) => campaignView(findings).summary();
export const casePage = (report: CaseReport) => reportView(caseDocument(report)).page();

/** All but the last line, which has the verdict and is never broken. */
export function terminalText(report: CaseReport, { columns, verbose }: { columns: number; verbose?: boolean }): string {
  const text = screenText(caseDocument(report), { page: 'report.html', ...(verbose && { verbose }) }, { columns });
  return text.slice(0, text.lastIndexOf('\n'));
}
