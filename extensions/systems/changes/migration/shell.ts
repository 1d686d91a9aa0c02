/**
 * Runs a script in a plain shell, but lets its calls of Docker reach a confined copy in place of the user's deployment,
 * which may run beside it under the very same project name. Nothing is assumed about what the script means: Compose
 * reads the files that each call names, as they are at that moment, and only then is the result confined.
 */

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { messageOf } from '../../../../fixtures/errors.ts';
import type { ComposeOutput } from '../../../host/containers/compose.ts';
import { localAddressOf } from '../../../host/containers/connection.ts';
import type { Guard } from '../../../host/processes/guard.ts';
import { signalTree } from '../../../host/processes/processTree.ts';
import type { Rewritten } from '../../compose/copy/rewrite.ts';
import { storageFor } from '../../compose/copy/storage.ts';
import { containersOf } from '../../compose/file/block.ts';
import { clusterWith, type DeclaredCluster } from '../../compose/file/cluster.ts';
import { mapValues, without } from '../../compose/file/project.ts';
import type { Blueprint, Materials, Stack } from '../../compose/stack.ts';
import { CHOOSING_VARIABLES } from './invocation.ts';
import { CHOOSING_OPTIONS, type Workspace } from './workspace.ts';

const STAND_IN = readFileSync(new URL('./docker.sh', import.meta.url), 'utf8');
const PROGRAMS = ['docker', 'docker-compose'];
/** The script gets the kit's pipes as descriptors 3 and 4, and prints to standard error. */
const WITH_PIPES = 'exec sh "$0" 3>&1 4<&0 1>&2 </dev/null';

/** Compose's own labels would name the confined file, so the copy has the user's files in labels with this prefix. */
const OWN_LABELS = 'tabletproof.project.';
const LABELS_OF_COMPOSE = 'com.docker.compose.project.';

/** Lets the containers of a copy tell from which files they were started, as those of a deployment do. */
export function startedFrom(workspace: Workspace, files: readonly string[], envFiles: readonly string[]) {
  const pathsOf = (some: readonly string[]) => some.map((path) => workspace.pathOf(path)).join();
  const labels = {
    [`${OWN_LABELS}config_files`]: pathsOf(files),
    [`${OWN_LABELS}environment_file`]: pathsOf(envFiles),
  };
  return (file: Rewritten): Rewritten => ({
    ...file,
    services: mapValues(file.services, (service) => ({ ...service, labels: { ...Object(service.labels), ...labels } })),
  });
}

/**
 * The mounts of a copy without the kit's disks, which would outlive any container. So it is Docker that decides which
 * data a new container has.
 *
 * @param before those of the same copy before its files were changed.
 */
export function withoutDisks(cluster: DeclaredCluster, { images, storage }: Blueprint, before?: Materials): Materials {
  const foldersOf = (service: string) => storage.disks.flatMap(({ node, folder }) => (node === service ? folder : []));
  const data = new Map([...images.volumes].map(([service, folders]) => [service, [...folders, ...foldersOf(service)]]));
  return { images, storage: storageFor({ ...cluster, nodes: [] }, data, before?.storage, images) };
}

/** The values of one option among some, which come in pairs. */
const valuesOf = (options: readonly string[], name: string): readonly string[] =>
  options.filter((_, nth) => nth % 2 === 1 && options[nth - 1] === name);

/** A shell beside one copy of a deployment. */
export class ConfinedShell {
  private readonly workspace: Workspace;
  private readonly searched: Blueprint;
  private readonly guard: Guard;
  readonly #programs: string;
  readonly #env: NodeJS.ProcessEnv;

  /**
   * @param searched the blueprint of the search, which knows the data folders.
   * @param variables what the user would export.
   */
  constructor(workspace: Workspace, searched: Blueprint, guard: Guard, variables: Readonly<Record<string, string>>) {
    this.workspace = workspace;
    this.searched = searched;
    this.guard = guard;
    this.#programs = join(workspace.scratch, 'bin');
    mkdirSync(this.#programs);
    for (const name of PROGRAMS) writeFileSync(join(this.#programs, name), STAND_IN, { mode: 0o755 });
    const DOCKER_HOST = localAddressOf(searched.engine.docker);
    this.#env = { ...without(process.env, [...CHOOSING_VARIABLES, 'DOCKER_CONTEXT']), ...variables, DOCKER_HOST };
  }

  /** @throws Error with the end of its output if the script fails. */
  async run(script: string, stack: Stack, signal: AbortSignal): Promise<void> {
    const { scratch, folder } = this.workspace;
    const path = join(scratch, 'script.sh');
    writeFileSync(path, script);
    const { PATH = '' } = this.#env;
    const env = { ...this.#env, PATH: `${this.#programs}${delimiter}${PATH}`, PATH_WITH_DOCKER: PATH, TMPDIR: scratch };
    const shell = this.guard.spawn('sh', ['-c', WITH_PIPES, path], ['pipe', 'pipe', 'pipe'], { cwd: folder, env });
    const { stdin, stdout, stderr, pid } = shell;
    if (!stdin || !stdout || !stderr || pid === undefined) throw new Error('no shell could be started');
    signal.addEventListener('abort', () => shell.exitCode === null && signalTree(pid, 'SIGKILL'));
    stdin.on('error', () => undefined);
    const ended = Promise.all([text(stderr), once(shell, 'exit')]);
    for await (const call of createInterface({ input: stdout })) {
      const words = Buffer.from(call, 'hex').toString().split('\0').slice(0, -1);
      stdin.write(`${await this.#answer(words, stack)}\n`);
    }
    const [said] = await ended;
    if (shell.exitCode !== 0) throw new Error(said.replace(/\s+/g, ' ').trim().slice(-400));
  }

  /** Leaves the output of a call where the stand-in looks for it, and gives the exit code. */
  async #answer([program = '', ...args]: readonly string[], stack: Stack): Promise<number> {
    const isPlugin = program === 'docker' && args[0] === 'compose';
    const call = program === 'docker' && !isPlugin ? this.#inspect(args) : this.#compose(args.slice(+isPlugin), stack);
    const { output, warnings, status } = await call.then(
      (printed) => ({ ...printed, status: 0 }),
      (error: unknown) => ({ output: '', warnings: `${messageOf(error)}\n`, status: 1 }),
    );
    writeFileSync(join(this.#programs, `${program}.output`), output);
    writeFileSync(join(this.#programs, `${program}.errors`), warnings);
    return status;
  }

  async #inspect(args: readonly string[]): Promise<ComposeOutput> {
    if (args[0] !== 'inspect') throw new Error(`a rehearsal has no docker ${args[0]}`);
    const translated = args.map((word) => word.replace(LABELS_OF_COMPOSE, OWN_LABELS));
    const { stdout, stderr } = await promisify(execFile)('docker', translated, { env: this.#env });
    return { output: stdout, warnings: stderr };
  }

  async #compose(args: readonly string[], stack: Stack): Promise<ComposeOutput> {
    const { workspace, searched } = this;
    const length = args.findIndex((word, nth) => nth % 2 === 0 && !Object.hasOwn(CHOOSING_OPTIONS, word.slice(2)));
    const [options, command] = [args.slice(0, length), args.slice(length)];
    const project = await workspace.projectFor(options, this.#env);
    const { files, block } = stack.blueprint.cluster;
    if (project.name !== files.project.name) throw new Error(`no project ${project.name} is running`);
    const cluster = clusterWith({ ...files, project }, block);
    const amend = startedFrom(workspace, valuesOf(options, '--file'), valuesOf(options, '--env-file'));
    // The services end the command. The copy has one for each container, and none that the block skips.
    const first = command.findLastIndex((word) => !Object.hasOwn(project.services, word)) + 1;
    const containers = command.slice(first).flatMap((service) => containersOf(project, service));
    const started = containers.filter((each) => Object.hasOwn(cluster.project.services, each));
    const materials = withoutDisks(cluster, searched, stack.blueprint);
    return stack.compose(cluster, materials, amend, [...command.slice(0, first), ...started]);
  }
}
