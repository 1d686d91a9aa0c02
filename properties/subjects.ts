import { type Designed, mostLagging } from '../model/design.ts';
import type { Scenario } from '../model/scenario.ts';
import {
  type BaseSuite,
  type Property,
  type SubjectName,
  type Suite,
  subjectNames,
  suiteNames,
  suites,
} from './questions/index.ts';

/** One of the five things that the kit is about. */
interface SubjectDefinition {
  readonly title: string;
  /** The suites whose scenarios it runs. A target must be able to run those of the first. */
  readonly bases: readonly [BaseSuite, ...BaseSuite[]];
  /** The clauses that its test vectors are about. */
  readonly clauses: readonly string[];
  /** Its main promises: it does not pass before each of them has. */
  readonly main: readonly string[];
  /** Its properties, by their ids or the prefix of their group, besides those that name it as their suite. */
  readonly members: readonly string[];
}

/** The five subjects. A property may belong to several, or to none. */
export const subjectDefinitions: Readonly<Record<SubjectName, SubjectDefinition>> = {
  quorum: {
    title: 'write quorum',
    bases: ['replication'],
    clauses: ['R01', 'R02', 'R03', 'R04', 'R05', 'R12', 'R13'],
    main: ['WQ-3', 'WQ-6', 'WQ-12', 'WQ-13', 'DU-1'],
    members: ['WQ', 'DU-1', 'RF-1', 'RF-2', 'DDL-1', 'CL-4', 'CL-10'],
  },
  clones: {
    title: 'incremental and full clones',
    bases: ['replication'],
    clauses: ['R01', 'R02', 'R05', 'R06', 'R07', 'R08', 'R09', 'R10', 'R11', 'R12', 'R13', 'R14'],
    main: ['CL-1', 'SC-11', 'SC-24', 'DU-1'],
    members: [
      ...['CL', 'DU', 'CK-2', 'CK-3', 'SC-9', 'SC-11', 'SC-13', 'SC-14', 'SC-15', 'SC-16', 'SC-17', 'SC-20'],
      ...['SC-24', 'SC-26', 'SC-27', 'SC-28', 'SC-31', 'SC-29'],
    ],
  },
  slots: {
    title: 'clone slots',
    bases: ['replication', 'balancing'],
    clauses: ['R10', 'R29', 'R30', 'R31'],
    main: ['SL-1', 'SL-2', 'SL-3', 'SL-4'],
    members: ['SL'],
  },
  balancing: {
    title: 'load balancing',
    bases: ['balancing'],
    clauses: ['R23', 'R24', 'R25', 'R26', 'R27'],
    main: ['LB-8', 'LB-10', 'LB-14'],
    members: [],
  },
  retention: {
    title: 'snapshot retention',
    bases: ['snapshot', 'restore'],
    clauses: ['S01', 'S02', 'S03', 'S06', 'S07', 'S08', 'S09', 'S10', 'S11', 'S12', 'S13'],
    main: ['SN-1', 'SN-2', 'SN-4', 'SN-5'],
    members: [
      ...['SN-1', 'SN-2', 'SN-3', 'SN-4', 'SN-5', 'SN-6', 'SN-8', 'SN-9', 'SN-10', 'SN-11', 'SN-12', 'SN-18', 'SN-19'],
      ...['SN-20', 'SJ-8', 'SJ-9', 'SJ-10', 'SJ-11', 'SP-2', 'SP-3', 'SP-4', 'SP-5', 'SP-6', 'SP-7', 'SP-8', 'SP-10'],
      ...['RS-1', 'RS-2', 'RS-3', 'RS-4', 'RS-5', 'RS-6', 'RS-8', 'RS-9', 'RS-13', 'RS-14', 'RS-18', 'RS-19'],
    ],
  },
};

type Member = Pick<Property, 'id' | 'suite'>;

/** Whether it has scenarios of its own. `balancing` does, and is a subject too. */
export function isBaseSuite(suite: Suite): suite is BaseSuite {
  return suites.some((each) => each === suite);
}

/** The suites whose scenarios a suite runs. */
export function basesOf(suite: Suite): SubjectDefinition['bases'] {
  return isBaseSuite(suite) ? [suite] : subjectDefinitions[suite].bases;
}

/** The same of several, each once. */
export function baseSuitesOf(chosen: readonly Suite[]): readonly BaseSuite[] {
  return [...new Set(chosen.flatMap(basesOf))];
}

/** Whether a property belongs to one of these suites. */
export function isInSuites({ id, suite }: Member, chosen: readonly Suite[]): boolean {
  const isNamed = (member: string): boolean => id === member || id.startsWith(`${member}-`);
  return chosen.some(
    (each) => each === suite || (!isBaseSuite(each) && subjectDefinitions[each].members.some(isNamed)),
  );
}

/**
 * What a certificate asks of a property. A subject asks for its `main` promises, which nothing excuses, and the rest is `optional`.
 * A base suite asks for each of its MUSTs as `usual`, unless the user leaves that out. `balancing` is both: where only whole subjects
 * were chosen, it asks for its other MUSTs `if possible` on the target.
 *
 * @param among all properties of the run.
 * @param only those that were asked for by name.
 */
export function demandOn(
  property: Member,
  chosen: readonly Suite[],
  among: readonly Member[],
  only: readonly string[] = [],
): 'main' | 'usual' | 'if possible' | 'optional' {
  const named = subjectNames.filter((each) => chosen.includes(each));
  const hasPromises = (suite: Suite): boolean =>
    named.some(
      (each) => each === suite && subjectDefinitions[each].main.every((id) => among.some((other) => other.id === id)),
    );
  const subjects = named.filter((each) => !isBaseSuite(each) || chosen.every(hasPromises));
  if (subjects.some((each) => subjectDefinitions[each].main.includes(property.id))) return 'main';
  if (only.includes(property.id) || !isInSuites(property, subjects)) return 'usual';
  if (!chosen.includes(property.suite)) return 'optional';
  return subjects.some((each) => each === property.suite) ? 'if possible' : 'usual';
}

/** Whether a declared design keeps a system out of the situation that a main promise is about. Under ALL alone no replica misses a load. */
export function isWaivedBy(designed: Designed, id: string): boolean {
  return id === 'CL-1' && mostLagging(designed, 3) === 0;
}

/** The clauses that the test vectors of these subjects are about. Base suites have none here: their scenarios name them. */
export function clausesOfSubjects(chosen: readonly Suite[]): readonly string[] {
  return chosen.flatMap((each) => (isBaseSuite(each) ? [] : subjectDefinitions[each].clauses));
}

/** The suites by which alone a scenario is judged, because it was made for a system that has only some subjects; otherwise undefined. */
export function scopeOf({ suite }: Pick<Scenario, 'suite'>): readonly Suite[] | undefined {
  const named = suiteNames.filter((each) => suite.split(',').includes(each));
  return named.every(isBaseSuite) ? undefined : named;
}

/** The scenario as a run of these suites makes it. By the name of its subject a replay knows what to ask of the target. */
export function inScopeOf(chosen: readonly Suite[], scenario: Scenario): Scenario {
  return chosen.every(isBaseSuite) ? scenario : { ...scenario, suite: chosen.join() };
}
