/** Describes a release as a CycloneDX 1.6 software bill of materials. Pure. */
import { DEBIAN_DEPENDENCIES } from './dependencies.js';
import type { NpmPackage } from './modules.js';
import type { Runtime } from './runtimes.js';

export interface SbomInput {
  readonly version: string;
  readonly builtWallMs: number;
  readonly node: Runtime;
  readonly rqlited: Runtime;
  readonly packages: readonly NpmPackage[];
}

/** The values in package manifests that are not SPDX expressions. */
const NOT_SPDX = /^(BSD$|SEE |UNLICENSED$)/;

function describePackage({ name, version, license, integrity }: NpmPackage): object {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
  const sha512 = /^sha512-(\S+)/.exec(integrity ?? '')?.[1];
  return {
    type: 'library',
    'bom-ref': purl,
    name,
    version,
    purl,
    licenses: license && [NOT_SPDX.test(license) ? { license: { name: license } } : { expression: license }],
    hashes: sha512 && [{ alg: 'SHA-512', content: Buffer.from(sha512, 'base64').toString('hex') }],
  };
}

function describeRuntime(name: string, purl: string, runtime: Runtime): object {
  const version = /\d+\.\d+\.\d+/.exec(runtime.version)?.[0];
  return {
    type: 'application',
    name,
    version,
    description: runtime.version,
    purl: version === undefined ? purl : `${purl}@v${version}`,
    licenses: [{ expression: 'MIT' }],
    hashes: [{ alg: 'SHA-256', content: runtime.sha256 }],
  };
}

export function renderSbom({ version, builtWallMs, node, rqlited, packages }: SbomInput): string {
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: {
      timestamp: new Date(builtWallMs).toISOString(),
      component: { type: 'application', name: 'wardline', version, licenses: [{ expression: 'Apache-2.0' }] },
    },
    components: [
      describeRuntime('node', 'pkg:github/nodejs/node', node),
      describeRuntime('rqlite', 'pkg:github/rqlite/rqlite', rqlited),
      { type: 'data', name: 'gcin-voice', licenses: [{ expression: 'LGPL-3.0-only' }] },
      ...packages.map(describePackage),
      ...DEBIAN_DEPENDENCIES.map((name) => ({
        type: 'application',
        name,
        description: 'Not included: apt installs it from Debian.',
        purl: `pkg:deb/debian/${name}`,
      })),
    ],
  };
  return `${JSON.stringify(sbom, undefined, 2)}\n`;
}
