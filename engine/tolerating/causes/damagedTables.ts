import type { Inspection } from '../../../adapters/adapter.ts';
import { checkOf, isAboutReplay, isCorePromise } from '../../../properties/incidents.ts';
import type { Failure } from '../../running/checker/judge.ts';
import type { KnownDeviation } from '../deviation.ts';

/** The metadata of colocate groups belongs to no single table, so it counts as a table of its own. */
const COLOCATE_GROUPS = '(colocate groups)';

/** The tables whose metadata or replicas an incident is about. Exceptions and locks have none, so no earlier damage excuses them. */
export function tablesOf(incident: Failure): readonly string[] {
  const check = checkOf(incident);
  if (!isAboutReplay(check) && !isCorePromise(check)) return [];
  const isOfGroups = /^Colocate\w+\.|\.colocateGroup /.test(incident.kind);
  return [incident.subject?.table ?? [], isOfGroups ? COLOCATE_GROUPS : []].flat();
}

/** The tables that a known deviation has damaged. Those of an exception are the ones of which its facts hold, or of these the facts that its entry asks for. */
export function tablesDamagedBy(
  { when = {} }: KnownDeviation,
  failure: Failure,
  tablesByFact: Inspection['tablesByFact'] = {},
): readonly string[] {
  const named = [...tablesOf(failure), failure.subject?.table ?? []].flat();
  if (named.length > 0 || checkOf(failure) !== 'exception') return named;
  const all = Object.entries(tablesByFact);
  const asked = all.filter(([fact]) => fact in when);
  return (asked.length > 0 ? asked : all).flatMap(([, tables]) => tables);
}
