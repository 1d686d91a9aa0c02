/** What `init` writes for a real system. */
import { readdirSync } from 'node:fs';

/** The example drivers in a folder. */
export function driverNames(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => /^([a-z]+)\.ts$/.exec(name)?.[1] ?? []);
}

/** @param path of the driver, from the project's root. */
export function driverTest(name: string, path: string): string {
  return `import { conformance } from 'tabletproof/systems/vitest';
import open from './${name}.ts';

conformance({
  system: open,
  // How \`tabletproof replay\` and \`tabletproof promote\` find the same system.
  replayTarget: ${JSON.stringify(`system:${path}`)},
});
`;
}
