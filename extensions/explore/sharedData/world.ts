import { sharedDataPlan } from '../../../engine/running/checker/plan.ts';
import type { Failure } from '../../../engine/search/finding.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import type { Choose } from '../../../model/snapshot/draft.ts';
import { type Looked, lookAt } from '../../../model/snapshot/look.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../../model/snapshot/rules.ts';
import type { SharedDataState } from '../../../model/snapshot/state.ts';
import { initialSharedDataState, sharedDataStep } from '../../../model/snapshot/step.ts';
import {
  enterStory,
  isAboutSharedData,
  newStory,
  type Property,
  type SharedDataStep,
  type Story,
} from '../../../properties/questions/index.ts';
import { branch } from '../breadthFirst/branch.ts';
import { counted, Verdicts } from '../breadthFirst/judging.ts';
import type { Ending, SearchOptions, World } from '../breadthFirst/world.ts';
import type { Fingerprint } from '../keys/fingerprint.ts';
import { sameExcept } from '../keys/shapes.ts';
import { SharedDataFrame } from './frame.ts';
import { stateKey } from './key.ts';

/** A state with all that has led to it. */
interface Node extends Looked {
  readonly story: Story;
  readonly steps: readonly SharedDataStep[];
}

interface Taken {
  readonly from: Node;
  readonly step: SharedDataStep;
  readonly to: Node;
}

const isSameState = sameExcept<SharedDataState>();
/** While the state stays the same, a capture sees only what it has seen before. */
const isSameStory = sameExcept<Story>('captures');

/** The story once a step was entered; the one before stays as it was. */
export function entered(story: Story, step: SharedDataStep): Story {
  return branch(story, (copy) => enterStory(copy, step));
}

/** The state machine of clusters with shared data. */
export class SharedDataWorld implements World<Node, Taken> {
  readonly first: Node;
  readonly verdicts: Verdicts;
  private readonly profile: Profile;
  private readonly rules: SnapshotRules;
  private readonly frame: SharedDataFrame;
  private readonly plan: ReturnType<typeof sharedDataPlan>;
  private readonly watchers: readonly Property[];

  constructor(options: SearchOptions) {
    const { scope, profile, behaviour = profile, snapshotRules = referenceSnapshotRules } = options;
    const properties = options.properties.filter(isAboutSharedData);
    const state = initialSharedDataState(behaviour, scope.topology);
    this.first = { state, look: lookAt(snapshotRules, state), story: newStory(), steps: [] };
    this.verdicts = new Verdicts(properties);
    this.profile = profile;
    this.rules = snapshotRules;
    this.frame = new SharedDataFrame(scope, state);
    this.plan = sharedDataPlan(
      properties.filter(({ form }) => form !== 'eventually'),
      this.verdicts.sayOf,
      profile,
    );
    this.watchers = properties.filter(({ form }) => form === 'eventually');
  }

  take(from: Node, command: Command, choose: Choose): Taken {
    const { rules, profile } = this;
    const { story, steps, look: before } = from;
    const { state, outcome } = sharedDataStep(rules, from.state, command, choose);
    const after = lookAt(rules, state, from);
    const step = {
      index: steps.length,
      command,
      outcome,
      before,
      after,
      beforeMs: from.state.nowMs,
      afterMs: state.nowMs,
      story,
      profile,
    };
    return { from, step, to: { state, look: after, story: entered(story, step), steps: [...steps, step] } };
  }

  judge({ step }: Taken): readonly Failure[] {
    this.plan.judge(step);
    return counted(this.verdicts.take());
  }

  reached({ from, to }: Taken): Node | undefined {
    return isSameState(from.state, to.state) && isSameStory(from.story, to.story) ? undefined : to;
  }

  key({ state, story }: Node): Fingerprint {
    return stateKey(this.frame, state, story);
  }

  end(node: Node, epilogue: readonly Command[]): readonly Ending[] {
    const endings: Ending[] = [];
    const note = ({ index }: SharedDataStep, objections: readonly Failure[]): void => {
      const taken = Math.max(0, index + 1 - node.steps.length);
      for (const objection of objections) endings.push({ objection, commands: epilogue.slice(0, taken) });
    };
    let last = node;
    for (const command of epilogue) {
      const taken = this.take(last, command, () => 0);
      note(taken.step, this.judge(taken));
      last = taken.to;
    }
    const watching = sharedDataPlan(this.watchers, this.verdicts.sayOf, this.profile);
    for (const step of last.steps) {
      watching.judge(step);
      note(step, counted(this.verdicts.take()));
    }
    return endings;
  }
}
