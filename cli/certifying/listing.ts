import type { Adapter, Capability } from '../../adapters/adapter.ts';
import { commandsOf } from '../../adapters/starrocks/live/hooks/fault.ts';
import { hookedFaults } from '../../adapters/starrocks/live/hooks/faultHooks.ts';
import { drawableSuites } from '../../engine/index.ts';
import { holdsIn } from '../../model/editions.ts';
import { noBreakdown } from '../../properties/breakdown.ts';
import { allProperties, canJudgeSessions, propertiesWithSafety } from '../../properties/catalog.ts';
import { isListedFor } from '../../properties/incidents.ts';
import { type Lack, lackFor } from '../../properties/prerequisites.ts';
import { missingFor, type Property, type Suite } from '../../properties/questions/index.ts';
import { isCheckedIn } from '../../properties/selection.ts';
import { byReason } from '../../reports/document/screen.ts';
import { plain } from '../../reports/text.ts';
import { wrapped } from '../../reports/wrapping.ts';
import { type Io, print } from '../context.ts';
import type { Custom } from '../customProperties.ts';
import type { ProfileOptions } from '../options.ts';
import type { Only } from '../selecting.ts';
import type { OpenTarget } from '../targets/target.ts';
import type { Format } from '../values.ts';

/** `certify --list`: prints what would be judged on a target, and why the rest would not. */
export function printListing(
  target: OpenTarget,
  { suite: suites, only, profile, custom = [] }: Only & Custom & ProfileOptions & { readonly suite: readonly Suite[] },
  format: Format,
  io: Io,
): void {
  const all = [...allProperties, ...custom]
    .filter((property) => property !== noBreakdown)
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
  const name = target.adapter.target;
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

/** In real time a run takes minutes. So it says at its start which MUSTs are likely to wait in vain for a fault. */
export function forecastLines({ adapter, recording }: OpenTarget, properties: readonly Property[]): readonly string[] {
  if (recording !== undefined || adapter.capabilities.has('virtualTime')) return [];
  const reasons = properties
    .filter((each) => each.level === 'must' && missingFor(each, adapter).length === 0)
    .map((each) => ({ id: each.id, faults: foreseenLack(adapter, each)?.unable.filter(isFault) ?? [] }))
    .filter(({ faults }) => faults.length > 0)
    .map(({ id, faults }) => ({ id, why: `unlikely to be checked without ${faults.join(', ')}` }));
  return byReason(reasons).map((line) => wrapped(line));
}

function isFault(capability: Capability): boolean {
  return hookedFaults.some((fault) => commandsOf(fault).some((kind) => kind === capability));
}

function foreseenLack({ capabilities }: Adapter, property: Property): Lack | undefined {
  return lackFor(property, { capabilities, unshown: [] }, false);
}

function whyNot(property: Property, { adapter, recording }: OpenTarget, suites: readonly Suite[]): string | undefined {
  const lack = recording?.form === 'session' ? lackOfSession(property) : lackOf(adapter, property);
  if (property.check !== undefined || isCheckedIn(property, suites)) return lack;
  if (lack === undefined && propertiesWithSafety(suites).includes(property))
    return `the suite ${property.suite} was not chosen, but this is watched, and a failure counts`;
  const isPossible = drawableSuites([property.suite], adapter.capabilities).length > 0;
  return isPossible
    ? `the suite ${property.suite} was not chosen`
    : `the target cannot run the suite ${property.suite}`;
}

function lackOf(adapter: Adapter, property: Property): string | undefined {
  const missing = missingFor(property, adapter);
  const unable = missing.length > 0 ? missing : foreseenLack(adapter, property)?.unable;
  return unable && `the target cannot do ${unable.join(', ')}`;
}

function lackOfSession(property: Property): string | undefined {
  return canJudgeSessions(property) ? undefined : 'a session holds single answers only';
}
