import type { Observation } from '../../adapters/adapter.ts';
import type { State } from '../../model/replication/state.ts';
import { initialState, type StepResult, step } from '../../model/replication/step.ts';
import type { Command } from '../../model/scenario.ts';
import { type Asked, AskedObservation, askedOutcome, forget, viewParts } from './asking.ts';
import type { World } from './breadth.ts';
import { type Frame, newFrame } from './frame.ts';
import { entered, leavesHistory, openHistory } from './history.ts';
import { type Entry, type HistoryPool, newHistoryPool } from './historyPool.ts';
import { newStepJudge, type StepJudge } from './judging.ts';
import { stateKey } from './key.ts';
import { firstLook, isInvisible, isUnchanged, lookAt, nextLook } from './looking.ts';
import { newRecall, type Recall } from './recall.ts';
import type { Objection } from './result.ts';
import { newScene, type Scene } from './scene.ts';
import type { SearchOptions } from './search.ts';
import { backendClasses } from './symmetry.ts';
import { isRepetition, twinsIn } from './twins.ts';

/** A state and what the kit had done until then. What a client sees follows from the state. */
interface Node {
  readonly state: State;
  readonly entry: Entry;
  /** Positions of backends that are like an earlier one in everything, as bits. */
  readonly twins: number;
}

/** What has come of judging a transition. */
interface Judgement {
  readonly objections: readonly Objection[];
  /** The properties that had something to say, by their places among those of the judge. */
  readonly said: readonly number[];
  /** How often such a transition was met. */
  times: number;
}

/** How much a transition has changed: nothing, nothing that a client sees, or something that it does. */
const ways = { idle: 0, unseen: 1, seen: 2 } as const;
type Way = (typeof ways)[keyof typeof ways];

/** What has come of a command. */
interface Taken {
  readonly node: Node;
  readonly command: Command;
  /** The number of the command. */
  readonly number: number;
  readonly result: StepResult;
  readonly way: Way;
  /** The entry behind it, once it is judged. */
  entry: Entry;
}

interface Judging {
  readonly options: SearchOptions;
  /** What was asked to find out what is not known yet. */
  readonly asked: Asked;
  readonly stepJudge: StepJudge;
  readonly pool: HistoryPool;
  readonly scene: Scene;
  readonly judgements: Recall<Judgement>;
  readonly entries: Recall<Entry>;
  readonly first: Node;
  /** What a client sees there. */
  readonly firstLook: Observation;
  /** Where the transitions start that are being judged. */
  from: Node | undefined;
  /** What a client sees there, once anybody has asked. */
  before: Observation | undefined;
}

/** The world of a scope, and how often each property had something to say in it, by id. */
export interface Opened {
  readonly world: World<Node, Taken>;
  exercised(): ReadonlyMap<string, number>;
}

/** Some hundred bytes each. */
const MOST_REMEMBERED = 1_000_000;

const nothing: readonly Objection[] = [];

/** Opens the world of a scope. */
export function openWorld(options: SearchOptions): Opened {
  const { scope, profile, behaviour = profile, properties, mostRemembered = MOST_REMEMBERED } = options;
  const frame = newFrame(backendClasses(scope), behaviour);
  const asked = { viewParts: 0, ledger: 0 };
  const pool = newHistoryPool(asked);
  const stepJudge = newStepJudge(properties);
  const exercised = stepJudge.properties.map(() => 0);
  const first = firstOf(frame, initialState(behaviour, scope.topology), pool.entryOf(openHistory()));
  const scene = newScene(first.state, first.entry);
  const judgements = newRecall<Judgement>(scene, mostRemembered, ({ said, times }) => {
    for (const nth of said) exercised[nth] = (exercised[nth] ?? 0) + times;
  });
  const entries = newRecall<Entry>(scene, mostRemembered, () => undefined);
  const judging = {
    options,
    asked,
    stepJudge,
    pool,
    scene,
    judgements,
    entries,
    first,
    firstLook: firstLook(first.state),
  };
  return {
    world: worldOf(frame, { ...judging, from: undefined, before: undefined }),
    exercised: () => {
      judgements.forget();
      return new Map(stepJudge.properties.map(({ id }, nth) => [id, exercised[nth] ?? 0]));
    },
  };
}

function firstOf(frame: Frame, state: State, entry: Entry): Node {
  stateKey(frame, state, entry.history, 0);
  return { state, entry, twins: twinsIn(frame, state) };
}

function worldOf(frame: Frame, judging: Judging): World<Node, Taken> {
  const { options, first } = judging;
  const numbers = new Map<Command, number>();
  return {
    first,
    firstPrint: () => stateKey(frame, first.state, first.entry.history, 0),
    leave: ({ state, twins }, spent) => options.onState?.(state, spent, twins),
    isRepetition: (node, command) => node.twins !== 0 && isRepetition(node.state, node.twins, command),
    take: (node, command, _, choose) => {
      const result = step(options.rules, node.state, command, choose);
      const way = wayOf(node, command, result);
      return { node, command, number: numberIn(numbers, command), result, way, entry: node.entry };
    },
    judge: (taken) => {
      moveTo(judging, taken);
      const { objections } = judgementOf(judging, taken);
      if (taken.way !== ways.idle) taken.entry = entryBehind(judging, taken);
      return objections;
    },
    print: ({ result, way, entry }, spent) =>
      way === ways.idle ? undefined : stateKey(frame, result.state, entry.history, spent),
    reached: ({ result: { state }, entry }) => ({ state, entry, twins: twinsIn(frame, state) }),
    end: () => [],
  };
}

/** Turns the scene to a transition. */
function moveTo(judging: Judging, { node, result, way }: Taken): void {
  const { scene } = judging;
  if (judging.from !== node) {
    judging.from = node;
    judging.before = undefined;
    scene.enter(node.state, node.entry);
  }
  if (way === ways.seen) scene.takeSeen(result);
  else scene.takeUnseen(result.outcome);
}

function numberIn(numbers: Map<Command, number>, command: Command): number {
  const known = numbers.get(command);
  if (known !== undefined) return known;
  numbers.set(command, numbers.size);
  return numbers.size - 1;
}

function wayOf({ state, entry }: Node, command: Command, { state: next, outcome, touched }: StepResult): Way {
  const isKept = outcome.kind === 'refused' || leavesHistory(entry.history, command, outcome);
  if (isKept && isUnchanged(next, state)) return ways.idle;
  return touched.size === 0 && isInvisible(next, state) ? ways.unseen : ways.seen;
}

/** Judges a transition, unless one like it was judged before. */
function judgementOf(judging: Judging, taken: Taken): Judgement {
  const { judgements, scene, asked } = judging;
  const known = judgements.find(3 * taken.number + taken.way, scene.about);
  const judgement = known ?? judge(judging, taken);
  if (known === undefined) judgements.keep(judgement, asked);
  judgement.times += 1;
  return judgement;
}

function judge(judging: Judging, taken: Taken): Judgement {
  const { stepJudge, options, asked } = judging;
  forget(asked);
  const { node, command, result, way } = taken;
  const before = new AskedObservation(lookBefore(judging, node), viewParts.before, asked);
  const after = way === ways.seen ? new AskedObservation(lookAfter(judging, taken), viewParts.after, asked) : before;
  const outcome = askedOutcome(result.outcome, asked);
  const seen = { index: 0, command, outcome, before, after, ledger: node.entry.asked, profile: options.profile };
  const objections = way === ways.seen ? stepJudge.judge(seen) : stepJudge.judgeIdle(seen);
  return { objections: objections.length === 0 ? nothing : objections.slice(), said: stepJudge.said.slice(), times: 0 };
}

/** The ledger once the command has been entered, which is done only where it is not known. */
function entryBehind(judging: Judging, taken: Taken): Entry {
  const { entries, scene } = judging;
  const { node, command, number, result, way } = taken;
  if (leavesHistory(node.entry.history, command, result.outcome)) return node.entry;
  // When a hint was given is in the ledger, and no moment comes twice.
  if (command.do === 'repairTable') return enterInto(judging, taken);
  const known = entries.find(3 * number + way, scene.aboutLedger);
  if (known !== undefined) return known;
  const entry = enterInto(judging, taken);
  entries.keep(entry, judging.asked);
  return entry;
}

function enterInto(judging: Judging, taken: Taken): Entry {
  const { asked, pool, options } = judging;
  const { node, command, result, way } = taken;
  const first = way === ways.seen ? viewParts.after : viewParts.before;
  forget(asked);
  const after = new AskedObservation(lookAfter(judging, taken), first, asked);
  const history = entered(node.entry.history, command, result.outcome, after, options.profile);
  return pool.entryOf(history, node.entry);
}

function lookBefore(judging: Judging, { state }: Node): Observation {
  judging.before ??= lookAt(state, judging.first.state, judging.firstLook);
  return judging.before;
}

function lookAfter(judging: Judging, { node, result }: Taken): Observation {
  return nextLook(result.state, node.state, lookBefore(judging, node), result.touched);
}
