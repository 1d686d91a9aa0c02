/** What `init` writes for a real system. */
import { readdirSync } from 'node:fs';

/** The example drivers in a folder. */
export function driverNames(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => /^([a-z]+)\.ts$/.exec(name)?.[1] ?? []);
}

/** The languages in which `init library` writes a store. */
export const storeLanguages = ['python', 'javascript', 'go'] as const;

/** @param path of the store file, from the project's root. */
export function storeTest(path: string): string {
  return `import { commandStore } from 'tabletproof/systems';
import { conformance } from 'tabletproof/systems/vitest';

conformance({
  system: commandStore(${JSON.stringify(path)}),
  // How \`tabletproof replay\` and \`tabletproof promote\` find the same system.
  replayTarget: ${JSON.stringify(`system:${path}`)},
});
`;
}

/** @param path of the driver, from the project's root. */
export function driverTest(name: string, path: string, isSimulated = false): string {
  const simulate = '  // Without this line, the same servers run as real processes.\n  simulate: true,\n';
  return `import { conformance } from 'tabletproof/systems/vitest';
import open from './${name}.ts';

conformance({
  system: open,
${isSimulated ? simulate : ''}  // How \`tabletproof replay\` and \`tabletproof promote\` find the same system.
  replayTarget: ${JSON.stringify(`system:${path}`)},
});
`;
}
