import type { Capability } from '../../../adapters/adapter.ts';
import type { BackendSpec, Command, FillDisk, Topology } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../../scenarios/random.ts';
import { freeName } from '../../scenarios/walking/freeName.ts';

/** What befalls a cluster: the commands at the start of each phase. The last phase ends every fault. */
export type FaultSchedule = readonly (readonly Command[])[];

/** Something that begins in one phase, and ends in a later one. */
interface Fault {
  readonly begin: readonly Command[];
  readonly end?: readonly Command[];
  /** It begins before all others. */
  readonly isEarly?: boolean;
  /** It gives the balancer work, so balancing stays on. */
  readonly isForMoves?: boolean;
}

type DrawFault = (backend: BackendSpec, topology: Topology, random: Random) => Fault;

/** A phase lasts a few seconds, so a backend can stay dead until its replicas are replaced. */
const PHASES = 5;
/** A stalled clone times out within a fault schedule. */
const CLONE_TIMEOUT_SECONDS = 6;
/** A disk that is so full is relieved, and still takes loads and clones. */
const HEAVY_SHARE = 0.7;

const crash: DrawFault = ({ name: backend }) => ({
  begin: [{ do: 'crashBackend', backend }],
  end: [{ do: 'restartBackend', backend }],
});

/** On one backend, and now and then on a second one. */
const stalledClones: DrawFault = ({ name }, { backends }, random) => {
  const names = [...new Set([name, ...(oneIn(random, 2) ? [oneOf(random, backends).name] : [])])];
  const turned = (on: boolean): Command[] => names.map((backend) => ({ do: 'stallClones', backend, on }));
  return { begin: turned(true), end: turned(false) };
};

const brokenDisk: DrawFault = ({ name: backend, disks }, _, random) => {
  const disk = random.below(Math.max(1, disks.length));
  return { begin: [{ do: 'failDisk', backend, disk }], end: [{ do: 'replaceDisk', backend, disk }] };
};

function filled({ name: backend, disks }: BackendSpec, share: number, how: Pick<FillDisk, 'isData'> = {}): Fault {
  const fill = (disk: number, usedBytes: number): FillDisk => ({ do: 'fillDisk', backend, disk, usedBytes });
  return {
    begin: disks.map(({ totalBytes }, disk) => ({ ...fill(disk, Math.round(share * totalBytes)), ...how })),
    end: disks.map(({ usedBytes = 0 }, disk) => fill(disk, usedBytes)),
  };
}

const fullDisks: DrawFault = (backend, _, random) => filled(backend, oneOf(random, [0.93, 0.99]));

/** Replicas are moved to other backends. */
const heavyBackend: DrawFault = (backend) => ({
  ...filled(backend, HEAVY_SHARE, { isData: true }),
  isEarly: true,
  isForMoves: true,
});

/** Replicas are moved to the other disks of their backend. */
const heavyDisk: DrawFault = (backend, ...rest) =>
  heavyBackend({ ...backend, disks: backend.disks.slice(0, 1) }, ...rest);

/** Once a backend is dead or gone, a decommission would mostly be refused. */
const decommission: DrawFault = ({ name: backend }, _, random) => ({
  isEarly: true,
  begin: [{ do: 'decommissionBackend', backend }],
  end: oneIn(random, 4) ? [{ do: 'cancelDecommission', backend }] : [],
});

const droppedBackend: DrawFault = ({ name: backend }) => ({ begin: [{ do: 'dropBackend', backend }] });

const newBackend: DrawFault = (_, { backends }) => {
  const names = backends.map(({ name }) => name);
  return { begin: [{ do: 'addBackend', backend: freeName('b', names) }] };
};

/** A run has only a few fault schedules, so each of these comes once in every cycle of them. Crashes come on top. */
const rotatingFaults: readonly DrawFault[] = [
  stalledClones,
  brokenDisk,
  fullDisks,
  decommission,
  droppedBackend,
  newBackend,
];

/** Each schedule has at most one of these, since a balancer attends to disks only when backends need nothing. */
const forMoves: readonly (readonly DrawFault[])[] = [[heavyBackend], [heavyDisk], []];

/** So many fault schedules in a row have every fault. */
export const SCHEDULES_PER_CYCLE = 3;

/** The faults that one fault schedule must have. */
export type DueFaults = readonly DrawFault[];

/**
 * The faults whose turn it is in the nth schedule.
 * @param random orders the faults of a cycle, and so must be the same for all of its schedules
 */
export function faultsDue(nth: number, random: Random): DueFaults {
  const isDue = (_: unknown, place: number): boolean => place % SCHEDULES_PER_CYCLE === nth % SCHEDULES_PER_CYCLE;
  return [...shuffled(rotatingFaults, random).filter(isDue), ...shuffled(forMoves, random).filter(isDue).flat()];
}

function shuffled<T>(cards: readonly T[], random: Random): readonly T[] {
  const left = [...cards];
  return cards.flatMap(() => left.splice(random.below(left.length), 1));
}

/** Draws faults that overlap, of those that the target can make. Tables are made in the first phase, in which nothing is broken. The leader changes if it can. */
export function drawFaultSchedule(
  topology: Topology,
  capabilities: ReadonlySet<Capability>,
  random: Random,
  due = faultsDue(0, random),
): FaultSchedule {
  const isPossible = (command: Command): boolean => capabilities.has(command.do);
  const crashes = Array.from({ length: oneOf(random, [0, 1, 1, 1, 2]) }, () => crash);
  const faults = [...new Set([...due, ...(oneIn(random, 2) ? [oneOf(random, rotatingFaults)] : [])]), ...crashes]
    .map((draw) => draw(oneOf(random, topology.backends), topology, random))
    .filter(({ begin, end = [] }) => [...begin, ...end].every(isPossible));
  const phases: Command[][] = Array.from({ length: PHASES + 1 }, () => []);
  // Moves could hide that a repair went wrong, so one fault schedule of a cycle has none.
  if (!faults.some(({ isForMoves }) => isForMoves))
    phases[0]?.push({ do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'true' });
  phases[0]?.push({
    do: 'setConfig',
    name: 'tablet_sched_min_clone_task_timeout_sec',
    value: String(CLONE_TIMEOUT_SECONDS),
  });
  phases[PHASES]?.push({ do: 'heal' });
  for (const { begin, end = [], isEarly = false } of faults) {
    const first = isEarly ? 1 : 1 + random.below(PHASES - 2);
    const last = first + 1 + random.below(PHASES - first);
    phases[first]?.[isEarly ? 'unshift' : 'push'](...begin);
    // A disk is put right only on a backend that runs, so that waits until all do.
    for (const command of end) {
      if ('disk' in command) phases[PHASES]?.push(command);
      else if (last < PHASES || command.do === 'cancelDecommission') phases[last]?.push(command);
    }
  }
  // So late that the journal holds repairs and removals, which the next leader must find.
  phases[PHASES - random.below(2)]?.unshift({ do: 'changeLeader' });
  return phases.map((commands) => commands.filter(isPossible));
}
