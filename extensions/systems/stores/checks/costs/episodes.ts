/**
 * Cuts a history into episodes, which are the rows of a report's table. An episode begins with a fault on a cluster that
 * has none, and lasts until the next one begins or the cluster has come to rest. An operator's procedure is an episode
 * too, to which the faults that interrupt it belong.
 */

import type { CheckContext, Follower, View } from '../../../history/checker.ts';
import type { FaultEvent, ScenarioBegins } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import { faults } from '../../faults/index.ts';
import { Losses } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { type Milestone, Progress } from '../../state/progress.ts';
import { Hits, targets } from '../hits.ts';

/** The steps that are no fault's, but stop a node. */
const ownSteps: Readonly<Record<string, string>> = {
  crash: 'crashed',
  interrupt: 'crashed',
  lose: 'lost its disk',
  replace: 'lost its disk',
};

/** An event by its place and its time. */
export interface Moment {
  readonly line: number;
  readonly atMs: number;
}

/** One or more faults that were in force without a break. */
export interface Episode {
  readonly began: Moment;
  /** When the last of its faults ended. */
  ended?: Moment;
  /** The names of its faults. */
  readonly faults: Set<string>;
  /** What its steps have done, in words, each with the nodes at which it was aimed. */
  readonly aims: Map<string, { readonly nodes: readonly string[]; readonly target: string }>;
  /** All nodes that had a fault, also those that a step has stopped on its way. */
  readonly nodes: Set<string>;
  /** The procedure that ran in it, with what has become of that. */
  readonly procedure?: { readonly name: string; readonly reached: Set<Milestone['is']> };
  /** What has made it harder to catch up, in words that follow the fault's. */
  readonly hardships: Set<string>;
}

/** The episodes since the cluster last came to rest. */
export class Episodes implements View {
  all: Episode[] = [];
  #steps: ScenarioBegins['steps'] = [];
  #isOver = false;
  readonly #outages: Outages;
  readonly #hits: Hits;
  readonly #losses: Losses;
  readonly #progress: Progress;

  constructor(private readonly context: CheckContext) {
    this.#outages = context.view(Outages);
    this.#hits = context.view(Hits);
    this.#losses = context.view(Losses);
    this.#progress = context.view(Progress);
  }

  readonly follow: Follower = (event, line) => {
    if (this.#isOver) this.all = [];
    this.#isOver =
      event.type === 'ended' || (event.type === 'waited' && event.for === 'contents' && !this.isAmidProcedure);
    const { reached } = this.#progress;
    if (event.type === 'scenario') this.#steps = event.steps;
    else if (reached) this.#takeMilestone(reached, { line, atMs: event.atMs });
    else if (event.type === 'fault') this.#take(event, { line, atMs: event.atMs });
    else if (event.type === 'step' && this.#steps[event.step]?.do === 'outlast') this.#harden(' for long');
    else if (event.type === 'call' && event.method === 'compact') this.#harden(', and the log was discarded');
  };

  /** A procedure's episode goes on when the cluster comes to rest between two of its steps. */
  get isAmidProcedure(): boolean {
    return this.#progress.name !== undefined && !this.#progress.isOver;
  }

  /** The one that is under way. */
  get current(): Episode | undefined {
    return this.all.at(-1);
  }

  /** The episode in the words of its row; undefined if it has none. */
  titleOf(episode: Episode): string | undefined {
    const { aims, nodes, faults: names, procedure, hardships } = episode;
    const [first, ...others] = aims;
    if (procedure) return this.#titleOfProcedure(procedure, first?.[0]);
    if (first === undefined) return undefined;
    if (this.#losses.losesMachine) {
      const lag = this.#steps.flatMap((step) => ('ms' in step && names.has('partition') ? Number(step.ms) : []))[0];
      return `the leader's machine was lost for good${lag === undefined ? '' : `, after ${seconds(lag)} without a link`}`;
    }
    if (others.length > 0) return 'several faults overlapped';
    // The nodes of the earlier fault may still be starting, so the cost is not that of this fault alone.
    if (this.all.slice(0, this.all.indexOf(episode)).some((each) => each.aims.size > 0))
      return 'a fault came before the last one had healed';
    const [what, aim] = first;
    return `${this.#outages.members.length === 1 ? 'the node' : aim.target} ${what}${[...hardships].join('')}${nodes.size > aim.nodes.length ? ', and another node crashed' : ''}`;
  }

  #harden(words: string): void {
    if (this.current?.ended === undefined) this.current?.hardships.add(words);
  }

  /** The roles change during a procedure, so the row does not say which node a fault has hit. */
  #titleOfProcedure({ name, reached }: NonNullable<Episode['procedure']>, fault: string | undefined): string {
    const cause = fault ? `a node ${fault}` : reached.has('killed') && 'its command was killed';
    if (!cause) return `the procedure ${name} ran`;
    return `the procedure ${name} was interrupted: ${cause}${reached.has('unfinished') ? ', and it was left unfinished' : ''}`;
  }

  #takeMilestone({ name, is }: Milestone, began: Moment): void {
    if (is === 'step' && this.current?.procedure === undefined) {
      const procedure = { name, reached: new Set<Milestone['is']>() };
      this.all.push({ began, faults: new Set(), aims: new Map(), nodes: new Set(), hardships: new Set(), procedure });
    }
    this.current?.procedure?.reached.add(is);
  }

  #take(event: FaultEvent, now: Moment): void {
    let { current } = this;
    if (event.edge === 'ends') {
      if (current && this.#outages.isFaultless) current.ended ??= now;
      return;
    }
    if (current === undefined || current.ended !== undefined) {
      current = { began: now, faults: new Set(), aims: new Map(), nodes: new Set(), hardships: new Set() };
      this.all.push(current);
    }
    current.faults.add(event.fault);
    for (const node of event.nodes) current.nodes.add(node);
    const what = this.#aimOfStep(event.fault);
    const nodes = this.#outages.under(event.fault);
    if (what !== undefined && nodes.length > (current.aims.get(what)?.nodes.length ?? 0))
      current.aims.set(what, { nodes, target: targets[this.#hits.targetOf(nodes) ?? 'node'] });
  }

  /** A step may crash nodes on its way, as to make room on a disk. Only the fault that it is about names the row. */
  #aimOfStep(name: string): string | undefined {
    const step = this.#steps[this.context.step]?.do ?? '';
    const fault = faults.find(({ actions }) => actions.some((action) => action.name === step));
    return fault?.name === name ? fault.incident : ownSteps[step];
  }
}
