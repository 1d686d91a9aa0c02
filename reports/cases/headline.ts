/** What the first sentence of a report says of a system, in the words of its owner. */
import type { RunResult } from '../../engine/index.ts';
import type { CaseFinding } from '../../engine/search/index.ts';
import type { Wording } from '../outline/headline.ts';
import { listed } from '../outline/sentences.ts';
import { amount, figure } from './figures.ts';
import type { DescribedCase, Searched } from './kind.ts';
import { inOwnWords } from './ownWords.ts';
import { partNamed, searchOfPart, violatingParts } from './parts.ts';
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
    harms: record.parts ? harmsOfParts(record) : (systemName ?? result.totals) && `${harmsText(record)}${where}`,
    leftOut: leftOutText(record),
    isPartial: Boolean(record.untestedParts?.length),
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

const servicesText = (names: readonly string[]): string =>
  `the ${names.length === 1 ? 'service' : 'services'} ${listed(names)}`;

/** The harms of the worst store, and how the others have fared. */
function harmsOfParts(record: CaseRecord): string {
  const [worst = '', ...others] = violatingParts(record);
  const rest = (record.parts ?? []).map(({ name }) => name).filter((name) => ![worst, ...others].includes(name));
  return [
    `in ${partNamed(record, worst).title}, ${harmsText(record, searchOfPart(record, worst))}.`,
    ...(others.length > 0 ? [`There are violations in ${servicesText(others)} too.`] : []),
    ...(rest.length > 0 ? [`None was found in ${servicesText(rest)}.`] : []),
  ].join(' ');
}

/** What the owner has and the verdict says nothing about. The lines on what was not tried give the reasons. */
function leftOutText({ untestedParts = [], caches = [] }: CaseRecord): string {
  const untested = untestedParts.map((line) => line.replace(/ \(.*/s, ''));
  return [
    untested.length > 0 ? ` Not checked: ${listed(untested)}.` : '',
    caches.length > 0 ? ` Declared a cache, whose loss is accepted: ${listed(caches)}.` : '',
  ].join('');
}

/** The gravest harms without their causes, which the findings give. */
function harmsText(record: CaseRecord, { result }: Searched = record): string {
  const violations = result.findings.filter(({ status }) => status === 'violation');
  const harms = [...new Set(violations.map((each) => inOwnWords(record, harmOf(each).replace(/,.*/s, ''))))];
  return [...harms.slice(0, MOST_HARMS), ...(harms.length > MOST_HARMS ? ['and more'] : [])].join('; ');
}
