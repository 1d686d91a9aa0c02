/** Declares the calls to Docker that faults and restores make, so that a test can answer them without an engine. */

/** What the kit asks of a container once it was made. */
export interface EngineContainer {
  start(): Promise<unknown>;
  kill(options: { signal: string }): Promise<unknown>;
  pause(): Promise<unknown>;
  unpause(): Promise<unknown>;
  putArchive(archive: Buffer, options: { path: string }): Promise<unknown>;
  logs(options: { stdout: true; stderr: true; tail: number; follow?: false }): Promise<Buffer>;
  inspect(): Promise<{
    State: { Running: boolean; Paused: boolean; OOMKilled: boolean; ExitCode: number };
    Config: { Image: string };
    NetworkSettings: { Networks: Readonly<Record<string, unknown>> };
  }>;
}

/** The part of a container engine that faults and restores need. */
export interface EngineCalls {
  readonly container: {
    readonly dockerode: {
      getContainer(id: string): EngineContainer;
      getNetwork(id: string): Record<'connect' | 'disconnect', (options: object) => Promise<unknown>>;
    };
  };
}
