/**
 * Writes a migration as two shell scripts: one applies it, and one takes it back. These texts are all there is of a
 * migration. The rehearsal runs them, and the report hands them over.
 */

import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { distinctBy } from '../../../../model/util/lists.ts';
import { type Migration, ONLY_THIS_DEPLOYMENT } from '../../../../reports/cases/changes.ts';
import { listed } from '../../../../reports/outline/sentences.ts';
import { wouldBeRedacted } from '../../../../reports/redactor.ts';
import { shellWord } from '../../../../reports/shellWord.ts';
import { type NodeCommand, PORT_VARIABLE } from '../../clients/settings/tuning.ts';
import { formForReader } from '../../compose/file/asWritten.ts';
import { without } from '../../compose/file/project.ts';
import { writtenFolder } from '../containers.ts';
import {
  type NodeFolder,
  nodesOf,
  type Overrides,
  overridesOf,
  type Proposal,
  serviceOf,
  titleOf,
} from '../saferFile.ts';
import type { TrialSite } from '../site.ts';
import { checksumOf, fileCheck, furtherFilesOf } from './fileChecks.ts';
import { type Invocation, optionsOf } from './invocation.ts';
import { patchBetween, withOverrides } from './patch.ts';
import type { MigrationPlan } from './plan.ts';
import { ScriptVariables } from './variables.ts';

/** The functions with which each script checks the deployment. */
const PRELUDE = readFileSync(new URL('./prelude.sh', import.meta.url), 'utf8');

/** No script can make a change. The message says why, and what would allow one. */
export class NoScript extends Error {}

/** The message for files that the kit cannot edit. */
export const NO_PATCH =
  'the kit finds no patch for it. Write the service out in one of the named files, without anchors';

/** A migration, with what its rehearsal needs beyond the texts. */
export interface Scripts {
  readonly migration: Migration;
  /** Those of the compose files before and after it. */
  readonly texts: Readonly<Record<'before' | 'after', readonly string[]>>;
  /** The paths of the other files that the scripts read. */
  readonly further: readonly string[];
  /** What the user is asked to export. */
  readonly variables: Readonly<Record<string, string>>;
}

/** What one script does. */
interface Direction {
  readonly purpose: string;
  /** The texts of the compose files. */
  readonly from: readonly string[];
  readonly to: readonly string[];
  /** The nodes that get new containers. */
  readonly nodes: readonly string[];
  readonly commands: readonly NodeCommand[];
  readonly copied: readonly NodeFolder[];
  /** The names of the volumes that it adds. */
  readonly volumes: readonly string[];
  /** The folders that an earlier script has put into volumes. */
  readonly moved: readonly NodeFolder[];
  /** The proposals that an earlier script has applied. */
  readonly applied: readonly Proposal[];
}

const line = (...words: readonly string[]): string => words.map(shellWord).join(' ');

const say = (text: string): string => line('say', text);

/** The script prints this if one of the next commands fails. */
const stateIs = (text: string): string => `state="${text}"`;

class ScriptWriter {
  private readonly site: TrialSite;
  private readonly invocation: Invocation;
  private readonly plan: MigrationPlan;
  readonly variables: ScriptVariables;
  readonly further: ReadonlyMap<string, string>;

  constructor(site: TrialSite, invocation: Invocation, plan: MigrationPlan) {
    this.site = site;
    this.invocation = invocation;
    this.plan = plan;
    this.variables = new ScriptVariables(site.cluster);
    const further = [...furtherFilesOf(site, plan.proposals.flatMap(nodesOf))];
    this.further = new Map(further.filter(([path]) => !invocation.files.includes(path)));
  }

  /** By the place of its file in the invocation. A file that stays as it is has none. */
  patchesOf({ from, to }: Direction): ReadonlyMap<number, string> {
    const all = this.invocation.files.map((path, nth) => patchBetween(path, from[nth] ?? '', to[nth] ?? ''));
    return new Map([...all.entries()].filter(([, patch]) => patch !== ''));
  }

  scriptOf(direction: Direction): string {
    const services = this.#servicesOf(direction.nodes);
    const body = [
      ['# These checks change nothing.', ...this.#checks(direction, services)],
      ...this.#settingChecks(direction),
      this.#patching(direction),
      ['begin'],
      ...distinctBy(direction.commands, ({ node, script }) => `${serviceOf(this.site, node)} ${script}`).map((each) =>
        this.#command(each),
      ),
      ...this.#recreating(direction, services),
    ];
    const parts = [this.#head(direction), [PRELUDE.trimEnd()], this.variables.checks, ...body];
    return `${parts.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n')}\n`;
  }

  /** A service that lives in the network of a node would be cut off when that node gets a new container. */
  #servicesOf(nodes: readonly string[]): readonly string[] {
    const own = nodes.map((node) => serviceOf(this.site, node));
    const sharers = Object.entries(this.site.cluster.files.project.services).flatMap(([name, { network_mode }]) =>
      own.some((each) => network_mode === `service:${each}`) ? name : [],
    );
    return [...new Set([...own, ...sharers])];
  }

  #head({ purpose }: Direction): readonly string[] {
    const { program, files, envFiles } = this.invocation;
    const lists = (label: string, paths: readonly string[]) => `lists "$1" ${line(`project.${label}`, ...paths)}`;
    const ofEnvFiles = (envFiles.length > 0 ? [envFiles] : [[], ['.env']]).map((each) =>
      lists('environment_file', each),
    );
    return [
      '#!/bin/sh',
      `# ${purpose}`.replace(/\s+/g, ' '),
      '# tabletproof has run this very text on a copy of the deployment that had data.',
      'set -eu',
      '',
      'compose() {',
      `  ${line(...program, ...optionsOf(this.invocation))} "$@"`,
      '}',
      '',
      'has_rehearsed_files() {',
      `  ${lists('config_files', files)} &&`,
      `    { ${ofEnvFiles.join(' || ')}; }`,
      '}',
    ];
  }

  #folderWord({ node, folder }: NodeFolder): string {
    return this.variables.wordFor(writtenFolder(this.site, serviceOf(this.site, node), folder), folder);
  }

  #checks(direction: Direction, services: readonly string[]): readonly string[] {
    const { from, nodes, copied, moved, volumes } = direction;
    const patched = [...this.patchesOf(direction).keys()].map((nth) => this.invocation.files[nth] ?? '');
    const { site, invocation } = this;
    const disks = site.blueprint.storage.disks.filter(({ node }) => nodes.includes(node));
    const ofData = disks.map((disk) => {
      const isMoved = moved.some(({ node, folder }) => node === disk.node && folder === disk.folder);
      const place = disk.backing === 'container' && !isMoved ? 'in the container' : 'in a volume';
      return `${line('expect_data', serviceOf(site, disk.node))} ${this.#folderWord(disk)} ${line(place)}`;
    });
    return [
      ...invocation.files.map((path, nth) => fileCheck(path, from[nth] ?? '')),
      ...[...this.further].map(([path, text]) => fileCheck(path, text)),
      ...services.map((service) => line('expect_running', service)),
      ...patched.map((path) => line('expect_patchable', path, services[0] ?? '')),
      ...new Set(ofData),
      ...new Set(copied.map(({ node }) => line('expect_alone', node))),
      ...copied.slice(0, 1).flatMap(({ node }) => volumes.map((name) => line('expect_no_volume', node, name))),
      line('expect_up_to_date', ...services),
    ];
  }

  /** Copies are patched first, so that a missing or different `patch` ends the script while nothing has changed. */
  #patching(direction: Direction): readonly string[] {
    return [...this.patchesOf(direction)].flatMap(([nth, patch]) => [
      `${line('cat', this.invocation.files[nth] ?? '')} >"$work/${nth}"`,
      `patch -s "$work/${nth}" <<'PATCH'\n${patch}PATCH`,
    ]);
  }

  /** The lines that run a command in each container of its service. */
  #inEachContainer({ node, script, login, port }: NodeCommand, around = (call: string) => call): readonly string[] {
    const service = serviceOf(this.site, node);
    const ofLogin = Object.entries(login).map(([name, part]) => `--env ${this.variables.forLogin(name, part)}`);
    const written = port && formForReader(this.site.sources, String(port), /port/i, [service]);
    const ofPort = port && `--env ${PORT_VARIABLE}=${this.variables.wordFor(written || String(port), String(port))}`;
    const call = ['docker exec', ...ofLogin, ofPort || [], '"$container"', line('sh', '-ec', script)].flat().join(' ');
    return [line('find_containers', service), 'for container in $containers; do', `  ${around(call)}`, 'done'];
  }

  /** The same files give a server other settings if a variable or a mounted file differs, or if somebody has told it so. */
  #settingChecks({ nodes, applied, commands }: Direction): readonly (readonly string[])[] {
    const { cluster, deployment } = this.site;
    const restarted = deployment.nodes.filter(({ view }) => nodes.includes(view.name));
    return distinctBy(restarted, ({ view }) => serviceOf(this.site, view.name)).flatMap((node) => {
      const changed = applied.flatMap(({ shows }) => Object.entries(shows?.get(node.view.name) ?? {}));
      const set = commands.flatMap(({ node: where, sets }) => (where === node.view.name && sets) || []);
      const settings = without({ ...node.settings, ...Object.fromEntries(changed) }, set);
      const probe = cluster.protocol.tuning?.restartProbe?.({ ...node, settings }, deployment.login);
      if (probe === undefined) return [];
      const refusal = `${line('refuse', `On ${serviceOf(this.site, probe.node)}, ${probe.purpose}. It says: `)}"$told"`;
      // A checksum keeps the values of variables out of the report.
      const expected = line(checksumOf(probe.prints));
      const compared = `[ "$(printf '%s\\n' "$told" | cksum)" = ${expected} ] ||\n    ${refusal}`;
      return [this.#inEachContainer(probe, (call) => `told=$(${call})\n  ${compared}`)];
    });
  }

  #command(command: NodeCommand): readonly string[] {
    return [
      say(`On ${serviceOf(this.site, command.node)}: ${command.purpose}.`),
      stateIs('Your files and containers are as before, but a running server may have a new setting.'),
      ...this.#inEachContainer(command),
    ];
  }

  #recreating(direction: Direction, services: readonly string[]): readonly (readonly string[])[] {
    // Compose kills a server after ten seconds. The data of a rehearsal is saved by then, but that of production may not be.
    const names = line(...(this.plan.savesOnStop ? ['--timeout', '3600'] : []), ...services);
    // Writing into the file keeps its owner, its permissions and any link to it.
    const writing = [...this.patchesOf(direction).keys()].map(
      (nth) => `cat "$work/${nth}" >${line(this.invocation.files[nth] ?? '')}`,
    );
    const whileWriting = stateIs('The containers are as before, but a compose file may be half written.');
    const starting = [
      say(`Starting ${listed(services)} with the changed files.`),
      stateIs('Your files have the change, but not all services have started.'),
      `insist compose up --detach $ONLY_THESE ${names}`,
    ];
    const done = say(`Done. ${ONLY_THIS_DEPLOYMENT}`);
    if (direction.copied.length === 0) return [[whileWriting, ...writing, ...starting, done]];
    const copies = direction.copied.map((each, nth) => ({
      container: `"$(${line('compose', 'ps', '--all', '--quiet', each.node)})"`,
      folder: this.#folderWord(each),
      archive: `"$saved"/${line(`${each.node}-${nth + 1}.tar`)}`,
    }));
    const filling = [
      ...writing,
      `compose up --no-start $ONLY_THESE ${line(...services)}`,
      ...copies.map(({ container, folder, archive }) => `docker cp - ${container}:"$(dirname ${folder})" <${archive}`),
    ];
    return [
      [
        say(`Stopping ${listed(services)}, and saving the data that no named volume holds.`),
        'saved=$(mktemp -d "$PWD/tabletproof-saved.XXXXXX")',
        stateIs('Your files are as before. The old containers are stopped, and still have their data.'),
        `compose stop ${names}`,
        ...copies.map(({ container, folder, archive }) => `docker cp ${container}:${folder} - >${archive}`),
      ],
      [
        'fill_volumes() {',
        `  ${filling.join(' &&\n    ')}`,
        '}',
        say('Putting that data into the new volumes.'),
        stateIs(
          'Start nothing: the new volumes lack the data. It is in $saved, and fill_volumes in this script puts it back.',
        ),
        'insist fill_volumes',
      ],
      [...starting, done, 'say "Keep $saved until you have seen your data again."'],
    ];
  }
}

/** YAML allows more than the kit's edits cover, and an edit that breaks a file must not cost the report. */
function patched(texts: readonly string[], overrides: Overrides): readonly string[] {
  try {
    return withOverrides(texts, overrides);
  } catch (cause) {
    throw new NoScript(NO_PATCH, { cause });
  }
}

/** @throws NoScript */
export function scriptsOf(site: TrialSite, invocation: Invocation, plan: MigrationPlan): Scripts {
  const before = invocation.files.map((path) => readFileSync(resolve(invocation.folder, path), 'utf8'));
  const textsWith = (proposals: readonly Proposal[]) => patched(before, overridesOf(site, proposals));
  const [after, undone] = [textsWith(plan.proposals), textsWith(plan.lasting)];
  const settings = plan.proposals.filter(({ options, variables }) => options ?? variables);
  const applying: Direction = {
    purpose: `Applies this change: ${titleOf(plan.proposals)}.`,
    from: before,
    to: after,
    nodes: [...new Set(plan.proposals.flatMap(nodesOf))],
    commands: plan.before,
    copied: plan.copied,
    volumes: plan.lasting.flatMap(({ volumes = [] }) => volumes),
    moved: [],
    applied: [],
  };
  const undoing: Direction = {
    purpose: `Takes this change back: ${titleOf(settings)}.`,
    from: after,
    to: undone,
    nodes: [...new Set(settings.flatMap(nodesOf))],
    commands: plan.beforeUndoing,
    copied: [],
    volumes: [],
    moved: plan.copied,
    applied: plan.proposals,
  };
  const writer = new ScriptWriter(site, invocation, plan);
  const script = writer.scriptOf(applying);
  const undoScript = isDeepStrictEqual(after, undone) ? undefined : writer.scriptOf(undoing);
  if (wouldBeRedacted(`${script}${undoScript}`))
    throw new NoScript(`its patch would repeat a password. Write that as $\{NAME}, or on a line of its own`);
  const patch = [...writer.patchesOf(applying).values()].join('');
  const folder = dirname(site.cluster.files.paths[0] ?? '');
  const migration = { folder, needs: writer.variables.needs, patch, script, undoScript };
  return {
    migration,
    texts: { before, after },
    further: [...writer.further.keys()],
    variables: writer.variables.values,
  };
}
