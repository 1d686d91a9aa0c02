/** What the first sentence of a report says of a system, in the words of its owner. */
import type { RunResult } from '../../engine/index.ts';
import type { CaseFinding } from '../../engine/search/index.ts';
import type { Wording } from '../outline/headline.ts';
import { listed } from '../outline/sentences.ts';
import { amount, figure } from './figures.ts';
import type { DescribedCase } from './kind.ts';
import { inOwnWords } from './ownWords.ts';
import type { CaseRecord } from './record.ts';

/** A headline names so many. */
const MOST_HARMS = 3;

export function caseWording(
  record: CaseRecord,
  { properties, counterexamples }: RunResult,
  whyUnknown: string,
): Wording {
  const { target, systemName, result } = record;
  const failed = properties.filter(({ verdict, tolerated }) => verdict === 'fail' && !tolerated).map(({ id }) => id);
  const where = systemName === undefined ? ` (${failed.join(', ')} on ${target}).` : `. Tested: ${systemName}.`;
  return {
    name: systemName,
    trial: trialText(record),
    caveat: untriedText(record),
    harms: (systemName ?? result.totals) && `${harmsText(record)}${where}`,
    clearest: counterexamples[0]?.property,
    whyUnknown,
  };
}

/** What a real system was put through. Its user knows faults better than the kit's subjects. */
function trialText({ result: { totals } }: CaseRecord): string | undefined {
  if (totals === undefined) return undefined;
  const names = totals.faults.map(({ name }) => name);
  const faults =
    names.length === 0 ? 'without a fault' : `with the ${names.length === 1 ? 'fault' : 'faults'} ${listed(names)}`;
  return `, in ${amount(totals.scenarios, 'scenario')} ${faults}`;
}

/** A promise about crash points is only as good as its sample. */
function untriedText({ result: { totals } }: CaseRecord): string {
  const { forms = 0, untriedForms = 0 } = totals ?? {};
  if (untriedForms === 0) return '';
  return ` ${figure(untriedForms)} of ${amount(forms, 'form')} of crash states and failed calls went untried.`;
}

/** What is wrong, in the words of the target's owner. */
export function harmOf({ scenario, failure }: Pick<CaseFinding<DescribedCase>, 'scenario' | 'failure'>): string {
  return scenario.harm ?? failure.kind;
}

/** The gravest harms without their causes, which the findings give. */
function harmsText(record: CaseRecord): string {
  const violations = record.result.findings.filter(({ status }) => status === 'violation');
  const harms = [...new Set(violations.map((each) => inOwnWords(record, harmOf(each).replace(/,.*/s, ''))))];
  return [...harms.slice(0, MOST_HARMS), ...(harms.length > MOST_HARMS ? ['and more'] : [])].join('; ');
}
