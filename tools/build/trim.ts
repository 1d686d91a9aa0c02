import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { decode, encode, type SourceMapLine } from '@jridgewell/sourcemap-codec';

/**
 * Takes out of a build what users have no use for: declarations that no entry point leads to, and all of a source map that a
 * stack trace does not need in order to name the source file and line.
 *
 * @param root where `package.json` is.
 * @param dist the build.
 */
export function trim(root: string, dist: string) {
  const declarations = publicDeclarations(root, dist);
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' })) {
    const file = join(dist, name);
    if (name.endsWith('.js.map')) (isReferenced(file) ? keepOnlyLines : rmSync)(file);
    else if (name.endsWith('.d.ts') && !declarations.has(file)) rmSync(file);
  }
}

function publicDeclarations(root: string, dist: string) {
  const { exports = {} }: { exports?: Record<string, { types?: string }> } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  );
  const files = new Set(
    Object.values(exports).flatMap(({ types }) => (types ? join(dist, relative('dist', types)) : [])),
  );
  // The loop also visits what it adds.
  for (const file of files) {
    for (const [, path] of readFileSync(file, 'utf8').matchAll(/['"](\.[^'"\n]*)\.[jt]s['"]/g)) {
      const imported = join(file, '..', `${path}.d.ts`);
      if (existsSync(imported)) files.add(imported);
    }
  }
  return files;
}

/** @param file a source map, whose module may have been replaced by linking or bundling. */
function isReferenced(file: string) {
  return readFileSync(file.slice(0, -'.map'.length)).includes('//# sourceMappingURL=');
}

/** @param file a source map. */
function keepOnlyLines(file: string) {
  const { version, sources, mappings } = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(
    file,
    JSON.stringify({ version, sources, names: [], mappings: encode(decode(mappings).map(lineStarts)) }),
  );
}

/**
 * @param segments of one generated line.
 * @returns those at which another line of the source begins.
 */
function lineStarts(segments: SourceMapLine): SourceMapLine {
  return segments
    .filter(([, source, line], nth) => source !== segments[nth - 1]?.[1] || line !== segments[nth - 1]?.[2])
    .map((segment) => (segment.length === 5 ? [segment[0], segment[1], segment[2], segment[3]] : segment));
}
