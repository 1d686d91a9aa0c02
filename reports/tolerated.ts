import type { FailureKind, RunFinding, RunResult, Toleration } from '../engine/index.ts';
import type { Subject } from '../properties/questions/index.ts';
import { type Block, tableSection } from './document/blocks.ts';
import { clip } from './text.ts';

/** What a failure is about, without the tablets of a whole table. */
export type ReportedSubject = Omit<Subject, 'tablets'>;

/** A kind of failure that is not held against the target, with the subject of one occurrence. */
export interface ToleratedFailure extends Toleration, FailureKind {
  readonly subject?: ReportedSubject;
}

const NAME_LENGTH = 200;

/** The subject of a failure as a member of a report; none for the cluster as a whole. */
export function reportedSubject({ subject }: RunFinding): { readonly subject?: ReportedSubject } {
  const { tablets: _, ...named } = subject ?? {};
  const parts = Object.entries(named).map(([part, name]) => [part, clip(name, NAME_LENGTH)]);
  return parts.length === 0 ? {} : { subject: Object.fromEntries(parts) };
}

/** All that a campaign has tolerated, each with its rule. */
export function toleratedIn({
  counterexamples,
  setAside = [],
}: Pick<RunResult, 'counterexamples' | 'setAside'>): readonly ToleratedFailure[] {
  return [...counterexamples, ...setAside].flatMap((each) => {
    const { property, kind, toleratedBy } = each;
    return toleratedBy === undefined ? [] : [{ property, kind, ...reportedSubject(each), ...toleratedBy }];
  });
}

/** A departure from a convention is no failure, and stands among the notes. */
export function toleratedSection(result: RunResult): Block {
  const rows = toleratedIn(result)
    .filter(({ rule }) => rule !== 'convention')
    .map(({ property, kind, subject, rule, deviations }) => [
      property,
      kind,
      subjectText(subject),
      deviations === undefined ? rule : `${rule}: ${deviations.join(', ')}`,
    ]);
  return tableSection('Tolerated failures', ['property', 'kind', 'seen on', 'rule'], rows);
}

function subjectText(subject: ReportedSubject | undefined): string {
  const parts = Object.entries(subject ?? {}).map(([part, name]) => `${part} ${name}`);
  return parts.length === 0 ? 'the cluster' : parts.join(', ');
}
