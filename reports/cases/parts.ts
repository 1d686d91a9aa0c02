/** Tells the stores of a target apart, if it has several: what each has shown, and which is the worst. */

import { type CaseFinding, partNamedBy } from '../../engine/search/index.ts';
import type { ListedPart, Searched } from './kind.ts';
import type { CaseRecord } from './record.ts';

/** The store that a finding is about, if the target has several. */
export function partOfFinding({ failure }: Pick<CaseFinding, 'failure'>): string | undefined {
  return partNamedBy(failure.property);
}

/** The findings, the runs and the rows of one store. Their ids still begin with its name. */
export function searchOfPart({ result }: Searched, part: string | undefined): Searched {
  const { findings, summaries = [], totals } = result;
  const incidents = totals?.incidents?.filter((row) => row.part === part) ?? [];
  return {
    result: {
      ...result,
      findings: findings.filter((each) => partOfFinding(each) === part),
      summaries: summaries.filter(({ caseId }) => caseId !== undefined && partNamedBy(caseId) === part),
      ...(totals && { totals: { ...totals, incidents } }),
    },
  };
}

/** The stores with a violation, in the order of their findings. A report has the gravest finding first. */
export function violatingParts({ result }: Searched): readonly string[] {
  const violations = result.findings.filter(({ status }) => status === 'violation');
  return [...new Set(violations.flatMap((each) => partOfFinding(each) ?? []))];
}

/** A piece of advice that says which store it is for, unless it does so already. */
export function adviceForPart(part: string | undefined, advice: string): string {
  return part === undefined || advice.endsWith(` on ${part}`) ? advice : `for ${part}, ${advice}`;
}

/** A store as its owner calls it. */
export function partNamed({ parts = [] }: Pick<CaseRecord, 'parts'>, name: string): ListedPart {
  return parts.find((each) => each.name === name) ?? { name, title: name };
}
