import type { Happening, Transcript } from '../../adapters/adapter.ts';
import type { Departures } from '../../model/design.ts';
import type { Outcome, Scenario } from '../../model/scenario.ts';
import type { Basis, Property } from '../../properties/questions/index.ts';
import { cutAfter } from '../scenarios/edits.ts';
import type { FailureKind, Finding, Repetition } from '../search/finding.ts';
import type { Failure } from './checker/judge.ts';
import type { Timeline } from './timeline/types.ts';

/** A finding of a campaign, before it is shrunk. */
export interface ScenarioFinding extends Finding<Scenario, Failure> {
  /** Of all runs with this failure, the one that did the most harm; absent while none did any. */
  readonly worst?: Harmful;
  /** The sound system that fails alike in this scenario. */
  readonly soundSystem?: string;
  /** Only of a failure that must come again to count: the later runs that were its chance, and those that have shown it. */
  readonly repetition?: Repetition;
}

/** A run in which clients suffered. */
export interface Harmful {
  readonly scenario: Scenario;
  readonly run: number;
  readonly harm: Harm;
}

/** What broke, with the shortest scenario that shows it. */
export interface Counterexample extends Omit<Failure, 'index' | 'isKnown'> {
  readonly clauses: readonly string[];
  /** What the demand rests on, where its property says so. */
  readonly basis?: Basis;
  /** Each declaration of a design under which the same run would break nothing of this property. */
  readonly excusedBy?: readonly Departures[];
  /** The sound system that fails alike: the kit is at fault, not the target. */
  readonly soundSystem?: string;
  /** A law is broken by its questions, everything else by a scenario. */
  readonly evidence:
    | { readonly form: 'law'; readonly calls: readonly { law: string; args: readonly unknown[]; answer: unknown }[] }
    | ({ readonly form: 'scenario' } & Witness);
  /** The other failures that the same evidence shows. */
  readonly alsoShows?: readonly FailureKind[];
  /** A scenario with the same failure that does more harm than the shortest. */
  readonly worst?: Witness & { readonly harm: Harm };
  /** What is left of it long after the faults have ended. Only a target with a virtual clock can be asked. */
  readonly harm?: LastingHarm;
  /** Only of a stepped frontend. */
  readonly withDefaultTimings?: WithDefaultTimings;
  /** It breaks only a convention, heals, and does not show where its property is checked with default timings: it is a note. */
  readonly needsShortTimings?: true;
  /** Length of the scenario as it was found. */
  readonly foundCommands: number;
  /** In which run, from 1; 0 for a case of an earlier campaign. */
  readonly foundRun: number;
  /** The name of the source that has made the scenario of that run. */
  readonly foundSource?: string;
  readonly shrinkExecutions: number;
  /** How often the scenario failed again, on a target whose time passes by itself; absent where every run is the same. */
  readonly repetition?: Repetition;
  /** It may be an accident of timing, and has not come again: it is not held against the target. */
  readonly unconfirmed?: true;
  /** What the system's log had of exceptions when it first showed, a few lines each. */
  readonly exceptions?: readonly string[];
  /** What the fresh process of a stepped frontend was sent while it confirmed the finding. */
  readonly transcript?: Transcript;
  /** Its property declares that it means lost data. */
  readonly losesRows?: true;
  /** It is a known deviation of the target. */
  readonly tolerated?: true;
  /** Why it is not held against the target; absent when it is. */
  readonly toleratedBy?: Toleration;
}

/** The rules by which a failure is not held against the target, in the order in which they are tried. */
export const tolerationRules = [
  'convention',
  'false alarm',
  'unconfirmed',
  'known deviation',
  'subject not judged',
  'baseline',
] as const;

/** The rule that has applied to a failure. */
export interface Toleration {
  readonly rule: (typeof tolerationRules)[number];
  /** The names of the known deviations that it went by. */
  readonly deviations?: readonly string[];
}

/** A scenario, and what a client saw of it. */
export interface Witness {
  readonly scenario: Scenario;
  readonly trace: readonly TraceStep[];
  readonly timeline?: Timeline;
  /** If the system broke down: what had happened among the commands that follow the trace. */
  readonly unfinished?: readonly Happening[];
}

/** One step of the narrated trace. */
export interface TraceStep {
  readonly command: Scenario['commands'][number];
  readonly outcome: Outcome;
  /** The target's clock after the step, in milliseconds. */
  readonly nowMs: number;
  /** What a client saw change, in short lines. */
  readonly changes: readonly string[];
  /** With the last of commands that were under way together: when each began, waited and answered. */
  readonly happenings?: readonly Happening[];
}

/** What clients suffer in a scenario, beyond what they would on the reference. */
export interface Harm {
  /** Acknowledged loads that a query has missed. */
  readonly lostLoads: number;
  /** The longest time for which a table refused loads. */
  readonly outageMs: number;
}

/** How a cluster can come out of a scenario, the worst first. */
export const harmLevels = ['lost for good', 'stuck', 'latent', 'healed'] as const;

/** What a frontend can read its metadata from. With shared data the kit cannot choose, so it is the `disk`. */
export const startingPoints = ['journal', 'image', 'disk', 'snapshot'] as const;

/** What is left of a scenario when every fault has ended and the cluster has had time to recover. */
export interface LastingHarm {
  /**
   * `lost for good`: acknowledged rows, objects of the catalog or a snapshot are nowhere any more. `stuck`: something else is still wrong.
   * `latent`: a copy of the metadata was wrong, and none of the kit's questions shows that long after a restart.
   */
  readonly level: (typeof harmLevels)[number];
  /** How long the kit has waited before it asked; 0 where no wait can help. */
  readonly waitedSeconds: number;
  /** What the frontend has started from before that wait, where the finding is about a copy of its metadata. */
  readonly startedFrom?: (typeof startingPoints)[number];
  /** The first few things that are wrong, losses first. */
  readonly symptoms: readonly string[];
  /** Further things are wrong that no system could have avoided in this scenario. */
  readonly hasUnavoidable?: true;
}

/** Whether a finding shows with StarRocks' default timings, in place of the kit's shorter ones. */
export interface WithDefaultTimings {
  /** With how many lengths of its waits it was tried. */
  readonly tries: number;
  /** The one that shows it; absent if none has. */
  readonly scenario?: Scenario;
  /** No try gave its property anything to check, so that the finding's absence says nothing. */
  readonly wasUnchecked?: true;
}

/** The scenario in which a failure was met, its run, and its source. */
export function originOf({
  scenario,
  run,
  source,
}: ScenarioFinding): Pick<ScenarioFinding, 'scenario' | 'run' | 'source'> {
  return { scenario, run, ...(source === undefined ? {} : { source }) };
}

/** Whether a failure must come again, and has not. */
export function isUnconfirmed({ repetition }: ScenarioFinding): boolean {
  return repetition?.failures === 0;
}

/** A failure as it was met, before it is shrunk. Its steps end at the violation; one in doubt keeps all, as its repetitions do. */
export function unshrunk(found: ScenarioFinding, properties: readonly Property[]): Counterexample {
  const { failure, scenario, run, source, soundSystem, repetition } = found;
  return {
    property: failure.property,
    clauses: properties.find((property) => property.id === failure.property)?.clauses ?? [],
    kind: failure.kind,
    message: failure.message,
    ...(failure.subject === undefined ? {} : { subject: failure.subject }),
    ...(failure.stacks && { stacks: failure.stacks }),
    ...(failure.facts && { facts: failure.facts }),
    evidence: {
      form: 'scenario',
      scenario: isUnconfirmed(found) ? scenario : cutAfter(scenario, failure.index),
      trace: [],
    },
    foundCommands: scenario.commands.length,
    foundRun: run,
    ...(source === undefined ? {} : { foundSource: source }),
    shrinkExecutions: 0,
    ...(soundSystem === undefined ? {} : { soundSystem }),
    ...(repetition === undefined ? {} : { repetition }),
    ...(isUnconfirmed(found) ? { unconfirmed: true } : {}),
    ...(failure.circumstances === undefined ? {} : { circumstances: failure.circumstances }),
  };
}
