/** Lets a program change an object that the whole thread shares, such as `node:fs`, without any other program seeing it. */

export interface ViewOptions {
  /** Whether a write goes to the shared object after all. */
  readonly staysShared?: (key: PropertyKey) => boolean;
  /** Whether a member of the shared object counts as absent. */
  readonly isHidden?: (key: PropertyKey) => boolean;
  readonly onWrite?: (key: PropertyKey) => void;
}

/** Gives an object that reads as `shared` does, and keeps what is written to it in `own`. */
export function ownView(shared: object, own: object, { staysShared, isHidden, onWrite }: ViewOptions = {}): object {
  const holderOf = (key: PropertyKey): object => (Object.hasOwn(own, key) || isHidden?.(key) ? own : shared);
  return new Proxy(own, {
    get: (_, key) => Reflect.get(holderOf(key), key),
    has: (_, key) => key in holderOf(key),
    ownKeys: () => [
      ...new Set([...Reflect.ownKeys(shared).filter((key) => !isHidden?.(key)), ...Reflect.ownKeys(own)]),
    ],
    getPrototypeOf: () => Object.getPrototypeOf(shared),
    getOwnPropertyDescriptor(_, key) {
      const descriptor = Reflect.getOwnPropertyDescriptor(holderOf(key), key);
      // A proxy may call only those members fixed that its own target has.
      return descriptor === undefined || Object.hasOwn(own, key) ? descriptor : { ...descriptor, configurable: true };
    },
    set(_, key, value) {
      onWrite?.(key);
      return Reflect.set(staysShared?.(key) ? shared : own, key, value);
    },
    defineProperty(_, key, descriptor) {
      onWrite?.(key);
      return Reflect.defineProperty(own, key, descriptor);
    },
  });
}
