import { makeBadge } from 'badge-maker';
import type { ReportView } from '../view.ts';

const colors = { good: 'brightgreen', bad: 'red', warn: 'yellow' } as const;

/** `badge.svg`: the verdict, and what it is about. */
export function badgeSvg({ verdict: { scope, line, tone } }: ReportView): string {
  return makeBadge({ label: `tabletproof ${scope}`, message: line.replace(/[:;].*/, ''), color: colors[tone] });
}
