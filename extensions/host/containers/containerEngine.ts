/** How a container is started. */
export interface ContainerOptions {
  readonly env?: Readonly<Record<string, string>>;
}

/** The container of a node. */
export interface NodeContainer {
  state(): Promise<{ readonly Running: boolean; readonly Paused: boolean }>;
  /** All lines, or only so many of the last. */
  log(tail?: number): Promise<string>;
  start(): Promise<unknown>;
  /** Resolves when it has ended. */
  kill(): Promise<unknown>;
  pause(on: boolean): Promise<unknown>;
  remove(): Promise<unknown>;
}

/** What `Containers` needs of a container engine. */
export interface ContainerEngine {
  /** Creates a container and starts it. */
  create(image: string, args: readonly string[], options: ContainerOptions): Promise<NodeContainer>;
  /** Removes all that it has created. */
  close(): Promise<unknown>;
}
