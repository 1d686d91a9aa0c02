/** Writes changes as a compose file that is merged into the user's. */

import { basename } from 'node:path';
import { Document, isSeq } from 'yaml';
import { passwordsOfCommand } from '../../../adapters/secrets/passwords.ts';
import { isObject } from '../../../model/util/json.ts';
import { shellWord } from '../../../reports/shellWord.ts';
import type { Remedy } from '../clients/settings/tuning.ts';
import { containersOf } from '../compose/file/block.ts';
import { viewOf } from '../compose/file/view.ts';
import { writtenVariable } from '../compose/file/written.ts';
import { escaped, hasPassword, takesOptionsFrom, withOptions } from './launch.ts';
import type { TrialSite } from './site.ts';

/** The services as the files write them, and as Compose has resolved them. */
type Services = Pick<TrialSite, 'cluster' | 'starts'>;

type Keys = Readonly<Record<string, unknown>>;

/** A folder in the container of a node. */
export interface NodeFolder {
  readonly node: string;
  readonly folder: string;
}

/** A remedy, or a change of the compose file itself. */
export interface Proposal extends Remedy {
  /** Keys of services, by node. */
  readonly keys?: ReadonlyMap<string, Keys>;
  /** The names of new volumes. */
  readonly volumes?: readonly string[];
  /** The folders whose files must be copied into those. */
  readonly copied?: readonly NodeFolder[];
}

/** The titles of some proposals as one. */
export const titleOf = (proposals: readonly Proposal[]): string => proposals.map(({ title }) => title).join(', ');

/** The service of a node. A service with replicas has several nodes. */
export function serviceOf({ cluster: { files } }: Services, node: string): string {
  const { project } = files;
  return Object.keys(project.services).find((name) => containersOf(project, name).includes(node)) ?? node;
}

/** The nodes that a proposal changes. */
export function nodesOf({ options, variables, keys }: Proposal): readonly string[] {
  return [...new Set([options, variables, keys].flatMap((byNode) => [...(byNode?.keys() ?? [])]))];
}

function joined(one: Keys, other: Keys): Keys {
  const both = Object.entries(other).map(([key, value]) => {
    const before = one[key];
    if (Array.isArray(before) && Array.isArray(value)) return [key, [...new Set([...before, ...value])]];
    return [key, isObject(before) && isObject(value) ? joined(before, value) : value];
  });
  return { ...one, ...Object.fromEntries(both) };
}

/**
 * A merged file replaces a variable as a whole, so it repeats the user's own text before these further words. Undefined
 * if the files do not have that text, or if it has a password.
 */
function keysForAppending(site: Services, node: string, variable: string, words: string): Keys | undefined {
  const { project, files } = site.cluster;
  const value = viewOf(project, node).variables[variable];
  const written = value === undefined ? '' : writtenVariable(files, serviceOf(site, node), variable);
  if (written === undefined || hasPassword(written.split(/\s+/), passwordsOfCommand([value ?? '']))) return undefined;
  return { environment: { [variable]: `${written} ${words}`.trim() } };
}

/** Undefined if no merged file can give the server of this node an option. */
function keysForOptions(site: Services, node: string, options: Keys): Keys | undefined {
  const { protocol, project } = site.cluster;
  const start = site.starts.get(node);
  if (protocol.tuning === undefined || start === undefined) return undefined;
  const { program, option, optionsVariable } = protocol.tuning;
  const words = Object.entries(options).flatMap(([name, value]) => option(name, String(value)));
  const view = viewOf(project, node);
  const variable = optionsVariable?.(view);
  if (variable === undefined || !takesOptionsFrom(start, view.variables[variable] ?? ''))
    return withOptions(start, program, words);
  // The images split this variable at each blank, whatever its quotes.
  const hasQuotes = words.some((word) => word !== shellWord(word));
  return hasQuotes ? undefined : keysForAppending(site, node, variable, words.join(' '));
}

/** The name under `configs` of a file that a proposal adds. */
const configName = (path: string): string => basename(path).replaceAll('.', '-');

function keysOfNode(site: Services, node: string, proposals: readonly Proposal[]): Keys | undefined {
  const merged = (pick: (proposal: Proposal) => Keys | undefined): Keys =>
    proposals.reduce((all: Keys, each) => joined(all, pick(each) ?? {}), {});
  const options = merged((each) => each.options?.get(node));
  const environment = merged((each) => each.variables?.get(node));
  const appended = Object.entries(merged((each) => each.appended?.get(node)));
  const paths = Object.keys(merged((each) => each.files?.get(node)));
  const parts = [
    Object.keys(options).length === 0 ? {} : keysForOptions(site, node, options),
    ...appended.map(([variable, words]) => keysForAppending(site, node, variable, String(words))),
    merged((each) => each.keys?.get(node)),
    Object.keys(environment).length === 0 ? {} : { environment },
    paths.length === 0 ? {} : { configs: paths.map((target) => ({ source: configName(target), target })) },
  ];
  return parts.reduce((all, each) => all && each && joined(all, each));
}

/** The nodes on which no merged file can make this change. */
export function nodesOutOfReach(site: Services, proposal: Proposal): readonly string[] {
  return nodesOf(proposal).filter((node) => keysOfNode(site, node, [proposal]) === undefined);
}

/** Whether a merged file can make this change, or at least let the kit's client act as the changed application would. */
export function isMergeable(site: Services, proposal: Proposal): boolean {
  if (nodesOf(proposal).length === 0) return proposal.block !== undefined;
  return nodesOutOfReach(site, proposal).length === 0;
}

/** What some proposals add to the compose files, by the keys at their top. */
export interface Overrides {
  readonly services: Readonly<Record<string, Keys>>;
  readonly volumes: Keys;
  readonly configs: Keys;
  readonly 'x-tabletproof': Keys;
}

export function overridesOf(site: Services, proposals: readonly Proposal[]): Overrides {
  const nodes = [...new Set(proposals.flatMap(nodesOf))];
  const services = nodes.map((node) => [serviceOf(site, node), keysOfNode(site, node, proposals) ?? {}] as const);
  const volumes = proposals.flatMap((each) => each.volumes ?? []).map((name) => [name, {}]);
  const files = proposals.flatMap((each) => [...(each.files?.values() ?? [])].flatMap(Object.entries<string>));
  const configs = files.map(([path, content]) => [configName(path), { content: escaped(content) }]);
  return {
    services: Object.fromEntries(services),
    volumes: Object.fromEntries(volumes),
    configs: Object.fromEntries(configs),
    'x-tabletproof': Object.fromEntries(proposals.flatMap((each) => Object.entries(each.block ?? {}))),
  };
}

/** @param comment the lines at its top. */
export function saferFile(site: Services, proposals: readonly Proposal[], comment: readonly string[] = []): string {
  const overrides = overridesOf(site, proposals);
  const { store } = site.cluster.files;
  const parts = Object.entries(overrides)
    .filter(([, keys]) => Object.keys(keys).length > 0)
    .map(([top, keys]) => [top, top === 'x-tabletproof' && store !== undefined ? { stores: { [store]: keys } } : keys]);
  const document = new Document(Object.fromEntries(parts), { aliasDuplicateObjects: false, compat: 'yaml-1.1' });
  for (const service of Object.keys(overrides.services)) {
    // Compose would otherwise add this list to the user's.
    const tmpfs = document.getIn(['services', service, 'tmpfs']);
    if (isSeq(tmpfs)) tmpfs.tag = '!override';
  }
  document.commentBefore = comment.map((line) => ` ${line.replace(/\s+/g, ' ')}`).join('\n');
  return document.toString({ lineWidth: 0 });
}
