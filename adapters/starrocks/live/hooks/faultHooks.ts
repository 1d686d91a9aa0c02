/** The faults that a hook can make; each is a command of scenarios that can be taken back. */
export const hookedFaults = [
  'crashBackend',
  'failWrites',
  'failClones',
  'stallClones',
  'stallPublish',
  'repeatReports',
  'failDisk',
  'fillDisk',
  'changeLeader',
] as const;

export type HookedFault = (typeof hookedFaults)[number];

/** A program with its arguments, in which `{backend.host}` and the like stand for what the fault is about. */
export type HookCommand = readonly string[];

/** How one fault is made and ended. */
export interface FaultHook {
  readonly run: HookCommand;
  /** Must also succeed when there is nothing to end any more. */
  readonly heal: HookCommand;
  readonly timeoutSeconds?: number;
}

/** How the cluster is started from the file `{file}`, which is a cluster_snapshot.yaml; there is nothing to end afterwards. */
export type RestoreHook = Pick<FaultHook, 'run' | 'timeoutSeconds'>;

/** What `faults.yaml` says (`schemas/faults.schema.json`). */
export interface FaultHooks {
  readonly kind: 'tabletproof-faults';
  /** Names of environment variables that the programs see beside PATH and HOME. */
  readonly environment?: readonly string[];
  /** How long each program may take; 30 when absent, 600 for a restore. */
  readonly timeoutSeconds?: number;
  readonly faults: Readonly<Partial<Record<HookedFault, FaultHook>>> & { readonly restore?: RestoreHook };
}

const ofBackend = ['backend.name', 'backend.id', 'backend.host', 'backend.shortHost', 'backend.port'] as const;

/** What may stand in braces in a hook. */
export function placeholdersOf(fault: HookedFault | 'restore'): readonly string[] {
  if (fault === 'restore') return ['file', 'frontend.host'];
  if (fault === 'changeLeader') return [];
  if (fault === 'failDisk') return [...ofBackend, 'disk'];
  return fault === 'fillDisk' ? [...ofBackend, 'disk', 'usedBytes'] : ofBackend;
}

/** A word in single braces; those of other templates such as `{{.State}}` are left alone. */
const placeholder = /(?<!\{)\{([A-Za-z][\w.]*)\}(?!\})/g;

/** The words in braces of an argument. */
export function wordsIn(argument: string): readonly string[] {
  return [...argument.matchAll(placeholder)].map(([, word = '']) => word);
}

/** An argument with values in place of the words; every word has one. */
export function filled(argument: string, values: Readonly<Record<string, string>>): string {
  return argument.replaceAll(placeholder, (whole, word: string) => values[word] ?? whole);
}
