import type { Command, CommandKind, Scenario, Topology } from '../../../model/scenario.ts';
import { sharedDataRuns } from '../../../model/snapshot/recall.ts';
import { referenceSnapshotRules } from '../../../model/snapshot/rules.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { initialSharedDataState, sharedDataStep } from '../../../model/snapshot/step.ts';
import type { Random } from '../random.ts';
import { fitted } from '../tablets/fitting.ts';
import { onCluster } from '../tablets/realTime.ts';
import { type Course, type Drawn, follow } from '../walking/course.ts';
import { just } from '../walking/generators.ts';
import { type Plan, type PlanOptions, planOf, type WalkOptions } from '../walking/plan.ts';
import type { SharedDataSuite } from '../walking/suites.ts';
import { isLost } from './draws/places.ts';
import { withEdition } from './edition.ts';
import { sharedDataEmphases } from './emphasis.ts';
import type { Episode } from './episodes.ts';
import { inRealTime, shortened } from './realTime.ts';
import { settling } from './settling.ts';
import { sharedDataTopology } from './topologies.ts';

/** Draws a scenario of a shared-data cluster, mostly about this suite, by walking the model. */
export function walkSharedData(suite: SharedDataSuite, options: PlanOptions, random: Random): Drawn {
  const { capabilities, topology: cluster } = options;
  const isReal = !capabilities.has('virtualTime');
  const usual = sharedDataEmphases[suite];
  const documented = options.profile.edition === undefined ? usual : withEdition(usual);
  const drawn = isReal ? inRealTime(documented) : documented;
  const emphasis = cluster === undefined ? drawn : onCluster(drawn, cluster);
  const plan = planOf(emphasis, options.length, capabilities, random);
  const settle = (course: Course<SharedDataState>): void => {
    for (const generator of isReal ? settling.map(shortened) : settling) {
      if (capabilities.has(generator.kind) && generator.isEnabled(course.state))
        course.take(generator.draw(course.state, random, course.commands.length + 1));
    }
  };
  return followed(plan, options, random, settle);
}

/** A scenario that is nothing but an episode, on a cluster that is there. */
export function walkEpisode(episode: Episode, topology: Topology, options: PlanOptions, random: Random): Drawn {
  const opening = episode(random);
  const plan = {
    suite: 'snapshot',
    topology,
    opening,
    generators: [],
    length: opening.length,
    settles: false,
  } as const;
  return followed(plan, options, random, () => undefined);
}

/** A scenario that is nothing but a drill about shared data; undefined when it is too long, or the target cannot play it. */
export function walkSharedDataDrill(
  script: readonly Command[],
  options: WalkOptions,
  random: Random,
): Scenario | undefined {
  const { commands, lacking } = fitted(script, options, dispensable);
  if (commands.length > options.length || lacking.length > 0) return undefined;
  const drawn = walkEpisode(() => commands.map(just), sharedDataTopology(random), options, random);
  return { profile: options.profile.name, suite: options.suite, ...drawn };
}

/** A target that lacks one of these plays the rest. */
const dispensable: readonly CommandKind[] = ['vacuum', 'eraseRecycleBin', 'dropObject', 'readTable'];

/** A cluster that nothing can bring up again refuses every command. */
export function followed(
  plan: Plan<SharedDataState>,
  options: PlanOptions,
  random: Random,
  settle: (course: Course<SharedDataState>) => void,
): Drawn {
  const machine = {
    start: initialSharedDataState(options.profile, plan.topology),
    step: sharedDataStep.bind(undefined, referenceSnapshotRules),
    runs: sharedDataRuns,
  };
  return follow(plan, options, machine, random, settle, isLost);
}
