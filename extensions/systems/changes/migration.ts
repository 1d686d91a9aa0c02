/**
 * Works out how some proposals are applied to a deployment that has data, and how they are taken back. The rehearsal
 * and the numbered steps of the report are both made from that.
 */

import { posix } from 'node:path';
import type { ChangeStep } from '../../../reports/cases/changes.ts';
import { listed } from '../../../reports/outline/sentences.ts';
import { shellWord } from '../../../reports/shellWord.ts';
import type { NodeCommand } from '../clients/settings/tuning.ts';
import { containersOf } from '../compose/file/block.ts';
import { foldersInContainer, volumesNeededBy } from './containers.ts';
import { nodesOf, type Proposal, saferFile, serviceOf } from './saferFile.ts';
import type { Site } from './site.ts';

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
}

export function migrationOf(site: Site, given: readonly Proposal[]): Migration {
  const volumes = [volumesNeededBy(site, given) ?? []].flat();
  return {
    proposals: [...given, ...volumes],
    volumes,
    copied: volumes
      .flatMap(nodesOf)
      .flatMap((service) => foldersInContainer(site, service).map((folder) => ({ service, folder }))),
    before: given.flatMap(({ before = [] }) => before),
    beforeUndoing: given.flatMap(({ beforeUndoing = [] }) => beforeUndoing),
  };
}

/** Whether it takes more than merging a file, or more than removing that again. */
export function needsSteps({ copied, before, beforeUndoing }: Migration): boolean {
  return copied.length + before.length + beforeUndoing.length > 0;
}

const compose = (...words: readonly string[]): string => ['docker', 'compose', ...words].map(shellWord).join(' ');

/** The login stays in the reader's own variables, which Compose passes on by their names. */
function stepOf(site: Site, { node, purpose, script, login }: NodeCommand): ChangeStep {
  const service = serviceOf(site, node);
  const containers = containersOf(site.cluster.files.project, service);
  const index = containers.length > 1 ? ['--index', String(containers.indexOf(node) + 1)] : [];
  const variables = Object.entries(login);
  const needs = listed(variables.map(([name, part]) => `the ${part} in ${name}`));
  return {
    text: `On ${node}, ${purpose}.${variables.length > 0 ? ` First export ${needs}.` : ''}`,
    command: compose('exec', ...index, ...variables.flatMap(([name]) => ['-e', name]), service, 'sh', '-ec', script),
  };
}

const UP: ChangeStep = { text: 'Start the changed services.', command: compose('up', '--detach') };

/** The steps that apply a migration. */
export function stepsOf(site: Site, { proposals, copied, before }: Migration): readonly ChangeStep[] {
  const prepare = before.map((each) => stepOf(site, each));
  const edit = { text: 'Only now, merge these lines into your compose file.', lines: saferFile(site, proposals) };
  if (copied.length === 0) return [...prepare, edit, UP];
  const services = [...new Set(proposals.flatMap(nodesOf).map((node) => serviceOf(site, node)))];
  const copies = copied.map((each, nth) => ({ ...each, archive: `${each.service}-${nth + 1}.tar` }));
  return [
    ...prepare,
    { text: `Stop ${listed(services)}, so that the files are at rest.`, command: compose('stop', ...services) },
    ...copies.map(({ service, folder, archive }) => ({
      text: `Save ${folder} of ${service}, which no volume holds.`,
      command: `${compose('cp', `${service}:${folder}`, '-')} >${archive}`,
    })),
    edit,
    { text: 'Create the new containers.', command: compose('up', '--no-start', '--no-deps', ...services) },
    ...copies.map(({ service, folder, archive }) => ({
      text: `Put the data of ${service} into its new volume.`,
      command: `${compose('cp', '-', `${service}:${posix.dirname(folder)}`)} <${archive}`,
    })),
    UP,
  ];
}

/** The steps that take a migration back. */
export function undoingStepsOf(site: Site, { volumes, beforeUndoing }: Migration): readonly ChangeStep[] {
  const edit =
    volumes.length === 0
      ? { text: 'Restore the old lines of your compose file.', lines: '' }
      : {
          text: 'Of the new lines, keep only these, since the volumes hold the data.',
          lines: saferFile(site, volumes),
        };
  return [...beforeUndoing.map((each) => stepOf(site, each)), edit, UP];
}
