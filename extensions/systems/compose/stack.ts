/**
 * Manages the containers of one running copy of a Compose cluster: it starts them, runs commands in them, replaces a
 * node, reads their logs and removes them. It knows no database protocol.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../fixtures/errors.ts';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { clip, lastCharacters } from '../../../reports/text.ts';
import { accepting, persistently } from '../../host/containers/attempts.ts';
import type { ComposeOutput } from '../../host/containers/compose.ts';
import type { Container } from '../../host/containers/connection.ts';
import type { Engine, Lease } from '../../host/containers/engine.ts';
import { execute, executeUntil, launchIn, outputText } from '../../host/containers/exec.ts';
import { failedHealthCheckOf } from '../../host/containers/health.ts';
import { COPY_LABEL, DISKS_LABEL } from '../../host/containers/removal.ts';
import { Shell } from '../../host/containers/shell.ts';
import { durations } from '../../host/durations.ts';
import { CommandFailure, type Running } from '../../host/processes/output.ts';
import type { Exit, Resource } from '../../host/processes/scope.ts';
import type { Address } from '../clients/client.ts';
import type { Launch } from '../clients/protocol.ts';
import { within } from '../history/run.ts';
import type { Obstacles } from './abilities.ts';
import { bridgedAddress, GATE, gatePorts } from './copy/gate.ts';
import { missingFiles } from './copy/notes.ts';
import { heldServices, holderOf, namesOf, type Rewritten, rewrite } from './copy/rewrite.ts';
import type { Disk, Storage } from './copy/storage.ts';
import { createFilesVolume, Disks, type SeedVolume } from './disks.ts';
import type { Command } from './file/block.ts';
import type { DeclaredCluster } from './file/cluster.ts';
import { without } from './file/project.ts';
import { isRestarted } from './file/restartPolicy.ts';
import type { RolloutStep, Runbooks } from './file/runbooks.ts';
import { Firewall } from './firewall.ts';
import type { Images } from './images.ts';
import { createFixedNetworks } from './networks.ts';
import { StartProgress } from './progress.ts';
import { Revivals } from './revivals.ts';
import { Server } from './server.ts';

const SERVICE_LABEL = 'com.docker.compose.service';
const USUAL_DISK_GIGABYTES = 4;
const TAIL_LINES = 300;
/** What a second `docker compose up` may get past: a slow first start, or an error within the engine. */
const MAY_PASS = /is unhealthy|error during connect|context deadline|timed? ?out|resource busy|try again/i;

/** What the services of a cluster are made from. */
export interface Materials {
  readonly storage: Storage;
  readonly images: Images;
}

/** What a step of a procedure does. The kit's own procedures have functions. A condition holds if its action succeeds. */
export type StepAction = Command | RolloutStep | ((stack: Stack, signal: AbortSignal) => Promise<unknown>);

/** All that the copies of a cluster have in common. Its own materials cover the services that procedures add, too. */
export interface Blueprint extends Materials {
  /** The cluster as it is started. */
  readonly cluster: DeclaredCluster;
  readonly runbooks: Runbooks<StepAction>;
  /** For the cluster after each file that a procedure applies. */
  readonly stages: ReadonlyMap<DeclaredCluster, Materials>;
  readonly engine: Engine;
  readonly toolImage: string;
  readonly obstacles: Obstacles;
  /** Those of the engine, whose virtual machine may have fewer than this one. */
  readonly processors: number;
}

const disksOf = (service: string, { disks }: Storage): readonly Disk[] => disks.filter(({ node }) => node === service);

const exitOf = (node: string, code: number): Exit => ({ node, text: `${node} ended with exit code ${code}` });

export class Stack implements Resource {
  readonly blueprint: Blueprint;
  private readonly seed: SeedVolume | undefined;
  /** By the names of the client's endpoints, where the gate relays them. */
  readonly addresses: Record<string, Address> = {};
  readonly firewall = new Firewall((node) => this.server(node).isStopped);
  readonly revivals = new Revivals(async (service) => {
    const container = await this.containerOf(service);
    await (this.#servers.get(service)?.start() ?? persistently(() => container.start()).catch(accepting(304)));
  });
  /** That of the latest start from an empty disk. */
  progress = this.#newProgress();
  readonly #lease: Lease;
  #file: Rewritten = { services: {} };
  #filesFolder: string | undefined;
  /** The services that a procedure has removed, or has yet to add. */
  readonly #absent = new Set<string>();
  /** The disks of each node that a procedure has given a new container. */
  readonly #disksOfNewer = new Map<string, readonly Disk[]>();
  readonly #servers = new Map<string, Server>();
  readonly #restarts: Exit[] = [];
  /** The node of each address and name in the networks. */
  readonly #nodesByHost = new Map<string, string>();
  readonly #closing = new AbortController();
  /** What is making containers now. They are removed only once it has ended. */
  #making: Promise<unknown> = Promise.resolve();
  #disks: Disks | undefined;
  /** The services beside the nodes that were found to have failed during the start. */
  #failed: readonly Exit[] = [];
  #closed: Promise<void> | undefined;

  /** @param seed without it, the disks start empty. */
  constructor(blueprint: Blueprint, seed?: SeedVolume) {
    this.blueprint = blueprint;
    this.seed = seed;
    this.#lease = blueprint.engine.lease();
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  get disks(): Disks {
    if (this.#disks === undefined) throw new Error('the cluster has not been started');
    return this.#disks;
  }

  /**
   * Starts all services as `docker compose up` does, with their dependencies and health checks.
   * @param amend changes the rewritten file.
   */
  async start(amend = (file: Rewritten): Rewritten => file): Promise<void> {
    const { cluster, runbooks, storage, engine, toolImage, obstacles } = this.blueprint;
    const { whole } = runbooks;
    const gigabytes = cluster.block.diskGigabytes ?? USUAL_DISK_GIGABYTES;
    const onLoopDevices = obstacles.loopDevices === undefined;
    const options = { docker: engine.docker, lease: this.#lease, toolImage, onLoopDevices, gigabytes, seed: this.seed };
    this.#disks = await this.#make(() => Disks.create(options, [...storage.places.disks.values()]));
    if (storage.files.length > 0) {
      const folder = await this.#make(() => createFilesVolume(engine.docker, this.#lease));
      if (obstacles.copiedFiles === undefined) this.#filesFolder = folder;
    }
    await this.#make(() => createFixedNetworks(engine.docker, this.#lease, whole));
    this.#file = amend(this.#rewritten(whole, this.blueprint));
    // A later service has its address and its disks from the start, like a machine that waits for its server.
    const later = Object.keys(without(whole.project.services, Object.keys(cluster.project.services)));
    for (const service of later) this.#absent.add(service);
    await this.#up({ ...this.#file, services: without(this.#file.services, later) });
    await Promise.all([
      this.#findAddresses(),
      ...cluster.nodes.map((node) => this.#takeOver(node)),
      ...heldServices(whole).map((service) => this.#findNetwork(service)),
    ]);
  }

  server(node: string): Server {
    const server = this.#servers.get(node);
    if (server === undefined) throw new Error(`${node} is no node`);
    return server;
  }

  /** Whether a service belongs to the cluster now. */
  has(service: string): boolean {
    return !this.#absent.has(service);
  }

  /** The node that has this address or name within the networks. */
  nodeAt(host: string): string | undefined {
    return this.#nodesByHost.get(host);
  }

  /** The disks that the present container of a service mounts. */
  disksOf(service: string): readonly Disk[] {
    return this.#disksOfNewer.get(service) ?? disksOf(service, this.blueprint.storage);
  }

  /** Gives stopped nodes new containers, which stay stopped. As after `docker compose down`, only named disks keep their files. */
  async renew(nodes: readonly string[]): Promise<void> {
    await Promise.all(nodes.map((node) => this.server(node).remove()));
    for (const node of nodes)
      await this.disks.wipe(
        node,
        this.disksOf(node).filter(({ backing }) => backing !== 'named'),
      );
    await this.#up(this.#file, '--no-deps', '--no-start', ...nodes);
  }

  /** Starts those containers. Only Compose puts in the configs and secrets that no file holds, and keeps to `depends_on`. */
  async startRenewed(nodes: readonly string[]): Promise<void> {
    await this.disks.expectPresent();
    for (const node of nodes) await this.firewall.release(node);
    this.progress = this.#newProgress();
    await this.#up(this.#file, '--no-deps', '--no-recreate', ...nodes).catch((error: unknown) => {
      // A node that fails keeps those that wait for it down, which the checks then see.
      if (!/dependency failed to start/.test(messageOf(error))) throw error;
    });
    await Promise.all(nodes.map((node) => this.#takeOver(node, this.blueprint.runbooks.whole)));
  }

  /** Starts the user's services that have ended, as each `docker compose up` does. Such a job may be what forms the cluster. */
  async repeatJobs(): Promise<void> {
    const { project, nodes } = this.blueprint.cluster;
    const jobs = (await this.#list()).filter(({ service }) => service in project.services && !nodes.includes(service));
    for (const { container, isRunning } of jobs)
      if (!isRunning) await persistently(() => container.start()).catch(accepting(304));
  }

  /** Gives a node a new container and empty disks. `change` may alter how it is started. */
  async recreate(node: string, change = (_: Launch): Launch => ({})): Promise<void> {
    await this.server(node).remove();
    await this.disks.wipe(node);
    await this.firewall.release(node);
    this.progress = this.#newProgress();
    const { services } = this.#file;
    await this.#up(
      { ...this.#file, services: { ...services, [node]: { ...services[node], ...change(services[node] ?? {}) } } },
      '--no-deps',
      node,
    );
    await this.#takeOver(node);
  }

  /**
   * Shuts services down, and starts services by the settings of an applied file, as `docker compose up` would.
   * Gives the disks that it has emptied, since the file would have lost their data with the old containers.
   */
  async apply({ to, stopped, started }: RolloutStep): Promise<readonly Disk[]> {
    const materials = this.blueprint.stages.get(to) ?? this.blueprint;
    const next = this.#rewritten(to, materials);
    const { services, volumes } = this.#file;
    for (const service of stopped) if (!started.includes(service)) this.#absent.add(service);
    await Promise.all(stopped.map((service) => this.#retire(service)));
    const lost = await Promise.all(stopped.map((service) => this.#loseData(service, materials.storage)));
    for (const service of started) this.#disksOfNewer.set(service, disksOf(service, materials.storage));
    const recreated = started.map((name) => {
      const { networks } = services[name] ?? {};
      return [name, { ...next.services[name], ...(networks && { networks }), depends_on: {} }];
    });
    const granted = (kind: 'configs' | 'secrets') => ({ ...Object(this.#file[kind]), ...Object(next[kind]) });
    this.#file = {
      ...{ ...this.#file, configs: granted('configs'), secrets: granted('secrets') },
      services: { ...services, ...Object.fromEntries(recreated) },
      volumes: { ...Object(volumes), ...Object(next.volumes) },
    };
    if (started.length > 0) await this.#up(this.#file, '--no-deps', '--force-recreate', ...started);
    await Promise.all(started.flatMap((name) => (to.nodes.includes(name) ? this.#takeOver(name, to) : [])));
    for (const service of started) this.#absent.delete(service);
    return lost.flat();
  }

  /** Leaves some nodes to work that stops and replaces their containers, and then supervises those that are there. */
  async handOver(nodes: readonly string[], work: () => Promise<void>): Promise<void> {
    const { engine, toolImage } = this.blueprint;
    const VolumesFrom = await Promise.all(nodes.map(async (node) => (await this.containerOf(node)).id));
    // An anonymous volume has no label, and Compose leaves it behind. It goes with this container, which never runs.
    const Labels = { ...this.#lease.labels, [DISKS_LABEL]: '' };
    const holder = { Image: toolImage, Cmd: ['true'], Labels, HostConfig: { NetworkMode: 'none', VolumesFrom } };
    await this.#make(() => persistently(() => engine.docker.createContainer(holder)));
    for (const node of nodes) this.server(node).abandon();
    await work();
    await Promise.all(nodes.map((node) => this.#takeOver(node)));
  }

  /** Runs a command of Compose on this copy, with the files of another cluster. */
  compose(
    cluster: DeclaredCluster,
    materials: Materials,
    amend: (file: Rewritten) => Rewritten,
    args: readonly string[],
  ): Promise<ComposeOutput> {
    return this.#compose(amend(this.#rewritten(cluster, materials)), args);
  }

  /** Kills the running containers of these services while some work is done, and then starts them again. */
  async without<Result>(services: readonly string[], work: () => Promise<Result>): Promise<Result> {
    const running =
      services.length === 0
        ? []
        : (await this.#list()).filter(({ service, isRunning }) => isRunning && services.includes(service));
    await Promise.all(
      running.map(({ container }) => persistently(() => container.stop({ t: 0 })).catch(accepting(304))),
    );
    const result = await work();
    await Promise.all(running.map(({ container }) => persistently(() => container.start()).catch(accepting(304))));
    return result;
  }

  /**
   * @param signal kills the command.
   * @throws Error with the end of its output if the command fails.
   */
  async run({ service, run }: Command, signal: AbortSignal = new AbortController().signal): Promise<void> {
    const command = typeof run === 'string' ? ['sh', '-ec', run] : run;
    const { exitCode, output } = await executeUntil(signal, await this.containerOf(service), command);
    if (exitCode === 0) return;
    const said = lastCharacters(output.trim(), 400);
    throw new CommandFailure(
      `a command in ${service} ended with exit code ${exitCode}${said && `: ${said}`}`,
      exitCode,
    );
  }

  /** Starts a shell command whose input and output the caller has. */
  launch(service: string, script: string, environment: Readonly<Record<string, string>>): Running {
    const { ended, ...streams } = launchIn(this.containerOf(service), { command: ['sh', '-c', script], environment });
    return {
      ...streams,
      ended: ended.then((failure) => failure?.saying(clip(failure.message, 500))),
    };
  }

  /** The end of the log of each of the user's services. */
  async logs(): Promise<readonly ProgramLog[]> {
    const own = (await this.#list()).filter(({ service }) => service in this.blueprint.runbooks.whole.project.services);
    const logs = own.map(async ({ service, container }) => {
      const frames = await persistently(() =>
        container.logs({ stdout: true, stderr: true, follow: false, tail: TAIL_LINES }),
      );
      return { name: service, text: outputText(frames) + (await failedHealthCheckOf(container)) };
    });
    return (await Promise.all(logs)).sort((one, other) => one.name.localeCompare(other.name));
  }

  exits(): readonly Exit[] {
    const ofNodes = [...this.#servers].flatMap(([node, { exitCode }]) =>
      exitCode === undefined ? [] : exitOf(node, exitCode),
    );
    return [...ofNodes, ...this.#failed];
  }

  takeRestarts(): readonly Exit[] {
    return this.#restarts.splice(0);
  }

  /** Those of these services that have ended with an error for good. `exits` has them until the next call. */
  async failedAmong(services: readonly string[]): Promise<readonly string[]> {
    const all = services.length === 0 ? [] : await this.#list();
    this.#failed = all.flatMap(({ service, exitCode }) =>
      exitCode && services.includes(service) ? exitOf(service, exitCode) : [],
    );
    return this.#failed.map(({ node }) => node);
  }

  async isProgressing(): Promise<boolean> {
    if (this.isClosed) return false;
    await this.progress.look();
    return this.progress.quietMs < durations.compose.startMs;
  }

  /** Closes a copy that another replaces, so that no report has the ends of its nodes. */
  async discard(): Promise<void> {
    await this.close();
    this.#servers.clear();
  }

  close(): Promise<void> {
    this.#closing.abort(new Error('the cluster has been closed'));
    for (const server of this.#servers.values()) server.abandon();
    this.#closed ??= this.#making.then(() => this.#lease.release());
    return this.#closed;
  }

  #newProgress(): StartProgress {
    return new StartProgress(
      () => this.logs(),
      () => new Map([...this.#servers].map(([node, { ends }]) => [node, ends])),
    );
  }

  #rewritten(cluster: DeclaredCluster, { storage, images }: Materials): Rewritten {
    const [{ name, labels }, { toolImage, obstacles }] = [this.#lease, this.blueprint];
    const [hasFirewall, filesFolder] = [obstacles.firewall === undefined, this.#filesFolder];
    return rewrite(cluster, storage, { name, labels, images: images.names, toolImage, hasFirewall, filesFolder });
  }

  /** Stops a service as `docker compose stop` would. A container that is to be recreated stays, to hand on its anonymous volumes. */
  async #retire(service: string): Promise<void> {
    const [server, container] = [this.#servers.get(service), await this.containerOf(service)];
    await (server?.shutDown() ?? persistently(() => container.stop()).catch(accepting(304)));
    if (server) server.exitCode = undefined;
    if (!this.has(service)) await persistently(() => container.remove({ v: true })).catch(accepting(404));
  }

  /** Empties the disks of a retired service whose files Compose would not hand to its next container. */
  async #loseData(service: string, next: Storage): Promise<readonly Disk[]> {
    const isHandedOn = ({ volume }: Disk) =>
      disksOf(service, next).some((disk) => disk.volume === volume && disk.backing === 'anonymous');
    const lost = this.disksOf(service).filter(
      (disk) => disk.backing === 'container' || (disk.backing === 'anonymous' && !isHandedOn(disk)),
    );
    await this.disks.wipe(service, lost);
    return lost;
  }

  #make<Made>(work: () => Promise<Made>): Promise<Made> {
    this.#closing.signal.throwIfAborted();
    const working = work();
    this.#making = Promise.allSettled([this.#making, working]);
    return working;
  }

  #compose(file: Rewritten, args: readonly string[]): Promise<ComposeOutput> {
    const { engine, cluster } = this.blueprint;
    const handover = { name: this.#lease.name, file, folder: cluster.files.folder, signal: this.#closing.signal };
    return this.#make(() => engine.compose(handover, ...args));
  }

  async #up(file: Rewritten, ...selection: readonly string[]): Promise<ComposeOutput> {
    const { upPausesMs, forOthersMs } = durations.compose;
    for (let attempt = 0; ; attempt += 1) {
      try {
        return await this.#compose(file, ['up', '--detach', ...selection]);
      } catch (error) {
        if (!MAY_PASS.test(messageOf(error))) throw this.#explained(error);
        await this.progress.look().catch(() => undefined);
        if (attempt >= upPausesMs.length && this.progress.quietMs > forOthersMs) throw this.#explained(error);
        await sleep(upPausesMs[attempt] ?? upPausesMs.at(-1), undefined, { signal: this.#closing.signal });
      }
    }
  }

  #explained(error: unknown): Error {
    const said = messageOf(error).replaceAll(`${this.#lease.name}-`, '');
    const [missing] = missingFiles(this.blueprint.cluster);
    // The engine's own words would name a volume of the kit's.
    if (missing !== undefined && /mount/.test(said)) return new Error(missing.found);
    return new Error(`Compose could not start the cluster: ${said}`);
  }

  async #list() {
    const { docker } = this.blueprint.engine;
    const all = await persistently(() =>
      docker.listContainers({ all: true, filters: { label: [`${COPY_LABEL}=${this.#lease.name}`] } }),
    );
    return all.map(({ Id, Labels, State, Status }) => ({
      service: Labels[SERVICE_LABEL] ?? '',
      container: docker.getContainer(Id),
      isRunning: State === 'running',
      exitCode: Number(/^Exited \((\d+)\)/.exec(Status)?.[1] ?? 0),
    }));
  }

  /** @throws Error if the service has none. */
  async containerOf(service: string): Promise<Container> {
    const found = (await this.#list()).find((each) => each.service === service);
    if (found === undefined) throw new Error(`${service} has no container`);
    return found.container;
  }

  async #takeOver(node: string, { project } = this.blueprint.cluster): Promise<void> {
    const service = project.services[node] ?? {};
    const container = await this.containerOf(node);
    const server = await Server.of(container, {
      isRestarted: (exitCode, restarts) => isRestarted(service, exitCode, restarts),
      onRestart: (exitCode) => void this.#restarts.push(exitOf(node, exitCode)),
      async runHooks(kind) {
        for (const hook of service[kind] ?? []) await within(durations.compose.hookMs, () => execute(container, hook));
      },
      beforeStart: () => this.disks.expectPresent().then(() => this.firewall.release(node)),
    });
    this.#servers.set(node, server);
  }

  async #findAddresses(): Promise<void> {
    const gate = await this.containerOf(GATE);
    const { Ports, Networks } = (await persistently(() => gate.inspect())).NetworkSettings;
    const host = bridgedAddress(Object.values(Networks));
    for (const [{ name }, port] of gatePorts(this.blueprint.runbooks.whole))
      this.addresses[name] = host === undefined ? Number(Ports[`${port}/tcp`]?.[0]?.HostPort) : `${host}:${port}`;
  }

  async #findNetwork(service: string): Promise<void> {
    const cluster = this.blueprint.runbooks.whole;
    const container = await this.containerOf(holderOf(service));
    const networks = Object.values((await persistently(() => container.inspect())).NetworkSettings.Networks);
    const node = cluster.block.sides?.[service] ?? service;
    const hardwareAddresses = networks.map(({ MacAddress }) => MacAddress);
    this.firewall.holders.push({
      node,
      isNode: node === service,
      hardwareAddresses,
      shell: await Shell.open(container),
    });
    if (node !== service) return;
    for (const host of [...namesOf(cluster, node), ...networks.map(({ IPAddress }) => IPAddress)])
      this.#nodesByHost.set(host, node);
  }
}
