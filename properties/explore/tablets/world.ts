import type { Observation } from '../../../adapters/adapter.ts';
import type { Choose } from '../../../model/replication/draft.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { initialState, type StepResult, step } from '../../../model/replication/step.ts';
import type { Command } from '../../../model/scenario.ts';
import { enter, type Property, type Step, tabletPlan } from '../../judging/index.ts';
import { counted, type Judgement, judgesTransitions, noObjections, Verdicts } from '../judging.ts';
import { type Fingerprint, mix, mixPrint, newFingerprint, restart } from '../keys/fingerprint.ts';
import { sameExcept } from '../keys/shapes.ts';
import type { Objection } from '../result.ts';
import type { SearchOptions, World } from '../world.ts';
import { type Asked, AskedObservation, askedLedger, askedOutcome, viewParts } from './asking.ts';
import { Frame } from './frame.ts';
import { Histories, type History, leavesHistory } from './history.ts';
import { type Interned, Interner } from './interning.ts';
import { stateKey } from './key.ts';
import { firstLook, isInvisible, lookAt, nextLook } from './looking.ts';
import { Recall } from './recall.ts';
import { Scene } from './scene.ts';
import { isRepetition } from './symmetry.ts';

/** A state and what the kit had done until then. What a client sees follows from the state. */
interface Node extends Interned {
  readonly history: History;
  /** Positions of backends that are like an earlier one in everything, as bits. Found together with the key. */
  twins: number;
}

/** How much a transition has changed: nothing, nothing that a client sees, or something that it does. */
const ways = { idle: 0, unseen: 1, seen: 2 } as const;
type Way = (typeof ways)[keyof typeof ways];

interface Taken {
  readonly node: Node;
  readonly command: Command;
  readonly result: StepResult;
  readonly canonical: State;
  readonly way: Way;
  /** A number for the command and the way. */
  readonly topic: number;
  /** What a client sees afterwards, once a property has needed it. */
  after: Observation | undefined;
}

/** Properties that are judged and cached together. A group reads less than all properties do, so its cache hits more often. */
interface Group {
  readonly plan: ReturnType<typeof tabletPlan>;
  readonly judgements: Recall<Judgement>;
}

/** Some hundred bytes each. */
const MOST_REMEMBERED = 300_000;

/** A refused command may have taken ids in vain. */
const isUnchanged = sameExcept<State>('nextId');

/** The state machine of replicated tablets. A transition is judged only if it differs from all earlier ones in what properties read. */
export class TabletWorld implements World<Node, Taken> {
  readonly first: Node;
  readonly verdicts: Verdicts;
  private readonly options: SearchOptions;
  private readonly frame: Frame;
  private readonly scene: Scene;
  private readonly ofCommands: Group;
  private readonly ofCluster: Group;
  private readonly interner = new Interner();
  private readonly histories = new Histories();
  private readonly nextHistories: Recall<History>;
  private readonly aboutHistory = newFingerprint();
  private readonly commands: Command[] = [];
  /** The state that was looked at last, and what a client sees there. */
  private shown: State;
  private look: Observation;

  constructor(options: SearchOptions) {
    const { scope, profile, behaviour = profile, mostRemembered = MOST_REMEMBERED } = options;
    const properties = options.properties.filter(judgesTransitions);
    const state = initialState(behaviour, scope.topology);
    this.options = options;
    this.first = { state, canonical: state, history: this.histories.first, twins: 0 };
    this.verdicts = new Verdicts(properties);
    this.frame = new Frame(scope, state);
    this.scene = new Scene(state, this.histories.first);
    this.nextHistories = new Recall(this.scene, mostRemembered);
    const group = (aboutCommands: boolean): Group => ({
      plan: tabletPlan(
        properties.filter((property) => isAboutCommands(property) === aboutCommands),
        this.verdicts.sayOf,
      ),
      judgements: new Recall(this.scene, mostRemembered),
    });
    this.ofCommands = group(true);
    this.ofCluster = group(false);
    this.shown = state;
    this.look = firstLook(state);
  }

  leave({ state, twins }: Node, spent: number): void {
    this.options.onState?.(state, spent, twins);
  }

  isRepetition({ state, twins }: Node, command: Command): boolean {
    return isRepetition(state, twins, command);
  }

  take(node: Node, command: Command, choose: Choose): Taken {
    const result = step(this.options.rules ?? referenceRules, node.state, command, choose);
    const way = wayOf(node, command, result);
    const known = this.commands.indexOf(command);
    const number = known < 0 ? this.commands.push(command) - 1 : known;
    const canonical = way === ways.idle ? node.canonical : this.interner.canonical(result.state, node);
    return { node, command, result, canonical, way, topic: 3 * number + way, after: undefined };
  }

  judge(taken: Taken): readonly Objection[] {
    const { node, result, way } = taken;
    this.scene.turnTo(node, node.history, result, taken.canonical, way === ways.seen);
    const objections = this.judgeBy(this.ofCommands, taken);
    if (way !== ways.seen) return objections;
    const more = this.judgeBy(this.ofCluster, taken);
    return more === noObjections ? objections : [...objections, ...more];
  }

  reached(taken: Taken): Node | undefined {
    return taken.way === ways.idle
      ? undefined
      : { state: taken.result.state, canonical: taken.canonical, history: this.historyAfter(taken), twins: 0 };
  }

  key(node: Node): Fingerprint {
    const key = stateKey(this.frame, node, node.history.key);
    node.twins = this.frame.twins();
    return key;
  }

  private judgeBy(group: Group, taken: Taken): readonly Objection[] {
    return counted(group.judgements.find(taken.topic, this.scene.about) ?? this.judgeAnew(group, taken));
  }

  private judgeAnew(group: Group, taken: Taken): Judgement {
    const asked = { viewParts: 0, ledger: 0 };
    const seen = this.stepOf(taken, asked);
    if (taken.way === ways.seen) group.plan.judge(seen);
    else group.plan.judgeOutcome(seen);
    return group.judgements.keep(taken.topic, this.scene.about, this.verdicts.take(), asked);
  }

  private historyAfter(taken: Taken): History {
    const { node, command, result, topic } = taken;
    if (leavesHistory(node.history, command, result.outcome)) return node.history;
    const about = this.aboutHistory;
    restart(about);
    mixPrint(about, this.scene.about);
    mix(about, node.history.number);
    // The ledger notes when a hint was given.
    if (command.do === 'repairTable') mix(about, result.state.nowMs);
    return this.nextHistories.find(topic, about) ?? this.enterAnew(taken);
  }

  private enterAnew(taken: Taken): History {
    const asked = { viewParts: 0, ledger: 0 };
    const { command, outcome, after, profile } = this.stepOf(taken, asked);
    const history = this.histories.next(taken.node.history, (ledger) =>
      enter(ledger, command, outcome, after, profile),
    );
    return this.nextHistories.keep(taken.topic, this.aboutHistory, history, asked);
  }

  /** The transition as properties see it. What they read of it is noted in `asked`. */
  private stepOf(taken: Taken, asked: Asked): Step {
    const { node, command, result, way } = taken;
    if (this.shown !== node.canonical) this.look = lookAt(node.canonical, this.shown, this.look);
    this.shown = node.canonical;
    taken.after ??= nextLook(result.state, node.state, this.look, result.touched);
    const before = new AskedObservation(this.look, viewParts.before, asked);
    const after = way === ways.seen ? new AskedObservation(taken.after, viewParts.after, asked) : before;
    const outcome = askedOutcome(result.outcome, asked);
    const ledger = askedLedger(node.history.ledger, asked);
    return { index: 0, command, outcome, before, after, ledger, profile: this.options.profile };
  }
}

/** These read the ledger's loads and hardly any tasks; with the others it is the other way round. All outcomes must be among them. */
function isAboutCommands({ form, id }: Property): boolean {
  return form === 'outcome' || id.startsWith('WQ-');
}

function wayOf({ state, history }: Node, command: Command, { state: next, outcome, touched }: StepResult): Way {
  const isKept = outcome.kind === 'refused' || leavesHistory(history, command, outcome);
  if (isKept && isUnchanged(next, state)) return ways.idle;
  return touched.size === 0 && isInvisible(next, state) ? ways.unseen : ways.seen;
}
