/** Extends the bill of materials of Wardline's package with the Debian packages of an image. Pure. */

export interface DebianPackage {
  readonly name: string;
  readonly version: string;
  readonly architecture: string;
  /** The source package and its version, by which Debian's security tracker knows the package. */
  readonly source: string;
}

/** The format for dpkg-query that `parseDebianPackages` reads. */
export const PACKAGE_FORMAT = '${Package} ${Version} ${Architecture} ${source:Package}@${source:Version}\\n';

export function parseDebianPackages(listing: string): DebianPackage[] {
  return listing
    .trim()
    .split('\n')
    .map((line) => {
      const [name = '', version = '', architecture = '', source = ''] = line.split(' ');
      return { name, version, architecture, source };
    })
    .filter(({ name }) => name !== 'wardline');
}

function describePackage({ name, version, architecture, source }: DebianPackage): object {
  const qualifiers = `arch=${architecture}&distro=debian-12&upstream=${encodeURIComponent(source)}`;
  const purl = `pkg:deb/debian/${encodeURIComponent(name)}@${encodeURIComponent(version)}?${qualifiers}`;
  return { type: 'library', 'bom-ref': purl, name, version, purl };
}

/** @param packageSbom The CycloneDX file of the package, whose Debian dependencies have no versions yet. */
export function renderImageSbom(
  packageSbom: string,
  packages: readonly DebianPackage[],
  models: readonly Readonly<Record<'name' | 'licence', string>>[] = [],
): string {
  const sbom = JSON.parse(packageSbom) as { components: { purl?: string }[] };
  const own = sbom.components.filter(({ purl }) => purl?.startsWith('pkg:deb/') !== true);
  const packed = models.map(({ name, licence }) => ({
    type: 'machine-learning-model',
    name,
    licenses: [{ license: { name: licence } }],
  }));
  return `${JSON.stringify({ ...sbom, components: [...own, ...packages.map(describePackage), ...packed] }, undefined, 2)}\n`;
}
