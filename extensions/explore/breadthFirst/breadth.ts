import type { Failure } from '../../../engine/search/finding.ts';
import type { Command } from '../../../model/scenario.ts';
import { mix } from '../keys/fingerprint.ts';
import { VisitedSet } from '../keys/visited.ts';
import { noObjections } from './judging.ts';
import { newOdometer } from './odometer.ts';
import type { SearchResult, Violation } from './result.ts';
import { type Move, movesAfter } from './scope.ts';
import type { SearchOptions, World } from './world.ts';

/**
 * About so many steps are taken, then judged, then given their keys. Each phase is more code than the processor's cache holds,
 * so alternating after every step would fetch it again and again.
 */
const BATCH = 500;

/** A single step whose choices can fall in more ways than this makes a search hopeless: shorter steps have fewer. */
const MOST_WAYS = 10_000;

/** The commands of a run with their choices, the last one first. */
interface Path {
  readonly before: Path | undefined;
  readonly command: Command;
  readonly choices: readonly number[];
}

/** A state in the frontier. */
interface Entry<Node> {
  readonly node: Node;
  readonly spent: number;
  readonly path: Path | undefined;
}

interface Transition<Node, Taken> extends Path, Move {
  readonly taken: Taken;
  objections: readonly Failure[];
  reached: Node | undefined;
}

/** Tries every run of a scope's commands, with every way in which their choices can fall. */
export class BreadthFirstSearch<Node, Taken> {
  private readonly world: World<Node, Taken>;
  private readonly options: SearchOptions;
  private readonly movesAfter: (spent: number) => readonly Move[];
  private readonly visited = new VisitedSet();
  private readonly odometer = newOdometer();
  private readonly violations = new Map<string, Violation>();
  private frontier: Entry<Node>[] = [];
  private states = 1;
  private transitions = 0;
  private depth = 0;
  private stopped = false;

  constructor(world: World<Node, Taken>, options: SearchOptions) {
    this.world = world;
    this.options = options;
    this.movesAfter = movesAfter(options.scope.commandGroups);
  }

  run(): Pick<SearchResult, 'states' | 'transitions' | 'depth' | 'complete' | 'violations'> {
    this.begin();
    while (!this.stopped && this.depth !== this.options.scope.depth) {
      // Taken from the end, so that nothing keeps a state that has been expanded.
      const level = this.frontier.reverse();
      this.frontier = [];
      while (level.length > 0 && !this.stopped) this.expand(level);
      if (this.stopped) break;
      this.options.onDepth?.(this.depth, this.states);
      if (this.frontier.length === 0) break;
      this.depth += 1;
    }
    const { states, transitions, depth, stopped, violations } = this;
    return { states, transitions, depth, complete: !stopped, violations: [...violations.values()] };
  }

  /** Takes and judges the prologue. */
  private begin(): void {
    const { world } = this;
    let node = world.first;
    let path: Path | undefined;
    for (const command of this.options.scope.prologue ?? []) {
      const taken = world.take(node, command, () => 0);
      path = continued(path, command);
      for (const objection of world.judge(taken)) this.note(objection, path);
      node = world.reached(taken) ?? node;
    }
    this.isNew(node, 0);
    this.frontier.push({ node, spent: 0, path });
  }

  /** Expands a batch of states from the end of the level. */
  private expand(level: Entry<Node>[]): void {
    const batch: Transition<Node, Taken>[] = [];
    let isFeasible = true;
    while (isFeasible && batch.length < BATCH) {
      const entry = level.pop();
      if (entry === undefined) break;
      isFeasible = this.takeAll(entry, batch);
    }
    for (const transition of batch) {
      transition.objections = this.world.judge(transition.taken);
      transition.reached = this.world.reached(transition.taken);
    }
    for (const transition of batch) if (!this.stopped) this.follow(transition);
    if (!isFeasible) this.stopped = true;
  }

  /** Takes every command that the budgets allow, in every way; false if one has too many ways. */
  private takeAll({ node, spent: soFar, path: before }: Entry<Node>, batch: Transition<Node, Taken>[]): boolean {
    const { world, odometer } = this;
    world.leave?.(node);
    for (const { command, spent } of this.movesAfter(soFar)) {
      if (world.isRepetition?.(node, command) === true) continue;
      const most = batch.length + MOST_WAYS;
      odometer.reset();
      do {
        const taken = world.take(node, command, odometer.choose);
        batch.push({
          before,
          command,
          choices: odometer.taken(),
          spent,
          taken,
          objections: noObjections,
          reached: undefined,
        });
        if (batch.length > most) return false;
      } while (odometer.turn());
    }
    return true;
  }

  private follow(transition: Transition<Node, Taken>): void {
    const { before, command, choices, spent, objections, reached: node } = transition;
    this.transitions += 1;
    for (const objection of objections) this.note(objection, transition);
    if (node === undefined || !this.isNew(node, spent)) return;
    if (this.states >= this.options.maxStates) {
      this.stopped = true;
      return;
    }
    const path = { before, command, choices };
    this.states += 1;
    this.frontier.push({ node, spent, path });
    this.end(node, path);
  }

  private isNew(node: Node, spent: number): boolean {
    const key = this.world.key(node);
    mix(key, spent);
    return this.visited.add(key);
  }

  /** Judges the run with its epilogue. One in which time has just passed is left to the longer run in which more time passes. */
  private end(node: Node, path: Path): void {
    const { scope, ends } = this.options;
    if (scope.epilogue === undefined || ends === false) return;
    if (path.command.do === 'advance' && this.depth + 1 !== scope.depth) return;
    for (const { objection, commands } of this.world.end?.(node, scope.epilogue) ?? []) {
      this.note(objection, commands.reduce(continued, path));
    }
  }

  /** Keeps the first, and therefore shortest, violation of each kind. */
  private note(objection: Failure, path: Path): void {
    const name = `${objection.property}: ${objection.kind}`;
    if (this.violations.has(name)) return;
    this.violations.set(name, violationOf(this.options, objection, path));
    if (this.options.stopsAt?.(objection.property) === true) this.stopped = true;
  }
}

function continued(before: Path | undefined, command: Command): Path {
  return { before, command, choices: [] };
}

/** An objection with the scenario that replays it. */
function violationOf({ scope, profile, properties }: SearchOptions, objection: Failure, path: Path): Violation {
  const steps: Path[] = [];
  for (let step: Path | undefined = path; step !== undefined; step = step.before) steps.unshift(step);
  const suite = properties.find(({ id }) => id === objection.property)?.suite ?? 'replication';
  const run = { commands: steps.map(({ command }) => command), choices: steps.map(({ choices }) => choices) };
  return { ...objection, scenario: { profile: profile.name, suite, topology: scope.topology, ...run } };
}
