import type { FaultSwitch } from '../../../../model/commands/switches.ts';
import { isOn } from '../../../../model/replication/backendFaults.ts';
import type { Backend, State } from '../../../../model/replication/state.ts';
import type { OnReplica } from '../../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../../random.ts';
import { freeName } from '../../walking/freeName.ts';
import type { CommandGenerator } from '../../walking/generators.ts';
import { always, drawNeededReplica, drawReplica, drawWaitingReplica, hasTable } from './places.ts';

const maxBackends = 7;

/** What happens to backends, to the replicas on them, and to the leader. */
export const backendGenerators: readonly CommandGenerator[] = [
  onBackend('crashBackend', (backend) => backend.running),
  onBackend('restartBackend', (backend) => !backend.running),
  {
    kind: 'addBackend',
    isEnabled: (state) => state.backends.length < maxBackends,
    draw: (state) => ({
      do: 'addBackend',
      backend: freeName(
        'b',
        state.backends.map(({ name }) => name),
      ),
    }),
  },
  onBackend('dropBackend', (_backend, state) => state.backends.length > 2),
  onBackend('decommissionBackend', (backend) => !backend.decommissioned),
  {
    kind: 'cancelDecommission',
    isEnabled: (state) => state.backends.some(isDecommissioned),
    draw: (state, random) => ({ do: 'cancelDecommission', backend: drawDecommissioned(state, random) }),
  },
  faultSwitch('failWrites'),
  faultSwitch('failClones'),
  faultSwitch('stallClones'),
  faultSwitch('stallPublish'),
  faultSwitch('repeatReports'),
  onReplica('loseReplica', drawDamaged),
  onReplica('compact', drawNeededReplica),
  {
    kind: 'setReplicaStatus',
    isEnabled: hasTable,
    draw: (state, random) => ({
      do: 'setReplicaStatus',
      ...drawDamaged(state, random),
      status: oneOf(random, ['bad', 'bad', 'bad', 'ok', 'DEAD']),
    }),
  },
  { kind: 'changeLeader', isEnabled: hasTable, draw: () => ({ do: 'changeLeader' }) },
  { kind: 'heal', isEnabled: hasFault, draw: () => ({ do: 'heal' }) },
];

/** Whether anything is wrong that `heal` ends. */
function hasFault(state: State): boolean {
  return state.backends.some((backend) => !backend.running || hasAnyFault(backend));
}

function hasAnyFault({ faults }: Backend): boolean {
  return Object.values(faults).includes(true);
}

function isDecommissioned({ decommissioned }: Backend): boolean {
  return decommissioned;
}

/** Mostly a backend that is decommissioned; cancelling has no effect on any other. */
function drawDecommissioned(state: State, random: Random): string {
  const suiting = oneIn(random, 10) ? state.backends : state.backends.filter(isDecommissioned);
  return oneOf(random, suiting).name;
}

/** A command on any backend that suits it. */
export function onBackend(
  kind: 'crashBackend' | 'restartBackend' | 'dropBackend' | 'dropBackendWithoutForce' | 'decommissionBackend',
  suits: (backend: Backend, state: State) => boolean,
): CommandGenerator {
  return {
    kind,
    isEnabled: (state) => state.backends.some((backend) => suits(backend, state)),
    draw: (state, random) => {
      const candidates = state.backends.filter((backend) => suits(backend, state));
      return { do: kind, backend: oneOf(random, candidates).name };
    },
  };
}

/** Turns a switch of any backend. */
export function faultSwitch(kind: FaultSwitch): CommandGenerator {
  return {
    kind,
    isEnabled: always,
    draw: (state, random) => {
      const backend = oneOf(random, state.backends);
      return { do: kind, backend: backend.name, on: !isOn(backend, kind) };
    },
  };
}

function onReplica(kind: 'loseReplica' | 'compact', drawPlace: typeof drawReplica): CommandGenerator {
  return { kind, isEnabled: hasTable, draw: (state, random) => ({ do: kind, ...drawPlace(state, random) }) };
}

/** Damage to a tablet whose task waits changes what is to be done about it. */
function drawDamaged(state: State, random: Random): Omit<OnReplica<string>, 'do'> {
  return oneIn(random, 3) ? drawWaitingReplica(state, random) : drawReplica(state, random);
}
