import type { Observation } from '../../../adapters/adapter.ts';
import { tabletPlan } from '../../../engine/running/checker/plan.ts';
import type { Failure } from '../../../engine/search/finding.ts';
import type { Choose } from '../../../model/replication/draft.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { initialState, type StepResult, step } from '../../../model/replication/step.ts';
import type { Command } from '../../../model/scenario.ts';
import { enter, type Property, type Step } from '../../../properties/questions/index.ts';
import { counted, type Judgement, judgesTransitions, noObjections, Verdicts } from '../breadthFirst/judging.ts';
import type { SearchOptions, World } from '../breadthFirst/world.ts';
import type { Fingerprint } from '../keys/fingerprint.ts';
import { Recall } from '../keys/recall.ts';
import type { Numbered } from '../keys/rows.ts';
import { sameExcept } from '../keys/shapes.ts';
import { AskedObservation, askedLedger, askedOutcome, questions } from './asking.ts';
import { Histories, type History, leavesHistory } from './keys/history.ts';
import { type Interned, Interner } from './keys/interning.ts';
import { KeyMaker } from './keys/keyMaker.ts';
import { isRepetition } from './keys/symmetry.ts';
import { firstLook, isInvisible, lookAt, nextLook } from './looking.ts';
import { Scene } from './scene.ts';

/** A state and what the kit had done until then. What a client sees follows from the state. */
interface Node {
  readonly interned: Interned;
  readonly history: History;
  /** Positions of backends that are like an earlier one in everything, as bits. Found together with the key. */
  twins: number;
}

/** How much a transition has changed: nothing, nothing that a client sees, or something that it does. */
const ways = { idle: 0, unseen: 1, seen: 2 } as const;
type Way = (typeof ways)[keyof typeof ways];

interface Taken {
  readonly node: Node;
  readonly from: Numbered<State>;
  readonly command: Command;
  readonly result: StepResult;
  readonly to: Interned;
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
  private readonly keyMaker: KeyMaker;
  private readonly scene: Scene;
  private readonly ofCommands: Group;
  private readonly ofCluster: Group;
  private readonly interner: Interner;
  private readonly histories = new Histories();
  private readonly nextHistories: Recall<History>;
  private readonly commands: Command[] = [];
  /** The node that commands were taken from last, and its state. */
  private node: Node;
  private opened: Numbered<State>;
  /** The state that was looked at last, and what a client sees there. */
  private shown: State;
  private look: Observation;

  constructor(options: SearchOptions) {
    const { scope, profile, behaviour = profile, mostRemembered = MOST_REMEMBERED } = options;
    const properties = options.properties.filter(judgesTransitions);
    const state = initialState(behaviour, scope.topology);
    this.options = options;
    this.interner = new Interner(state);
    this.first = { interned: this.interner.first, history: this.histories.first, twins: 0 };
    this.node = this.first;
    this.opened = this.interner.open(this.interner.first);
    this.verdicts = new Verdicts(properties);
    this.keyMaker = new KeyMaker(scope, state, this.interner.rows, mostRemembered);
    this.scene = new Scene(this.interner.rows);
    this.nextHistories = new Recall(this.scene.facts, mostRemembered);
    const group = (aboutCommands: boolean): Group => ({
      plan: tabletPlan(
        properties.filter((property) => isAboutCommands(property) === aboutCommands),
        this.verdicts.sayOf,
        profile,
      ),
      judgements: new Recall(this.scene.facts, mostRemembered),
    });
    this.ofCommands = group(true);
    this.ofCluster = group(false);
    this.shown = state;
    this.look = firstLook(state);
  }

  leave(node: Node): void {
    this.options.onState?.(this.open(node).record);
  }

  isRepetition(node: Node, command: Command): boolean {
    return isRepetition(this.open(node).record, node.twins, command);
  }

  take(node: Node, command: Command, choose: Choose): Taken {
    const from = this.open(node);
    const result = step(this.options.rules ?? referenceRules, from.record, command, choose);
    const way = wayOf(from.record, node.history, command, result);
    const known = this.commands.indexOf(command);
    const number = known < 0 ? this.commands.push(command) - 1 : known;
    const to = way === ways.idle ? node.interned : this.interner.intern(result.state, from);
    return { node, from, command, result, to, way, topic: 3 * number + way, after: undefined };
  }

  judge(taken: Taken): readonly Failure[] {
    const { node, from, result, to, way } = taken;
    this.scene.leave(from, node.history);
    if (way === ways.seen) this.scene.turnToSeen(from.record, result, to.row);
    else this.scene.turnToUnseen(result.outcome);
    const objections = this.judgeBy(this.ofCommands, taken);
    if (way !== ways.seen) return objections;
    const more = this.judgeBy(this.ofCluster, taken);
    return more === noObjections ? objections : [...objections, ...more];
  }

  reached(taken: Taken): Node | undefined {
    return taken.way === ways.idle ? undefined : { interned: taken.to, history: this.historyAfter(taken), twins: 0 };
  }

  key(node: Node): Fingerprint {
    const key = this.keyMaker.keyOf(node.interned, node.history);
    node.twins = this.keyMaker.twins();
    return key;
  }

  /** The state of a node. */
  open(node: Node): Numbered<State> {
    if (node !== this.node) this.opened = this.interner.open(node.interned);
    this.node = node;
    return this.opened;
  }

  private judgeBy(group: Group, taken: Taken): readonly Failure[] {
    return counted(group.judgements.find(taken.topic) ?? this.judgeAnew(group, taken));
  }

  private judgeAnew(group: Group, taken: Taken): Judgement {
    const seen = this.stepOf(taken);
    if (taken.way === ways.seen) group.plan.judge(seen);
    else group.plan.judgeOutcome(seen);
    return group.judgements.keep(taken.topic, this.verdicts.take(), this.scene.takeAsked());
  }

  private historyAfter(taken: Taken): History {
    const { node, command, result, topic } = taken;
    if (leavesHistory(node.history, command, result.outcome)) return node.history;
    return this.nextHistories.find(topic) ?? this.enterAnew(taken);
  }

  private enterAnew(taken: Taken): History {
    const { command, outcome, after, profile } = this.stepOf(taken);
    const history = this.histories.next(taken.node.history, (ledger) =>
      enter(ledger, command, outcome, after, profile),
    );
    this.scene.facts.ask(questions.wholeLedger);
    // The ledger notes when a hint was given.
    if (command.do === 'repairTable') this.scene.facts.ask(questions.nowMs);
    return this.nextHistories.keep(taken.topic, history, this.scene.takeAsked());
  }

  /** The transition as properties see it. The scene notes what they read of it. */
  private stepOf(taken: Taken): Step {
    const { node, from, command, result, way } = taken;
    const { facts } = this.scene;
    if (this.shown !== from.record) this.look = lookAt(from.record, this.shown, this.look);
    this.shown = from.record;
    taken.after ??= nextLook(result.state, from.record, this.look, result.touched);
    const before = new AskedObservation(this.look, questions.before, facts);
    const after = way === ways.seen ? new AskedObservation(taken.after, questions.after, facts) : before;
    const outcome = askedOutcome(result.outcome, facts);
    const ledger = askedLedger(node.history.ledger, facts);
    return { index: 0, command, outcome, before, after, ledger, profile: this.options.profile };
  }
}

/** These read the ledger's loads and hardly any tasks; with the others it is the other way round. All outcomes must be among them. */
function isAboutCommands({ form, id }: Property): boolean {
  return form === 'outcome' || id.startsWith('WQ-');
}

function wayOf(state: State, history: History, command: Command, { state: next, outcome, touched }: StepResult): Way {
  const isKept = outcome.kind === 'refused' || leavesHistory(history, command, outcome);
  if (isKept && isUnchanged(next, state)) return ways.idle;
  return touched.size === 0 && isInvisible(next, state) ? ways.unseen : ways.seen;
}
