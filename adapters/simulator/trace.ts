/** What has happened in a world, for the report and for the comparison of two runs. */
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getCallSites } from 'node:util';

/** A line of the user's code. */
export interface Place {
  readonly file: string;
  readonly line: number;
  /** Empty for a function without a name. */
  readonly functionName: string;
}

export interface TraceEvent {
  readonly atMs: number;
  readonly node: string;
  /** Such as `send`, `receive`, `file` or `exit`. */
  readonly kind: string;
  readonly text: string;
  /** The node at the other end of a message. */
  readonly peer?: string;
  /** Shared by events that belong together, such as the sending and the arrival of one message. */
  readonly id?: number;
  /** Shared by the messages of one connection, in both directions. */
  readonly connection?: string;
  /** What was sent or written, which `text` may cut short. Reports search it, and two runs are not compared by it. */
  readonly content?: string;
  /** The calls that led here, innermost first. */
  readonly places?: readonly Place[];
}

const LONGEST_CONTENT = 65_536;

/** The end of some bytes, for `content`. What is newest usually comes last. */
export function contentOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.subarray(-LONGEST_CONTENT)).toString('latin1');
}

export class Trace {
  readonly events: TraceEvent[] = [];
  readonly #world: { readonly nowMs: number };

  constructor(world: { readonly nowMs: number }) {
    this.#world = world;
  }

  record(event: Omit<TraceEvent, 'atMs'>): void {
    this.events.push({ atMs: this.#world.nowMs, ...event });
  }
}

/** Says in a sentence where two runs of one scenario part, or gives undefined if they are alike. */
export function firstDifference(first: readonly TraceEvent[], second: readonly TraceEvent[]): string | undefined {
  for (let index = 0; index < Math.max(first.length, second.length); index += 1) {
    const [one, other] = [described(first[index]), described(second[index])];
    if (one !== other) return `the first run had ${one}, where the second had ${other}`;
  }
  return undefined;
}

function described(event: TraceEvent | undefined): string {
  if (event === undefined) return 'ended';
  const peer = event.peer === undefined ? '' : ` (${event.peer})`;
  return `"${event.kind} ${event.text}" on ${event.node}${peer} at ${event.atMs} ms`;
}

const FRAMES_READ = 40;
const PLACES_KEPT = 3;
const ownFolder = dirname(fileURLToPath(import.meta.url));
/** The build moves parts of the simulator and of its disks into these files. */
const linkedFiles = ['adapters', 'extensions'].map((part) => join(ownFolder, '..', '..', part, 'linked.js'));

/** Where the user's code is right now. It is slow, so call it only for a trace. Packages count only if nothing else is on the stack. */
export function currentPlaces(): Place[] {
  const places = getCallSites(FRAMES_READ, { sourceMap: true })
    .filter(({ scriptName }) => scriptName !== '' && !scriptName.startsWith('node:'))
    .map(({ scriptName, lineNumber, functionName }) => ({ file: pathOf(scriptName), line: lineNumber, functionName }))
    .filter(({ file }) => !isSimulator(file));
  const outsidePackages = places.filter(({ file }) => !/[\\/]node_modules[\\/]/.test(file));
  const own = outsidePackages.length > 0 ? outsidePackages : places;
  // The innermost calls may all be in one helper, so the first caller in another file is always kept.
  const caller = own.findIndex(({ file }) => file !== own[0]?.file);
  return own.filter((_, nth) => nth < PLACES_KEPT || nth === caller);
}

function pathOf(scriptName: string): string {
  return scriptName.startsWith('file:') ? fileURLToPath(scriptName) : scriptName;
}

function isSimulator(file: string): boolean {
  if (linkedFiles.includes(file)) return true;
  return (file.startsWith(ownFolder) || /[\\/]simulatedDisk[\\/]/.test(file)) && !file.endsWith('.test.ts');
}
