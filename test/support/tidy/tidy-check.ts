/** Types and helpers shared by the checks of the tidy test. */
import type { ProjectFiles } from '../project-files.js';

/** A repository check. Returns one message per problem. */
export type TidyCheck = (files: ProjectFiles) => string[];

export const PRODUCT_FOLDERS = ['appliance', 'cluster', 'firmware-config', 'ops', 'web-admin'];

export function isProductCode(path: string): boolean {
  return PRODUCT_FOLDERS.includes(path.split('/')[0] ?? '') && /\.m?ts$/.test(path);
}

export function isCode(path: string): boolean {
  return /\.([cm]?[jt]s|sh)$/.test(path);
}

export function isMarkdown(path: string): boolean {
  return path.endsWith('.md');
}

/** Returns the files whose path satisfies `isWanted`, in order. */
export function select(
  files: ProjectFiles,
  isWanted: (path: string) => boolean,
): [path: string, text: string][] {
  return [...files].filter(([path]) => isWanted(path));
}

/** Converts an offset in a file's text to `path:line`. */
export function positionOf(path: string, text: string, offset: number): string {
  return `${path}:${String(text.slice(0, offset).split('\n').length)}`;
}
