/**
 * Cuts a history into episodes, and names the row of the table that they belong to. An episode begins when the kit asks
 * for a fault on a cluster that has none, and lasts until the next one begins or the cluster has come to rest. An operator's procedure is an episode
 * too, to which the faults that interrupt it belong.
 */

import { sumOf } from '../../../../../model/util/lists.ts';
import type { CheckContext, Follower, RowName, View } from '../../../history/checker.ts';
import type { FaultEvent, ScenarioBegins } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import { MACHINE_LOSS } from '../../driver/budget.ts';
import type { Restarts } from '../../driver/restarts.ts';
import { faults } from '../../faults/index.ts';
import { beginsFault, Losses, NEXT_ROUND } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { type Milestone, ProcedureProgress } from '../../state/progress.ts';
import { Reaction } from '../../state/reaction.ts';
import { Rounds } from '../../state/rounds.ts';
import type { Moment } from '../../state/stalls.ts';
import { Hits, type Target, targets } from '../hits.ts';

/** What a step has done to its nodes, as a part of the name of a row. */
type Deed = RowName;

const CRASH: Deed = { id: 'crash', happened: 'crashed' };
const DISK: Deed = { id: 'disk', happened: 'lost its disk' };

/** The steps that are no fault's, but stop a node. */
const ownSteps: Readonly<Record<string, Deed>> = { crash: CRASH, interrupt: CRASH, lose: DISK, replace: DISK };

/** Why a node has to be started again, as {@link Restarts} names the causes. */
type Cause = keyof Restarts | 'by an operator';

/** The causes of the faults that stop a node. Any other stop is an operator's. */
const causes: Readonly<Record<string, Cause>> = { crash: 'afterCrash', power: 'afterPowerLoss' };

/** How an episode may differ from that of the plain fault, in words that follow the fault's. */
const circumstances = {
  brief: ' briefly',
  long: ' for long',
  'log-kept': ', and the log was kept for it',
  'log-discarded': ', and the log was discarded',
  'partial-return': ', and only some returned',
  killed: ', and then got killed',
  'further-crash': ', and another node crashed',
} as const;

type Circumstance = keyof typeof circumstances;

/** What some steps have done, and the nodes at which they were aimed. */
interface Aim {
  readonly deed: Deed;
  readonly nodes: readonly string[];
  readonly target: Target;
  readonly fault: string;
}

/** One or more faults that were in force without a break. */
export interface Episode {
  readonly began: Moment;
  /** When the last of its faults ended. */
  ended?: Moment;
  /** When a full disk got room again. The fault stays on record until the kit knows whether the server needs a restart. */
  relieved?: Moment;
  /** Whether the kit has chosen its length, which it does not for a shutdown or the replacement of a disk. */
  isLasting?: boolean;
  /** Whether the kit ended it before the store had answered it, or had had its time for that. */
  isBrief?: boolean;
  /** The nodes that were stopped, and so need a start. */
  readonly starts: Map<string, Cause>;
  /** The names of its faults. */
  readonly faults: Set<string>;
  /** By the ids of their deeds. */
  readonly aims: Map<string, Aim>;
  /** All nodes that had a fault, also those that a step has stopped on its way. */
  readonly nodes: Set<string>;
  /** The procedure that ran in it, with what has become of that. */
  readonly procedure?: { readonly name: string; readonly reached: Set<Milestone['is']> };
  /** What has made it harder to catch up. */
  readonly hardships: Set<Circumstance>;
}

function newEpisode(began: Moment): Episode {
  return { began, starts: new Map(), faults: new Set(), aims: new Map(), nodes: new Set(), hardships: new Set() };
}

/** The episodes since the cluster last came to rest. */
export class Episodes implements View {
  private readonly context: CheckContext;
  all: Episode[] = [];
  #steps: ScenarioBegins['steps'] = [];
  #isOver = false;
  readonly #outages: Outages;
  readonly #hits: Hits;
  readonly #losses: Losses;
  readonly #progress: ProcedureProgress;
  readonly #reaction: Reaction;
  readonly #rounds: Rounds;

  constructor(context: CheckContext) {
    this.context = context;
    this.#outages = context.view(Outages);
    this.#hits = context.view(Hits);
    this.#losses = context.view(Losses);
    this.#progress = context.view(ProcedureProgress);
    this.#reaction = context.view(Reaction);
    this.#rounds = context.view(Rounds);
  }

  readonly follow: Follower = (event, line, call) => {
    if (this.#isOver) this.all = [];
    this.#isOver =
      event.type === 'ended' ||
      (event.type === 'observed' && event.what === NEXT_ROUND) ||
      (event.type === 'waited' && event.for === 'contents' && !this.isAmidProcedure);
    const { reached } = this.#progress;
    if (event.type === 'step') this.#notePartialReturn();
    if (event.type === 'scenario') this.#steps = event.steps;
    else if (reached) this.#takeMilestone(reached, { line, atMs: event.atMs });
    else if (event.type === 'fault') this.#take(event, { line, atMs: event.atMs });
    else if (beginsFault(event)) this.#open({ line, atMs: event.atMs });
    else if (event.type === 'exited') this.current?.starts.set(event.node, 'afterExit');
    else if (event.type === 'step' && this.#steps[event.step]?.do === 'outlast') this.#noteLongOutage();
    else if (event.type === 'call' && event.method === 'fillDisk') this.#relieve({ line, atMs: event.atMs });
    else if (event.type === 'answer' && call?.method === 'compact' && event.error === undefined)
      this.#harden(event.value === false ? 'log-kept' : 'log-discarded');
  };

  /** A procedure's episode goes on when the cluster comes to rest between two of its steps. */
  get isAmidProcedure(): boolean {
    return this.#progress.name !== undefined && !this.#progress.isOver;
  }

  /** The one that is under way. */
  get current(): Episode | undefined {
    return this.all.at(-1);
  }

  /** The row of all episodes since the last rest; undefined if they have none. */
  get row(): RowName | undefined {
    const [first, ...later] = this.all.filter(({ aims }) => aims.size > 0);
    const [aim, ...others] = first?.aims.values() ?? [];
    const procedure = this.all.findLast((each) => each.procedure)?.procedure;
    if (procedure) return this.#rowOfProcedure(procedure, aim?.deed);
    if (first === undefined || aim === undefined) return undefined;
    if (this.#losses.losesMachine) {
      const lag = this.#steps.flatMap((step) =>
        'ms' in step && first.faults.has('partition') ? Number(step.ms) : [],
      )[0];
      const after = lag === undefined ? '' : `, after ${seconds(lag)} without a link`;
      return { id: `leader/${MACHINE_LOSS}`, happened: `the leader's machine was lost for good${after}` };
    }
    // The nodes of the earlier fault may still be starting, so the cost is not that of either fault alone.
    if (later.length > 0) return { id: 'successive-faults', happened: 'a fault came before the last one had healed' };
    if (others.length > 0) return { id: 'overlapping-faults', happened: 'several faults overlapped' };
    const who = this.#outages.members.length === 1 ? 'the node' : targets[aim.target];
    const how = [...first.hardships];
    if (first.isBrief && how.length === 0) how.push('brief');
    if (first.nodes.size > aim.nodes.length) how.push('further-crash');
    return {
      id: [this.#outages.members.length === 1 ? 'all' : aim.target, aim.deed.id, ...how].join('/'),
      happened: `${who} ${aim.deed.happened}${how.map((each) => circumstances[each]).join('')}`,
    };
  }

  /** Whether that row is one for several faults, or for one that ends in several steps. */
  get isMixed(): boolean {
    return (
      sumOf(this.all.map(({ aims }) => aims.size)) > 1 ||
      this.all.some(({ hardships }) => hardships.has('partial-return'))
    );
  }

  /** The name under which a budget knows that row, if it has only one fault. */
  get fault(): string | undefined {
    if (this.all.some(({ procedure }) => procedure)) return 'procedure';
    const [name, ...others] = new Set(this.all.flatMap(({ aims }) => [...aims.values()].map(({ fault }) => fault)));
    return others.length === 0 ? name : undefined;
  }

  /** The long outages of the table need no words for their length, since all its faults last as long as they matter. */
  #noteLongOutage(): void {
    if (!this.#rounds.includes(this.context.step + 1)) this.#harden('long');
  }

  /** The nodes that return first may have to hold an election, which the row of the plain fault must not hide. */
  #notePartialReturn(): void {
    for (const { nodes, fault } of this.current?.aims.values() ?? []) {
      const left = this.#outages.under(fault).length;
      if (left > 0 && left < nodes.length) this.#harden('partial-return');
    }
  }

  #relieve(now: Moment): void {
    const { current } = this;
    const hasOnlyFullDisks =
      this.#outages.all.every(({ effect }) => effect === 'unreliable') && this.#outages.links.length === 0;
    if (current !== undefined && current.ended === undefined && hasOnlyFullDisks) current.relieved ??= now;
  }

  #harden(how: Circumstance): void {
    if (this.current?.ended === undefined) this.current?.hardships.add(how);
  }

  /** The roles change during a procedure, so the row does not say which node a fault has hit. */
  #rowOfProcedure({ name, reached }: NonNullable<Episode['procedure']>, deed: Deed | undefined): RowName {
    const id = `procedure/${name}`;
    if (deed === undefined && !reached.has('killed')) return { id, happened: `the procedure ${name} ran` };
    const cause = deed ? `a node ${deed.happened}` : 'its command was killed';
    const interrupted = {
      id: `${id}/${deed?.id ?? 'killed'}`,
      happened: `the procedure ${name} was interrupted: ${cause}`,
    };
    if (!reached.has('unfinished')) return interrupted;
    return { id: `${interrupted.id}/unfinished`, happened: `${interrupted.happened}, and it was left unfinished` };
  }

  #takeMilestone({ name, is }: Milestone, began: Moment): void {
    if (is === 'step' && this.current?.procedure === undefined) {
      const procedure = { name, reached: new Set<Milestone['is']>() };
      this.all.push({ ...newEpisode(began), procedure });
    }
    this.current?.procedure?.reached.add(is);
  }

  #open(now: Moment): Episode {
    const { current } = this;
    if (current !== undefined && current.ended === undefined) return current;
    const episode = newEpisode(now);
    this.all.push(episode);
    return episode;
  }

  #take(event: FaultEvent, now: Moment): void {
    if (event.edge === 'ends') {
      if (this.current && this.#outages.isFaultless) this.#end(this.current, now);
      return;
    }
    const episode = this.#open(now);
    const { fault } = event;
    episode.faults.add(fault);
    for (const node of event.nodes) episode.nodes.add(node);
    const deed = this.#deedOfStep(fault);
    if (event.effect === 'stopped') for (const node of event.nodes) this.#noteStop(episode, node, fault);
    const nodes = this.#outages.under(fault);
    if (deed !== undefined && nodes.length > (episode.aims.get(deed.id)?.nodes.length ?? 0))
      episode.aims.set(deed.id, { deed, nodes, target: this.#hits.targetOf(nodes) ?? 'node', fault });
  }

  /** The kit kills a server that outlives its full disk, and the row must not pass that off as the disk's doing. */
  #noteStop(episode: Episode, node: string, fault: string): void {
    if (episode.starts.has(node)) return;
    const isFull = this.#outages.nodes('unreliable').includes(node);
    if (isFull) episode.hardships.add('killed');
    episode.starts.set(node, isFull ? 'by an operator' : (causes[fault] ?? 'by an operator'));
  }

  #end(episode: Episode, now: Moment): void {
    const lasts = (name: string): boolean =>
      faults.some((each) => each.name === name && each.actions[0]?.endedBy !== undefined);
    episode.isLasting ??= [...episode.aims.values()].every(({ deed, fault }) => lasts(fault) && deed !== DISK);
    episode.ended ??= now;
    episode.isBrief ??= episode.isLasting && !this.#reaction.wasComplete;
  }

  /**
   * A step may crash nodes on its way, as to make room on a disk. Only the fault that it is about names the row. The step
   * `findWorstLoss` is about the faults of the steps that it repeats.
   */
  #deedOfStep(name: string): Deed | undefined {
    const { step: index } = this.context;
    const isRepeating = this.#steps[index]?.do === 'findWorstLoss';
    const steps = this.#steps.slice(isRepeating ? 0 : index, index + 1).map((step) => step.do);
    const fault = faults.find(
      (each) => each.name === name && each.actions.some((action) => steps.includes(action.name)),
    );
    if (fault === undefined) return steps.map((step) => ownSteps[step]).find(Boolean);
    return fault.incident === undefined ? undefined : { id: fault.name, happened: fault.incident };
  }
}
