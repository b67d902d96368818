/** Adds the npm packages that are not bundled, and the licence notices of all of them, to a release. */
import { existsSync } from 'node:fs';
import { cp, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The externals of rolldown.config.mjs, and typebox, which the SIP engine loads to explain an invalid config. */
const EXTERNAL = [
  '@cedar-policy/cedar-wasm',
  '@fastify/swagger-ui',
  '@node-rs/argon2',
  'koffi',
  'mysql2',
  'onnxruntime-common',
  'openpgp',
  'oracledb',
  'pdfkit',
  'pg',
  'pkcs11js',
  'sherpa-onnx-node',
  'smpp',
  'tedious',
  'typebox',
];

/** The rest of this package is 250 MB for other platforms, and an installer with dependencies of its own. */
const ONNX_RUNTIME_PARTS = ['package.json', 'dist', `bin/napi-v6/linux/${process.arch}`];

/** Files that a node never loads. */
const UNUSED =
  /\.(map|d\.[cm]?ts)$|\/cedar-wasm\/(esm|web)$|\/koffi\/(doc|lib|vendor)$|\/oracledb\/build$|\/musl_\w+$|\/pkcs11js\/build\/Release\/obj\.target$/;

interface LockEntry {
  readonly version?: string;
  readonly license?: string;
  readonly integrity?: string;
  readonly dev?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

export interface NpmPackage {
  readonly name: string;
  readonly version: string;
  /** As its manifest declares it; usually an SPDX expression. */
  readonly license: string | undefined;
  /** The hash of its archive, in Subresource Integrity format. */
  readonly integrity: string | undefined;
  readonly folder: string;
}

/** Returns the installed packages, keyed by a path such as `node_modules/pino`. */
async function readInstalled(project: string): Promise<ReadonlyMap<string, LockEntry>> {
  const text = await readFile(join(project, 'package-lock.json'), 'utf8');
  const { packages } = JSON.parse(text) as { packages: Record<string, LockEntry> };
  return new Map(Object.entries(packages).filter(([path]) => path !== '' && existsSync(join(project, path))));
}

/** Resolves a dependency as Node does. An optional one may be missing. */
function findPath(installed: ReadonlyMap<string, LockEntry>, from: string, name: string): string | undefined {
  const path = join(from, 'node_modules', name);
  if (installed.has(path)) return path;
  if (from === '') return undefined;
  return findPath(installed, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
}

/** Lists the paths, relative to the project, of the packages that the programs load at run time. */
export async function listModules(project: string): Promise<readonly string[]> {
  const installed = await readInstalled(project);
  const paths = new Set(EXTERNAL.map((name) => `node_modules/${name}`));
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const entry = installed.get(path);
    for (const name of Object.keys({ ...entry?.dependencies, ...entry?.optionalDependencies })) {
      const found = findPath(installed, path, name);
      if (found !== undefined) paths.add(found);
    }
  }
  return [...paths, ...ONNX_RUNTIME_PARTS.map((part) => `node_modules/onnxruntime-node/${part}`)];
}

export async function addModules(project: string, release: string): Promise<void> {
  for (const path of await listModules(project)) {
    await cp(join(project, path), join(release, path), {
      recursive: true,
      filter: (file) => !UNUSED.test(file),
    });
  }
}

/** Lists each version of each npm package that the programs or the pages may contain, once. */
export async function listPackages(project: string): Promise<readonly NpmPackage[]> {
  const packages = new Map<string, NpmPackage>();
  for (const [path, { version = '', license, integrity, dev }] of await readInstalled(project)) {
    const name = path.replace(/^.*node_modules\//, '');
    if (dev !== true)
      packages.set(`${name}@${version}`, { name, version, license, integrity, folder: join(project, path) });
  }
  return [...packages.values()];
}

/** Returns the name, licence and licence text of each package. */
export async function renderNotices(packages: readonly NpmPackage[]): Promise<string> {
  const notices: string[] = [];
  for (const { name, version, license = 'not declared', folder } of packages) {
    const files = await readdir(folder, { withFileTypes: true });
    const texts = files
      .filter((file) => file.isFile() && /^(licen[cs]e|copying|notice)/i.test(file.name))
      .map((file) => readFile(join(folder, file.name), 'utf8'));
    const title = `${name} ${version} (${license})`;
    notices.push([title, '='.repeat(title.length), ...(await Promise.all(texts))].join('\n'));
  }
  return `${notices.join('\n\n')}\n`;
}
