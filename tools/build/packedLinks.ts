/** Rewrites the links of a page for the tarball, which has the manual and the examples but not the sources. */
import { posix } from 'node:path';

/**
 * Whether the tarball has a file or folder.
 *
 * @param patterns the `files` of package.json: folders, or patterns such as `fixtures/*.json`
 * @param path from the repository's root
 */
export function isPacked(patterns: readonly string[], path: string) {
  const included = [...patterns.filter((pattern) => !pattern.startsWith('!')), 'README.md', 'LICENSE'];
  return included.some((pattern) => {
    const [start = '', end] = pattern.split('*');
    if (end === undefined) return path === pattern || path.startsWith(`${pattern}/`);
    return path.startsWith(start) && path.endsWith(end) && !path.slice(start.length).includes('/');
  });
}

/**
 * The text of a page, in which each link to something that the tarball lacks has become plain text with its path.
 *
 * @param patterns the `files` of package.json
 * @param page the path of the page, from the repository's root
 */
export function withPackedLinks(patterns: readonly string[], page: string, text: string) {
  return text.replace(/\[((?:[^[\]]|\[[^\]]*\])*)\]\((?!https?:)([^)#\s]+)(?:#[^)\s]*)?\)/g, (link, label, target) => {
    const path = posix.join(posix.dirname(page), target).replace(/\/$/, '');
    if (isPacked(patterns, path)) return link;
    const isPathAlready = label.startsWith('`') && path.endsWith(label.slice(1, -1));
    return isPathAlready ? `\`${path}\`` : `${label} (\`${path}\` in the repository)`;
  });
}
