/**
 * Works out how some proposals are applied to a deployment that has data, and how they are taken back. The rehearsal
 * and the numbered steps of the report are both made from that.
 */

import { posix } from 'node:path';
import type { ChangeStep } from '../../../reports/cases/changes.ts';
import { listed } from '../../../reports/outline/sentences.ts';
import { shellWord } from '../../../reports/shellWord.ts';
import { type NodeCommand, PORT_VARIABLE } from '../clients/settings/tuning.ts';
import { formForReader, forShell } from '../compose/file/asWritten.ts';
import { containersOf } from '../compose/file/block.ts';
import { foldersInContainer, volumesNeededBy, writtenFolder } from './containers.ts';
import { nodesOf, type Proposal, saferFile, serviceOf } from './saferFile.ts';
import type { TrialSite } from './site.ts';

/** All that it takes to apply some proposals. */
export interface Migration {
  /** Those proposals, and the volumes that they need. */
  readonly proposals: readonly Proposal[];
  /** Those volumes. They stay when the change is taken back, since they hold the data by then. */
  readonly volumes: readonly Proposal[];
  /** The folders that are copied from the old containers into those volumes. */
  readonly copied: readonly { readonly service: string; readonly folder: string }[];
  /** What the running servers are told before the change, and before it is taken back. */
  readonly before: readonly NodeCommand[];
  readonly beforeUndoing: readonly NodeCommand[];
  /** Whether a server may have to save all its data while it stops. */
  readonly savesOnStop: boolean;
}

export function migrationOf(site: TrialSite, given: readonly Proposal[]): Migration {
  const volumes = [volumesNeededBy(site, given) ?? []].flat();
  return {
    proposals: [...given, ...volumes],
    volumes,
    copied: volumes
      .flatMap(nodesOf)
      .flatMap((service) => foldersInContainer(site, service).map((folder) => ({ service, folder }))),
    before: given.flatMap(({ before = [] }) => before),
    beforeUndoing: given.flatMap(({ beforeUndoing = [] }) => beforeUndoing),
    savesOnStop: given.some(({ savesOnStop }) => savesOnStop),
  };
}

/** Whether it takes more than merging a file, or more than removing that again. */
export function needsSteps({ copied, before, beforeUndoing, savesOnStop }: Migration): boolean {
  return savesOnStop || copied.length + before.length + beforeUndoing.length > 0;
}

const compose = (...words: readonly string[]): string => ['docker', 'compose', ...words].map(shellWord).join(' ');

/** Compose kills a server after ten seconds. The data of a rehearsal is saved by then, but that of production may not be. */
const timeoutOf = ({ savesOnStop }: Migration): readonly string[] => (savesOnStop ? ['--timeout', '3600'] : []);

const firstExport = (needs: readonly string[]): string => (needs.length > 0 ? ` First export ${listed(needs)}.` : '');

/** The login stays in the reader's own variables, which Compose passes on by their names. */
function stepOf(site: TrialSite, { node, purpose, script, login, port }: NodeCommand): ChangeStep {
  const service = serviceOf(site, node);
  const containers = containersOf(site.cluster.files.project, service);
  const index = containers.length > 1 ? ['--index', String(containers.indexOf(node) + 1)] : [];
  const parts = Object.entries(login);
  const written = port && formForReader(site.sources, String(port), /port/i, [service]);
  const { word = port, variables = [] } = written ? forShell(written) : {};
  const words = [
    compose('exec', ...index, ...parts.flatMap(([name]) => ['-e', name])),
    ...(port === undefined ? [] : [`-e ${PORT_VARIABLE}=${word}`]),
    ...[service, 'sh', '-ec', script].map(shellWord),
  ];
  return {
    text: `On ${node}, ${purpose}.${firstExport([...parts.map(([name, part]) => `the ${part} in ${name}`), ...variables])}`,
    command: words.join(' '),
  };
}

function upStep(migration: Migration): ChangeStep {
  return { text: 'Start the changed services.', command: compose('up', '--detach', ...timeoutOf(migration)) };
}

/** The steps that take a folder out of the old container, and put it into the new one. */
function copyingSteps(site: TrialSite, { service, folder }: Migration['copied'][number], nth: number) {
  const written = writtenFolder(site, service, folder);
  const { word, variables } = forShell(written.replaceAll('$$', ''));
  const isFixed = variables.length === 0;
  const source = isFixed ? shellWord(`${service}:${folder}`) : `${service}:${word}`;
  const parent = isFixed ? shellWord(`${service}:${posix.dirname(folder)}`) : `${service}:"$(dirname ${word})"`;
  const archive = `${service}-${nth + 1}.tar`;
  return {
    save: {
      text: `Save ${written} of ${service}, which no volume holds. Keep ${archive} until you have seen the data again.${firstExport(variables)}`,
      // Once the old container is gone, a repeat of this step would replace the only copy by an empty one.
      command: `(set -C; umask 77; ${compose('cp')} ${source} - >${archive})`,
    },
    restore: {
      text: `Put the data of ${service} into its new volume.`,
      command: `${compose('cp', '-')} ${parent} <${archive}`,
    },
  };
}

/** The steps that apply a migration. */
export function stepsOf(site: TrialSite, migration: Migration): readonly ChangeStep[] {
  const { proposals, copied, before } = migration;
  const prepare = before.map((each) => stepOf(site, each));
  const edit = { text: 'Only now, merge these lines into your compose file.', lines: saferFile(site, proposals) };
  if (copied.length === 0) return [...prepare, edit, upStep(migration)];
  const services = [...new Set(proposals.flatMap(nodesOf).map((node) => serviceOf(site, node)))];
  const copies = copied.map((each, nth) => copyingSteps(site, each, nth));
  return [
    ...prepare,
    {
      text: `Stop ${listed(services)}, so that the files are at rest.`,
      command: compose('stop', ...timeoutOf(migration), ...services),
    },
    ...copies.map(({ save }) => save),
    edit,
    { text: 'Create the new containers.', command: compose('up', '--no-start', '--no-deps', ...services) },
    ...copies.map(({ restore }) => restore),
    upStep(migration),
  ];
}

/** The steps that take a migration back. */
export function undoingStepsOf(site: TrialSite, migration: Migration): readonly ChangeStep[] {
  const { volumes, beforeUndoing } = migration;
  const edit =
    volumes.length === 0
      ? { text: 'Restore the old lines of your compose file.', lines: '' }
      : {
          text: 'Of the new lines, keep only these, since the volumes hold the data.',
          lines: saferFile(site, volumes),
        };
  return [...beforeUndoing.map((each) => stepOf(site, each)), edit, upStep(migration)];
}
