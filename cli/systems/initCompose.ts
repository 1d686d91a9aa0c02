/**
 * Generates the files of the command `init compose`: a vitest test for the user's compose file and, if that lacks the
 * section `x-tabletproof`, a second compose file with a guess at that section.
 */

import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { parse } from 'yaml';
import { type AsWritten, valuesAsWritten } from '../../extensions/systems/compose/file/asWritten.ts';
import { namedFiles, usualNames } from '../../extensions/systems/compose/file/names.ts';
import { backupServicesIn } from '../../extensions/systems/compose/file/parts.ts';
import { proposalFor } from '../../extensions/systems/compose/file/proposal.ts';
import {
  type ComposeFiles,
  expectFewContainers,
  readComposeFiles,
} from '../../extensions/systems/compose/file/read.ts';
import { withReferencesFilled } from '../../extensions/systems/compose/file/references.ts';
import { SWITCH_OVER } from '../../extensions/systems/compose/file/switchovers.ts';
import { DataError } from '../../fixtures/errors.ts';
import { UsageError } from '../errors.ts';
import { checkMerged } from './checkCompose.ts';

/** The files to write, and what to tell the user then. */
export interface ComposeStart {
  readonly files: readonly (readonly [name: string, text: string])[];
  readonly advice: readonly string[];
}

const fromRoot = (path: string): string => relative('.', path).replaceAll(sep, '/');

function testOf(files: readonly string[]): string {
  return `import { composeSystem } from 'tabletproof/systems';
import { conformance } from 'tabletproof/systems/vitest';

conformance({
  system: composeSystem(${files.map((file) => JSON.stringify(file)).join(', ')}),
  // How \`tabletproof replay\` and \`tabletproof promote\` find the same system.
  replayTarget: ${JSON.stringify(`system:${files.join(',')}`)},
});
`;
}

/** What `certify` will refuse or stumble over in these files, which have their block. */
async function obstaclesIn(files: ComposeFiles): Promise<readonly string[]> {
  try {
    return (await checkMerged(files)).map(({ found }) => `mind that ${found}`);
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    return [`certify will refuse this, so change it first:\n${error.message}`];
  }
}

/** The files as Compose will merge them with a proposed block, in which it fills in variables and halves doubled dollar signs. */
function withBlock(files: ComposeFiles, block: string, { sources = [] }: AsWritten): ComposeFiles {
  const resolved = (_: unknown, value: unknown): unknown => {
    if (typeof value !== 'string') return value;
    return sources.find(({ written }) => written === value)?.value ?? value.replaceAll('$$', '$');
  };
  const proposed: unknown = parse(block, resolved)['x-tabletproof'];
  const { project, allProfiles = project } = files;
  const backups = backupServicesIn({ ...project, 'x-tabletproof': proposed });
  const named = Object.entries(allProfiles.services).filter(([name]) => backups.includes(name));
  const services = { ...project.services, ...Object.fromEntries(named) };
  return { ...files, project: withReferencesFilled({ ...allProfiles, services, 'x-tabletproof': proposed }) };
}

/**
 * @param given the user's compose files, with commas between them; the one that Compose would find when absent.
 * @param folder where the files will be written.
 */
export async function composeStart(given: string | undefined, folder: string): Promise<ComposeStart> {
  const target = given ?? usualNames.find((name) => existsSync(name));
  if (target === undefined) throw new UsageError('there is no compose file here; name it: init compose FILE');
  const merged = await readComposeFiles(target);
  expectFewContainers(merged);
  const { project } = merged;
  const own = namedFiles(target).map(fromRoot);
  const command = (files: readonly string[]) =>
    `check it with: npx tabletproof certify --target system:${files.join(',')}`;
  if (project['x-tabletproof'] !== undefined)
    return {
      files: [['compose.test.ts', testOf(own)]],
      advice: [`${target} has its block already`, ...(await obstaclesIn(merged)), command(own)],
    };

  const written = valuesAsWritten(merged);
  const { block, packages: ofClients, doubt, switchover } = proposalFor(project, merged.allProfiles, written);
  const all = [...own, fromRoot(join(folder, 'tabletproof.yaml'))];
  const packages = ['testcontainers', ...ofClients].join(' ');
  const advice =
    doubt === undefined
      ? [
          `this block is a guess, so read it and correct ${all.at(-1)}`,
          `it needs Docker, and: npm install --save-dev ${packages}`,
          ...(await obstaclesIn(withBlock(merged, block, written))),
          command(all),
        ]
      : [
          `${doubt} Fill in your own commands in ${all.at(-1)}.`,
          `it needs Docker, and: npm install --save-dev ${packages}`,
          command(all),
        ];
  const runbook = `${SWITCH_OVER}.yaml`;
  const rehearsal = `rehearse a switchover, whose commands are a guess too, with: npx tabletproof certify --target system:${[...all, fromRoot(join(folder, runbook))].join(',')} --scenario ${SWITCH_OVER}`;
  return {
    files: [
      ['tabletproof.yaml', block],
      ...(switchover === undefined ? [] : [[runbook, switchover] as const]),
      ['compose.test.ts', testOf(all)],
    ],
    advice: [`\n${block}`, ...advice, ...(switchover === undefined ? [] : [rehearsal])],
  };
}
