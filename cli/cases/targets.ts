import type { CaseKind } from '../../reports/cases/kind.ts';
import { UsageError } from '../errors.ts';
import type { TargetKind } from '../targets/target.ts';

/** A kind of target that has its own kind of case. Its code is loaded only when it is named. */
export interface CaseTargetEntry {
  /** How it is written, such as `backend:FOLDER`. */
  readonly form: `${string}:${string}`;
  load(): Promise<{ readonly kind: CaseKind }>;
}

/** A line here gives a target `certify`, `doctor`, `generate`, `merge`, `promote`, `replay`, `validate` and every report. */
export const caseTargets: CaseTargetEntry[] = [
  { form: 'system:FILE', load: async () => await import('../systems/kind.ts') },
  { form: 'backend:FOLDER', load: async () => await import('../backend/kind.ts') },
];

const schemeOf = (target: string): string => target.replace(/:.*/s, '');

/** The entry for a scheme or a value of `--target`; undefined for a target that runs scenarios. */
export function caseTargetFor(target: string): CaseTargetEntry | undefined {
  return caseTargets.find(({ form }) => schemeOf(form) === schemeOf(target));
}

/**
 * What follows the scheme of a target.
 * @throws UsageError if it is not written in the entry's form
 */
export function nameAfterScheme(target: string, { form }: CaseTargetEntry): string {
  const prefix = `${schemeOf(form)}:`;
  if (!target.startsWith(prefix) || target === prefix) throw new UsageError(`write the target as ${form}`);
  return target.slice(prefix.length);
}

/** The entry for help texts, and for the commands that need scenarios. */
export function asTargetKind({ form }: CaseTargetEntry): TargetKind {
  const open = () => Promise.reject(new UsageError(`this command does not take ${form}; certify and replay do`));
  return { scheme: schemeOf(form), forms: [form], parse: (name) => ({ name, open }) };
}
