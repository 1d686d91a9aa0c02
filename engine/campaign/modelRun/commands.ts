import * as fc from 'fast-check';
import {
  type Adapter,
  type AsyncAdapter,
  type AsyncSession,
  type SyncAdapter,
  TargetError,
} from '../../../adapters/adapter.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import type { Command, Topology } from '../../../model/scenario.ts';
import { propertiesWithSafety } from '../../../properties/catalog.ts';
import type { Property, Suite } from '../../../properties/questions/index.ts';
import { type Judge, newJudge } from '../../running/checker/judge.ts';
import { stepInVirtualTime } from '../../running/steps.ts';
import { isNote } from '../../tolerating/notes.ts';
import { judgedOf } from '../jobs.ts';
import { type Draw, drawingFor, type RunModel } from './drawing.ts';

/** What commands for `fc.commands` are about. */
export interface ModelCommandOptions {
  readonly suite: Suite;
  /** The cluster in which each run starts; four backends, or one volume, when absent. */
  readonly topology?: Topology;
  /** That of the adapter when absent. */
  readonly profile?: Profile;
  /** What judges each step; the properties of the suite when absent. */
  readonly properties?: readonly Property[];
}

/** A cluster of the target during one run. */
export interface CheckedCluster<Done> {
  /** Carries out a command, and throws if a property objects to what follows. */
  apply(command: Command): Done;
}

/** What `fc.commands` and `fc.modelRun` take. */
export interface ModelCommands {
  readonly commands: fc.Arbitrary<fc.Command<RunModel, CheckedCluster<void>>>[];
  readonly setup: () => { model: RunModel; real: CheckedCluster<void> };
}

/** What `fc.commands` and `fc.asyncModelRun` take. */
export interface AsyncModelCommands {
  readonly commands: fc.Arbitrary<fc.AsyncCommand<RunModel, CheckedCluster<Promise<void>>>>[];
  /** Closes the cluster of the run before, and opens another. */
  readonly setup: () => Promise<{ model: RunModel; real: CheckedCluster<Promise<void>> }>;
  /** Closes the cluster of the last run. */
  readonly close: () => Promise<void>;
}

/**
 * Commands for `fc.modelRun` on an adapter that answers at once. The reference decides which make sense, and the properties judge.
 *
 * @throws RangeError when the target has no virtual time, or can do nothing of the suite.
 */
export function modelCommands(adapter: SyncAdapter, options: ModelCommandOptions): ModelCommands {
  const { topology, draws, start, startJudge, expectSound } = prepared(adapter, options);
  const setup: ModelCommands['setup'] = () => {
    const [session, judge] = [adapter.open(topology), startJudge()];
    let seen = session.observe();
    const apply = (command: Command): void => {
      const [before, outcome] = [seen, session.apply(command, [])];
      seen = session.observe();
      judge.feed(command, outcome, before, seen);
      expectSound(judge);
    };
    return { model: start(), real: { apply } };
  };
  return { commands: draws.map((each) => each.map(commandOf<void>)), setup };
}

/** The same for `fc.asyncModelRun`, on an adapter that answers with promises, such as that of `plainAdapter`. */
export function asyncModelCommands(adapter: AsyncAdapter, options: ModelCommandOptions): AsyncModelCommands {
  const { topology, draws, start, startJudge, expectSound } = prepared(adapter, options);
  const open: AsyncSession[] = [];
  const close = async (): Promise<void> => open.pop()?.close();
  const setup: AsyncModelCommands['setup'] = async () => {
    await close();
    const [session, judge] = [await adapter.open(topology), startJudge()];
    open.push(session);
    let seen = await session.observe();
    const apply = async (command: Command): Promise<void> => {
      const step = await stepInVirtualTime(session, command, [], seen, judge);
      if (step === undefined) throw new TargetError('unable', `nobody can know what ${command.do} has done`);
      seen = step.after;
      expectSound(judge);
    };
    return { model: start(), real: { apply } };
  };
  return { commands: draws.map((each) => each.map(commandOf<Promise<void>>)), setup, close };
}

function prepared(adapter: Adapter, options: ModelCommandOptions) {
  if (!adapter.capabilities.has('virtualTime') || adapter.stepping !== undefined)
    throw new RangeError('fc.commands needs a system with virtualTime that is no frontend; use runCampaign for others');
  const { suite, topology = adapter.topology, profile = adapter.inForce ?? profiles[adapter.profile] } = options;
  const terms = { adapter, profile, properties: options.properties ?? propertiesWithSafety([suite]) };
  const judged = judgedOf(terms);
  const expectSound = ({ failures }: Judge): void => {
    const failure = failures.find((each) => !isNote(terms, each));
    if (failure !== undefined) throw new Error(`${failure.property} (${failure.kind}): ${failure.message}`);
  };
  return { ...drawingFor(adapter, suite, profile, topology), startJudge: () => newJudge(judged, profile), expectSound };
}

/** It is told as what it became in its run. So fast-check must copy it for each run while it shrinks. */
function commandOf<Done>(draw: Draw): fc.ICommand<RunModel, CheckedCluster<Done>, Done> {
  let taken: Command | undefined;
  const command: fc.ICommand<RunModel, CheckedCluster<Done>, Done> = {
    check: (model) => model.allows(draw),
    run: (model, real) => {
      taken = model.take(draw);
      return real.apply(taken);
    },
    toString: () => JSON.stringify(taken ?? 'not run'),
  };
  return Object.assign(command, { [fc.cloneMethod]: () => commandOf<Done>(draw) });
}
