/** Follows the links of a built manual as a browser would. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Returns each missing page, anchor, picture or other file, and each resource on another host.
 * @param starts Paths relative to `folder`, optionally with an anchor.
 */
export function findBrokenLinks(folder: string, starts: readonly string[]): string[] {
  const referrers = new Map(starts.map((start) => [start, 'start']));
  const broken: string[] = [];
  const visited = new Map<string, string>();
  // The loop also visits the targets that it adds.
  for (const [target, referrer] of referrers) {
    const [path = '', anchor] = target.split('#');
    const file = join(folder, path);
    const exists = !path.startsWith('..') && existsSync(file) && statSync(file).isFile();
    const html = visited.get(path) ?? (exists && path.endsWith('.html') ? readFileSync(file, 'utf8') : '');
    if (!exists || (anchor !== undefined && !html.includes(` id="${anchor}"`)))
      broken.push(`${referrer} -> ${target}`);
    if (visited.has(path)) continue;
    visited.set(path, html);
    for (const [, tag, url = ''] of html.matchAll(/<(\w+)[^<>]*? (?:href|src)="([^"]*)"/g)) {
      if (url.startsWith('data:') || (tag === 'a' && /^(https?|mailto):/.test(url))) continue;
      const next = decodeURIComponent(url.startsWith('#') ? path + url : join(dirname(path), url));
      if (!referrers.has(next)) referrers.set(next, path);
    }
  }
  return broken;
}
