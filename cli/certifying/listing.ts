import type { Adapter } from '../../adapters/adapter.ts';
import { drawableSuites } from '../../engine/index.ts';
import { holdsIn } from '../../model/editions.ts';
import { allProperties, canJudgeSessions, propertiesWithSafety } from '../../properties/catalog.ts';
import { isListedFor } from '../../properties/incidents.ts';
import { missingFor, type Property, type Suite } from '../../properties/questions/index.ts';
import { plain } from '../../reports/text.ts';
import { wrapped } from '../../reports/wrapping.ts';
import { type Io, print } from '../context.ts';
import type { Custom } from '../customProperties.ts';
import type { ProfileOptions } from '../options.ts';
import type { Only } from '../selecting.ts';
import type { OpenTarget } from '../targets/target.ts';
import type { Format } from '../values.ts';
import { byReason } from './certificate.ts';

/** `certify --list`: prints what would be judged on a target, and why the rest would not. */
export function printListing(
  target: OpenTarget,
  { suite: suites, only, profile, custom = [] }: Only & Custom & ProfileOptions & { readonly suite: readonly Suite[] },
  format: Format,
  io: Io,
): void {
  const all = [...allProperties, ...custom]
    .filter((property) => holdsIn(profile, property) && isListedFor(target.adapter, property))
    .map((property) => {
      const { id, title, suite, level, clauses } = property;
      return {
        id,
        title,
        suite,
        level,
        clauses,
        reason: only?.includes(id) === false ? 'it was not selected' : whyNot(property, target, suites),
      };
    });
  const judged = all.filter(({ reason }) => reason === undefined);
  const notJudged = all.filter(({ reason }) => reason !== undefined);
  const name = target.redact(target.adapter.target);
  print(io, format, { target: name, judged, notJudged }, () =>
    [
      ...judged.map(({ id, title }) => `${id} `.padEnd(8) + wrapped(title, 8)),
      ...byReason(notJudged.map(({ id, reason }) => ({ id, why: `not checked: ${reason}` }))).map(
        (line) => `\n${wrapped(line)}`,
      ),
      `\n${wrapped(plain(`${judged.length} of ${all.length} properties would be checked on ${name}`))}`,
    ].join('\n'),
  );
}

function whyNot(property: Property, { adapter, recording }: OpenTarget, suites: readonly Suite[]): string | undefined {
  const lack = recording?.form === 'session' ? lackOfSession(property) : lackOf(adapter, property);
  if (property.check !== undefined || suites.includes(property.suite)) return lack;
  if (lack === undefined && propertiesWithSafety(suites).includes(property))
    return `the suite ${property.suite} was not chosen, but this is watched, and a failure counts`;
  const isPossible = drawableSuites([property.suite], adapter.capabilities).length > 0;
  return isPossible
    ? `the suite ${property.suite} was not chosen`
    : `the target cannot run the suite ${property.suite}`;
}

function lackOf(adapter: Adapter, property: Property): string | undefined {
  const unable = missingFor(property, adapter);
  if (unable.length > 0) return `the target cannot do ${unable.join(', ')}`;
  const { occasions } = property;
  return occasions?.every((each) => !adapter.capabilities.has(each))
    ? `the target can do none of ${occasions.join(', ')}`
    : undefined;
}

function lackOfSession(property: Property): string | undefined {
  return canJudgeSessions(property) ? undefined : 'a session holds single answers only';
}
