import type { Choose } from '../../model/replication/draft.ts';
import type { Command } from '../../model/scenario.ts';
import type { Fingerprint } from './fingerprint.ts';
import { newOdometer, type Odometer } from './odometer.ts';
import type { Objection, SearchResult, Violation } from './result.ts';
import { type Budgets, budgetsOf, movesOf, type Scope } from './scope.ts';
import { newTrail, type Path, START, type Trail } from './trail.ts';
import { newVisitedSet, type VisitedSet } from './visited.ts';

/** What is searched: states, and what commands make of them, each told by what taking the command gave. */
export interface World<State, Taken> {
  readonly first: State;
  /** The key of a state that something has been spent to reach. It is of use until the next one is asked for. */
  firstPrint(): Fingerprint;
  /** Told of every state before it is left. */
  leave(state: State, spent: number): void;
  /** Whether the command leads from there only where another one leads as well. */
  isRepetition(state: State, command: Command): boolean;
  /** Takes a command; `depth`: how many led to the state. */
  take(state: State, command: Command, depth: number, choose: Choose): Taken;
  /** What is wrong with it. Commands are judged in the order in which they were taken. */
  judge(taken: Taken): readonly Objection[];
  /** The key of the state to which the command has led, once it is judged; undefined when it has led nowhere. */
  print(taken: Taken, spent: number): Fingerprint | undefined;
  /** The state whose key was asked for last, once it is known to be new. */
  reached(taken: Taken): State;
  /** What shows only when a run ends in a state that is new. */
  end(state: State): readonly Ending[];
}

/** Something that is wrong with a run that was brought to its end. */
export interface Ending {
  readonly objection: Objection;
  readonly commands: readonly Command[];
}

/** How a search goes about. */
export interface BreadthOptions {
  readonly scope: Scope;
  /** A search that finds more states than this stops and is not complete. */
  readonly maxStates: number;
  /** Whether to stop at a violation of this property; by default none is reason to stop. */
  readonly stopsAt?: ((property: string) => boolean) | undefined;
  /** Told of every depth whose states are all known. */
  readonly onDepth?: ((depth: number, states: number) => void) | undefined;
  /** The violation that an objection to a run is. */
  readonly violation: (objection: Objection, path: Path) => Violation;
}

/** What a search gives whatever it judges. */
export type Found = Pick<SearchResult, 'states' | 'transitions' | 'depth' | 'complete' | 'violations'>;

/**
 * So many states are left together: first all steps are taken, then all are judged, then all keys are made. Each of the three
 * is more code than a processor keeps at hand, and taking turns after every step would fetch it again and again.
 */
const LEFT_TOGETHER = 16;

/** Where commands can go on in many ways fewer states are left together, so that about so many steps wait at a time. */
const TAKEN_TOGETHER = 2_000;

/** A single step whose choices can fall in more ways than this makes a search hopeless: shorter steps have fewer. */
const MOST_WAYS = 10_000;

interface Node<State> {
  readonly number: number;
  readonly state: State;
  readonly spent: number;
}

/** A command that was taken from a state, with one way in which its choices fell. */
interface Transition<State, Taken> {
  readonly from: Node<State>;
  readonly command: Command;
  readonly letter: number;
  readonly choices: readonly number[];
  readonly taken: Taken;
  /** What is wrong with it, once it is judged. */
  objections: readonly Objection[];
}

interface Running<State, Taken> {
  readonly world: World<State, Taken>;
  readonly options: BreadthOptions;
  readonly budgets: Budgets;
  readonly moves: ReturnType<typeof movesOf>;
  readonly seen: VisitedSet;
  readonly trail: Trail;
  readonly odometer: Odometer;
  readonly violations: Map<string, Violation>;
  /** States that were found at the depth after the present one. */
  next: Node<State>[];
  depth: number;
  transitions: number;
  /** How many states are left together. */
  together: number;
  stopped: boolean;
}

/** Searches breadth first: every run of the scope's commands, with every way in which choices can fall. */
export function searchBreadthFirst<State, Taken>(world: World<State, Taken>, options: BreadthOptions): Found {
  const running = begin(world, options);
  const deepest = options.scope.depth ?? Number.POSITIVE_INFINITY;
  while (running.next.length > 0 && running.depth < deepest) {
    // Taken from the end, so that nothing keeps a state that was left.
    const present = running.next.reverse();
    running.next = [];
    while (present.length > 0 && !running.stopped) expand(running, present);
    if (running.stopped) break;
    options.onDepth?.(running.depth, running.trail.size);
    if (running.next.length === 0) break;
    running.depth += 1;
  }
  const { depth, transitions, trail, violations, stopped } = running;
  return { states: trail.size, transitions, depth, complete: !stopped, violations: [...violations.values()] };
}

function begin<State, Taken>(world: World<State, Taken>, options: BreadthOptions): Running<State, Taken> {
  const { alphabet } = options.scope;
  const running: Running<State, Taken> = {
    world,
    options,
    budgets: budgetsOf(alphabet),
    moves: movesOf(alphabet),
    seen: newVisitedSet(),
    trail: newTrail(),
    odometer: newOdometer(),
    violations: new Map(),
    next: [{ number: START, state: world.first, spent: 0 }],
    depth: 0,
    transitions: 0,
    together: LEFT_TOGETHER,
    stopped: false,
  };
  running.seen.add(world.firstPrint());
  return running;
}

/** Leaves some of the present states, the last ones of the list. */
function expand<State, Taken>(running: Running<State, Taken>, present: Node<State>[]): void {
  const { world } = running;
  const nodes = present.splice(-running.together).reverse();
  for (const { state, spent } of nodes) world.leave(state, spent);
  const ways = nodes.map((): Transition<State, Taken>[] => []);
  const isHopeless = !takeAll(running, nodes, ways);
  let taken = 0;
  for (const transitions of ways) {
    taken += transitions.length;
    for (const transition of transitions) transition.objections = world.judge(transition.taken);
  }
  for (const transitions of ways) {
    for (const transition of transitions) if (!running.stopped) follow(running, transition);
  }
  const enough = Math.floor((TAKEN_TOGETHER * nodes.length) / Math.max(1, taken));
  running.together = Math.min(LEFT_TOGETHER, Math.max(1, enough));
  if (isHopeless) running.stopped = true;
}

/**
 * Takes every command from every state, one kind after the other.
 *
 * @param ways where the transitions go, by the place of their state.
 * @returns false when a step can go on in too many ways.
 */
function takeAll<State, Taken>(
  running: Running<State, Taken>,
  nodes: readonly Node<State>[],
  ways: readonly Transition<State, Taken>[][],
): boolean {
  const { moves, budgets, world } = running;
  for (let letter = 0; letter < moves.length; letter += 1) {
    for (let nth = 0; nth < nodes.length; nth += 1) {
      const from = nodes[nth];
      const transitions = ways[nth];
      if (from === undefined || transitions === undefined) continue;
      for (const command of moves[letter]?.[budgets.usedOf(from.spent, letter)] ?? nothing) {
        if (world.isRepetition(from.state, command)) continue;
        if (!take(running, from, command, letter, transitions)) return false;
      }
    }
  }
  return true;
}

const nothing: readonly Command[] = [];
const notYet: readonly Objection[] = [];

/** Takes a command in every way in which its choices can fall; false when these are too many. */
function take<State, Taken>(
  { odometer, world, depth }: Running<State, Taken>,
  from: Node<State>,
  command: Command,
  letter: number,
  transitions: Transition<State, Taken>[],
): boolean {
  const most = transitions.length + MOST_WAYS;
  odometer.reset();
  do {
    const taken = world.take(from.state, command, depth, odometer.choose);
    transitions.push({ from, command, letter, choices: odometer.taken(), taken, objections: notYet });
    if (transitions.length > most) return false;
  } while (odometer.turn());
  return true;
}

/** Looks where a transition has led, and what is wrong with it. */
function follow<State, Taken>(running: Running<State, Taken>, transition: Transition<State, Taken>): void {
  const { world, budgets, seen } = running;
  running.transitions += 1;
  if (transition.objections.length > 0) object(running, transition);
  const spent = budgets.spend(transition.from.spent, transition.letter);
  const print = world.print(transition.taken, spent);
  if (print !== undefined && seen.add(print)) keep(running, transition, spent);
}

/** Keeps a state that is new. */
function keep<State, Taken>(
  running: Running<State, Taken>,
  { from, command, choices: chosen, taken }: Transition<State, Taken>,
  spent: number,
): void {
  const { trail, options, next, world } = running;
  if (trail.size >= options.maxStates) {
    running.stopped = true;
    return;
  }
  const state = world.reached(taken);
  const number = trail.add(from.number, command, chosen);
  next.push({ number, state, spent });
  for (const { objection, commands } of world.end(state)) {
    const path = trail.pathTo(number);
    const choices = [...path.choices, ...commands.map(() => [])];
    note(running, objection, { commands: [...path.commands, ...commands], choices });
  }
}

function object<State, Taken>(
  running: Running<State, Taken>,
  { from, command, choices: chosen, objections }: Transition<State, Taken>,
): void {
  for (const objection of objections) {
    if (isKnown(running, objection)) continue;
    const path = running.trail.pathTo(from.number);
    const choices = [...path.choices, chosen];
    note(running, objection, { commands: [...path.commands, command], choices });
  }
}

function isKnown<State, Taken>({ violations }: Running<State, Taken>, { property, kind }: Objection): boolean {
  return violations.has(`${property}: ${kind}`);
}

function note<State, Taken>(running: Running<State, Taken>, objection: Objection, path: Path): void {
  if (isKnown(running, objection)) return;
  const { violations, options } = running;
  violations.set(`${objection.property}: ${objection.kind}`, options.violation(objection, path));
  if (options.stopsAt?.(objection.property) === true) running.stopped = true;
}
