/**
 * Keeps a patch of a builtin class, such as a new member of `Array.prototype`, to the process that has made it. No write to such an
 * object can be trapped. So they are compared after each world, and a member that has changed is swapped between processes from then on.
 */
import { intercept } from '../intercept.ts';
import type { SimulatedProcess } from '../process.ts';
import { CannotSimulate } from '../refusal.ts';

/** A member of a shared object that some process has patched. */
interface Member {
  readonly owner: object;
  readonly key: PropertyKey;
  /** What code outside the simulation has, and a new process begins with. Undefined means absent. */
  outside: PropertyDescriptor | undefined;
}

/** Each round finds all patches of one run, so more are needed only if the names of the members keep changing. */
const MOST_ROUNDS = 5;

/** The shared objects, with their members as they were. */
const originals = new Map<object, Map<PropertyKey, PropertyDescriptor>>();
const swapped: Member[] = [];
const patches = new WeakMap<SimulatedProcess, Map<Member, PropertyDescriptor | undefined>>();
/** The process whose patches are in place. */
let active: SimulatedProcess | undefined;

/** Takes the builtins as they are now for unpatched. Call it when the simulator has made all its own changes. */
export function noteBuiltins(): void {
  activate(undefined);
  for (const owner of originals.keys()) originals.set(owner, membersOf(owner));
  for (const name of Object.getOwnPropertyNames(globalThis))
    if (isClassName(name)) watch(Reflect.get(globalThis, name));
}

/** Watches a builtin module, namespace or class, and the classes in it. */
export function watch(owner: unknown): void {
  // An instance such as `process` has state of its own, which is no patch.
  if (typeof owner !== 'function' && !isNamespace(owner)) return;
  if (originals.has(owner)) return;
  // Node.js replaces a lazy member when it is first read, so they are read before they are noted.
  const parts = Object.keys(owner).filter((name) => isClassName(name) || name === 'promises');
  const inner = parts.map((name): unknown => Reflect.get(owner, name));
  watchChain(owner);
  if (typeof owner === 'function') watchChain(owner.prototype);
  for (const each of inner) watch(each);
}

function watchChain(first: object | undefined): void {
  for (let owner = first; owner && !originals.has(owner); owner = Object.getPrototypeOf(owner))
    originals.set(owner, membersOf(owner));
}

function isClassName(name: string): boolean {
  return /^[A-Z][^_]*$/.test(name);
}

function isNamespace(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

function membersOf(owner: object): Map<PropertyKey, PropertyDescriptor> {
  return new Map(Reflect.ownKeys(owner).map((key) => [key, Reflect.getOwnPropertyDescriptor(owner, key) ?? {}]));
}

/** From its next event on, the process sees its own patches, and no others. */
export function keepPatchesOf(process: SimulatedProcess): void {
  patches.set(process, new Map());
  process.onEvent = () => activate(process);
  process.onEnd(() => {
    if (active === process) activate(undefined);
  });
}

/** Runs a world, and again if its processes have shared a patch. So its result never depends on the worlds before it. */
export async function withoutSharedPatches<T>(runWorld: () => Promise<T>): Promise<T> {
  for (let round = 1; round <= MOST_ROUNDS; round += 1) {
    // Another world of this thread may be the one to find the patch.
    const known = swapped.length;
    const result = await runWorld().finally(removePatches);
    if (swapped.length === known) return result;
  }
  throw new CannotSimulate(`a patch of a builtin class with ever new names, such as ${String(swapped.at(-1)?.key)},`);
}

function activate(process: SimulatedProcess | undefined): void {
  if (process === active) return;
  const leaving = active;
  active = process;
  for (const member of swapped) {
    const current = Reflect.getOwnPropertyDescriptor(member.owner, member.key);
    if (leaving === undefined) member.outside = current;
    else patches.get(leaving)?.set(member, current);
    const own = process && patches.get(process);
    const wanted = own?.has(member) ? own.get(member) : member.outside;
    if (!isSame(current, wanted)) put(member.owner, member.key, wanted);
  }
}

function removePatches(): void {
  activate(undefined);
  for (const [owner, members] of originals) {
    for (const [key, original] of members)
      if (!isSame(Reflect.getOwnPropertyDescriptor(owner, key), original)) removePatch(owner, key, original);
    for (const key of Reflect.ownKeys(owner)) if (!members.has(key)) removePatch(owner, key, undefined);
  }
}

function removePatch(owner: object, key: PropertyKey, outside: PropertyDescriptor | undefined): void {
  if (swapped.some((member) => member.owner === owner && member.key === key)) return;
  put(owner, key, outside);
  if (outside !== undefined || !isPrivate(key)) swapped.push({ owner, key, outside });
}

/** Each start of a program makes such a symbol anew, so no other process can name it. */
function isPrivate(key: PropertyKey): boolean {
  return typeof key === 'symbol' && Symbol.keyFor(key) === undefined && !key.description?.startsWith('Symbol.');
}

function isSame(one: PropertyDescriptor | undefined, other: PropertyDescriptor | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  const hasSameContent = Object.is(one.value, other.value) && one.get === other.get && one.set === other.set;
  return hasSameContent && one.writable === other.writable && one.enumerable === other.enumerable;
}

function put(owner: object, key: PropertyKey, descriptor: PropertyDescriptor | undefined): void {
  if (descriptor === undefined) Reflect.deleteProperty(owner, key);
  else Reflect.defineProperty(owner, key, descriptor);
}

/** A patch must stay removable, though `defineProperty` makes a new member permanent by default. */
export function interceptPermanentPatches(): void {
  const isShared = (process: SimulatedProcess, owner: unknown): owner is object =>
    originals.has(Object(owner)) && patches.has(process);
  const removable = (owner: object, key: unknown, descriptor: unknown): unknown => {
    const isFixed = Object.getOwnPropertyDescriptor(owner, Object(key))?.configurable === false;
    return isFixed ? descriptor : { ...Object(descriptor), configurable: true };
  };
  for (const namespace of [Object, Reflect])
    intercept(namespace, 'defineProperty', (process, [owner, key, descriptor], real) =>
      real(owner, key, isShared(process, owner) ? removable(owner, key, descriptor) : descriptor),
    );
  intercept(Object, 'defineProperties', (process, [owner, members], real) => {
    if (!isShared(process, owner)) return real(owner, members);
    const all = { ...Object(members) };
    return real(owner, Object.fromEntries(Reflect.ownKeys(all).map((key) => [key, removable(owner, key, all[key])])));
  });
  for (const name of ['freeze', 'seal', 'preventExtensions'])
    intercept(Object, name, (process, [owner], real) =>
      isShared(process, owner) && Object.isExtensible(owner)
        ? process.refuse(`Object.${name} on a builtin`)
        : real(owner),
    );
}
