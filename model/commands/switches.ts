/** The faults of a backend that last until they are switched off. An entry of `switches` is the whole definition of such a command. */

/** What a backend does. For each, the reference and the simulated backends have one file that says which effects it obeys. */
type Activity = 'write' | 'read' | 'publish' | 'publishAnswer' | 'clone' | 'cloneAnswer' | 'report' | 'heartbeat';

interface EffectTraits {
  readonly hits: Activity;
  /** Whether a replica may rightly turn bad through it. */
  readonly isHarmful: boolean;
  /** Whether a load that needs every replica shows it at once. */
  readonly showsInLoad: boolean;
}

/** What a switch can do to a backend. The reference, the simulated backends and the properties all ask for these, not for switches. */
export const effects = {
  'writes fail': { hits: 'write', isHarmful: true, showsInLoad: true },
  'clones fail': { hits: 'clone', isHarmful: true, showsInLoad: false },
  'clones stall': { hits: 'clone', isHarmful: false, showsInLoad: false },
  'publish stalls': { hits: 'publish', isHarmful: true, showsInLoad: true },
  'clone answers repeated': { hits: 'cloneAnswer', isHarmful: false, showsInLoad: false },
  'clone answers lost': { hits: 'cloneAnswer', isHarmful: false, showsInLoad: false },
  'publish answers lost': { hits: 'publishAnswer', isHarmful: false, showsInLoad: false },
  'reports late': { hits: 'report', isHarmful: false, showsInLoad: false },
} as const satisfies Record<string, EffectTraits>;

export type Effect = keyof typeof effects;

type EffectOn<Hit> = { [Each in Effect]: (typeof effects)[Each]['hits'] extends Hit ? Each : never }[Effect];

/**
 * Stands in the file that carries out some activities of a backend, and names the effects on them that it obeys. It does not compile
 * while one is missing, so that a new effect leads to the place where each target must ask for it.
 */
export type Obeys<Hit extends Activity, Named extends Record<EffectOn<Hit>, true>> = Named;

/** How often a command is drawn for each suite, compared with the others. */
export type SuiteWeights = Readonly<Record<'replication' | 'operations' | 'balancing', number>>;

/** All that is particular to one switch. */
export interface Switch {
  /** For the schema of scenarios. */
  readonly description: string;
  /** Turning it on and off, as reports say it. */
  readonly on: (backend: string) => string;
  readonly off: (backend: string) => string;
  readonly effects: readonly [Effect, ...Effect[]];
  /** A new switch has one number: only dense scenarios draw it, so that all others stay as they are. */
  readonly weight: number | SuiteWeights;
  /** Scenarios that share a running cluster may each turn it on for their own tablets. */
  readonly isPerTablet?: true;
}

/** Every switch, by the name of its command. */
export const switches = {
  failWrites: {
    description: 'Makes every write to a backend fail, or ends that.',
    on: (backend) => `let writes to ${backend} fail`,
    off: (backend) => `let writes to ${backend} work again`,
    effects: ['writes fail'],
    weight: { replication: 6, operations: 5, balancing: 1 },
    isPerTablet: true,
  },
  failClones: {
    description: 'Makes every clone to a backend fail, or ends that.',
    on: (backend) => `let clones to and from ${backend} fail`,
    off: (backend) => `let clones to and from ${backend} work again`,
    effects: ['clones fail'],
    weight: { replication: 3, operations: 4, balancing: 1 },
    isPerTablet: true,
  },
  // Not per tablet, because stalled clones take the slots of all.
  stallClones: {
    description: 'Makes clones to a backend hang, or ends that.',
    on: (backend) => `stall clones to ${backend}`,
    off: (backend) => `let clones to ${backend} go on`,
    effects: ['clones stall'],
    weight: { replication: 4, operations: 4, balancing: 2 },
  },
  stallPublish: {
    description: 'Keeps a backend from publishing, or ends that.',
    on: (backend) => `stall publishing on ${backend}`,
    off: (backend) => `let ${backend} publish again`,
    effects: ['publish stalls'],
    weight: { replication: 2, operations: 1, balancing: 1 },
    isPerTablet: true,
  },
  repeatReports: {
    description: 'Makes a backend report every finished clone twice, or ends that.',
    on: (backend) => `let ${backend} report finished clones twice`,
    off: (backend) => `let ${backend} report finished clones once again`,
    effects: ['clone answers repeated'],
    weight: { replication: 1, operations: 0, balancing: 1 },
    isPerTablet: true,
  },
  delayReports: {
    description: 'Makes the tablet reports of a backend come late, or ends that.',
    on: (backend) => `let the tablet reports of ${backend} come late`,
    off: (backend) => `let the tablet reports of ${backend} come in time again`,
    effects: ['reports late'],
    weight: 3,
  },
  loseAnswers: {
    description: 'Loses the answers of a backend to publications and clones, or ends that.',
    on: (backend) => `lose the answers of ${backend} to publications and clones`,
    off: (backend) => `stop losing the answers of ${backend} to publications and clones`,
    effects: ['publish answers lost', 'clone answers lost'],
    weight: 3,
  },
} as const satisfies Record<string, Switch>;

/** The name of a switch. */
export type FaultSwitch = keyof typeof switches;

/** One that scenarios on a shared cluster may each turn on for their own tablets. */
export type PerTabletSwitch = {
  [Kind in FaultSwitch]: (typeof switches)[Kind] extends { isPerTablet: true } ? Kind : never;
}[FaultSwitch];

/** One that only dense scenarios hold. */
export type DenseSwitch = {
  [Kind in FaultSwitch]: (typeof switches)[Kind] extends { weight: number } ? Kind : never;
}[FaultSwitch];

/** Whether this is the name of a switch. */
export function isSwitchKind<Name extends string>(name: Name): name is Name & FaultSwitch {
  return Object.hasOwn(switches, name);
}

/** The names of all switches. */
export const switchKinds: readonly FaultSwitch[] = Object.keys(switches).filter(isSwitchKind);

/** The names of all effects. */
export const allEffects: readonly Effect[] = Object.keys(effects).filter((name): name is Effect => name in effects);

/** The switches that have an effect. */
export function switchesWith(effect: Effect): readonly FaultSwitch[] {
  return switchKinds.filter((kind) => switches[kind].effects.some((each) => each === effect));
}

/** Whether any effect of a switch has this trait. */
export function hasEffectThat(trait: 'isHarmful' | 'showsInLoad', kind: FaultSwitch): boolean {
  return switches[kind].effects.some((effect) => effects[effect][trait]);
}

/** A record with an entry for each switch. */
export function bySwitch<T>(entry: () => T): Record<FaultSwitch, T> {
  const record: Record<string, T> = Object.fromEntries(switchKinds.map((kind) => [kind, entry()]));
  return record;
}
