import type { Capability } from '../../../adapters/adapter.ts';
import type { BackendSpec, Command, Topology } from '../../../model/scenario.ts';
import { freeName } from '../generator/freeName.ts';
import { oneIn, oneOf, type Random } from '../generator/random.ts';

/** What befalls a cluster: the commands at the start of each phase. The last phase ends every fault. */
export type Weather = readonly (readonly Command[])[];

/** Something that begins in one phase, and ends in a later one. */
interface Spell {
  readonly begin: readonly Command[];
  readonly end?: readonly Command[];
}

type DrawSpell = (backend: BackendSpec, topology: Topology, random: Random) => Spell;

/** A phase lasts a few seconds, so a backend can stay dead until its replicas are replaced. */
const PHASES = 5;
/** A stalled clone times out within a weather. */
const CLONE_TIMEOUT_SECONDS = 6;

const crash: DrawSpell = ({ name: backend }) => ({
  begin: [{ do: 'crashBackend', backend }],
  end: [{ do: 'restartBackend', backend }],
});

/** On one backend, and now and then on a second one. */
const stalledClones: DrawSpell = ({ name }, { backends }, random) => {
  const names = [...new Set([name, ...(oneIn(random, 2) ? [oneOf(random, backends).name] : [])])];
  const turned = (on: boolean): Command[] => names.map((backend) => ({ do: 'stallClones', backend, on }));
  return { begin: turned(true), end: turned(false) };
};

const brokenDisk: DrawSpell = ({ name: backend, disks }, _, random) => {
  const disk = random.below(Math.max(1, disks.length));
  return { begin: [{ do: 'failDisk', backend, disk }], end: [{ do: 'replaceDisk', backend, disk }] };
};

const fullDisks: DrawSpell = ({ name: backend, disks }, _, random) => {
  const share = oneOf(random, [0.93, 0.99]);
  const filled = (bytesOf: (disk: BackendSpec['disks'][number]) => number): Command[] =>
    disks.map((each, disk) => ({ do: 'fillDisk', backend, disk, usedBytes: bytesOf(each) }));
  return {
    begin: filled(({ totalBytes }) => Math.round(share * totalBytes)),
    end: filled(({ usedBytes = 0 }) => usedBytes),
  };
};

const decommission: DrawSpell = ({ name: backend }, _, random) => ({
  begin: [{ do: 'decommissionBackend', backend }],
  end: oneIn(random, 4) ? [{ do: 'cancelDecommission', backend }] : [],
});

const droppedBackend: DrawSpell = ({ name: backend }) => ({ begin: [{ do: 'dropBackend', backend }] });

const newBackend: DrawSpell = (_, { backends }) => {
  const names = backends.map(({ name }) => name);
  return { begin: [{ do: 'addBackend', backend: freeName('b', names) }] };
};

/** A run has only a few weathers, so these are dealt out like cards. Crashes come on top. */
const deck: readonly DrawSpell[] = [stalledClones, brokenDisk, fullDisks, decommission, droppedBackend, newBackend];

/** So many weathers in a row have every spell. */
export const WEATHERS_A_DECK = 3;

/** The spells that one weather must have. */
export type Hand = readonly DrawSpell[];

/**
 * Deals the nth hand.
 * @param random shuffles the deck, and so must be the same for all of its hands
 */
export function deal(nth: number, random: Random): Hand {
  const left = [...deck];
  const shuffled = deck.flatMap(() => left.splice(random.below(left.length), 1));
  return shuffled.filter((_, place) => place % WEATHERS_A_DECK === nth % WEATHERS_A_DECK);
}

/** Draws faults that overlap, of those that the target can make. Tables are made in the first phase, which has none. The leader changes if it can. */
export function drawWeather(
  topology: Topology,
  capabilities: ReadonlySet<Capability>,
  random: Random,
  hand = deal(0, random),
): Weather {
  const isPossible = (command: Command): boolean => capabilities.has(command.do);
  const crashes = Array.from({ length: oneOf(random, [0, 1, 1, 1, 2]) }, () => crash);
  const spells = [...new Set([...hand, ...(oneIn(random, 2) ? [oneOf(random, deck)] : [])]), ...crashes]
    .map((draw) => draw(oneOf(random, topology.backends), topology, random))
    .filter(({ begin, end = [] }) => [...begin, ...end].every(isPossible));
  const phases: Command[][] = Array.from({ length: PHASES + 1 }, () => []);
  // Moves could hide that a repair went wrong.
  if (oneIn(random, 2)) phases[0]?.push({ do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'true' });
  phases[0]?.push({
    do: 'setConfig',
    name: 'tablet_sched_min_clone_task_timeout_sec',
    value: String(CLONE_TIMEOUT_SECONDS),
  });
  phases[PHASES]?.push({ do: 'heal' });
  for (const { begin, end = [] } of spells) {
    // Once a backend is dead or gone, a decommission would mostly be refused.
    const isEarly = begin.some((command) => command.do === 'decommissionBackend');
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
