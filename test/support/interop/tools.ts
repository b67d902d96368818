/**
 * Installs the third-party programs of `npm run test:interop` into `artefacts/interop`. Only LibreOffice,
 * Poppler and jq are installed on the machine itself, because Debian's builds run nowhere else.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../project-files.js';

const FOLDER = join(projectRoot, 'artefacts/interop');
export const WEED = join(FOLDER, 'seaweedfs/bin/weed');
export const GOSOP = join(FOLDER, 'gosop');
/** A folder of JAR files. */
export const HAPI_FHIR = join(FOLDER, 'hapi-fhir/lib');
/** An npm project. */
export const MEDPLUM = join(FOLDER, 'medplum');
/** The PYTHONPATH of spyne. */
export const SPYNE = join(FOLDER, 'spyne');
/** A Python environment for test/interop/transcribe.py, which downloads its model from Hugging Face. */
export const WHISPER = join(FOLDER, 'whisper');
export const SCHEMATHESIS = join(FOLDER, 'schemathesis/bin/schemathesis');
const DEBIAN = join(FOLDER, 'debian');
export const PROMTOOL = join(DEBIAN, 'usr/bin/promtool');
/** The PYTHONPATH of aiosmtpd. */
export const PYTHON_PACKAGES = join(DEBIAN, 'usr/lib/python3/dist-packages');
/** A folder of JAR files. */
export const HAPI_HL7 = join(FOLDER, 'hapi-hl7/lib');
/** The PYTHONPATH of python-hl7. */
export const PYTHON_HL7 = join(FOLDER, 'python-hl7/usr/lib/python3/dist-packages');
/** Kannel and Perl's Net::SMPP, unpacked. */
export const SMS_TOOLS = join(FOLDER, 'sms');
/** An npm project with the request signers of Aliyun and Tencent Cloud. */
export const CLOUD_SDKS = join(FOLDER, 'cloud-sdks');
const PYHANKO = join(FOLDER, 'pyhanko');
/** Python with pyHanko and the Certomancer CSC server. */
export const PYHANKO_PYTHON = join(PYHANKO, 'bin/python');

/** Debian 12's gosop predates RFC 9580. Debian 13's binary runs on Debian 12 as it is. */
const GOSOP_RELEASE = 'trixie';
const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

export class MissingToolError extends Error {}

/** @throws MissingToolError with the end of the program's output. */
function run(program: string, args: readonly string[], cwd = FOLDER): string {
  try {
    return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' });
  } catch (error) {
    const { code, stderr } = error as { readonly code?: string; readonly stderr?: string | null };
    throw new MissingToolError(
      code === 'ENOENT'
        ? `npm run test:interop needs ${program}, which is not on the PATH. Install it and run the command again.`
        : `${program} could not install a tool for npm run test:interop:\n${(stderr ?? '').slice(-2000)}`,
    );
  }
}

function installSeaweedFs(): void {
  const prefix = join(FOLDER, 'seaweedfs');
  rmSync(prefix, { recursive: true, force: true });
  run('micromamba', ['create', '-y', '-p', prefix, '--override-channels', '-c', 'conda-forge', 'seaweedfs']);
}

/** Uses the machine's own Debian mirror, with package lists of its own so that releases are not mixed. */
function installGosop(): void {
  const [mirror = ''] = run('apt-get', ['indextargets', '--format', '$(REPO_URI)', 'Label: Debian']).split(
    '\n',
  );
  if (mirror === '') {
    throw new MissingToolError(
      'npm run test:interop found no Debian mirror for gosop. Run "apt-get update" first.',
    );
  }
  const apt = join(FOLDER, 'apt');
  rmSync(apt, { recursive: true, force: true });
  mkdirSync(join(apt, 'lists/partial'), { recursive: true });
  writeFileSync(join(apt, 'sources.list'), `deb [signed-by=${KEYRING}] ${mirror} ${GOSOP_RELEASE} main\n`);
  const options = [
    `Dir::Etc::SourceList=${apt}/sources.list`,
    'Dir::Etc::SourceParts=-',
    `Dir::State::Lists=${apt}/lists`,
    `Dir::Cache=${apt}`,
    'Acquire::Languages=none',
    'Acquire::IndexTargets::deb::DEP-11::DefaultEnabled=false',
  ].flatMap((option) => ['-o', option]);
  run('apt-get', [...options, '--error-on=any', 'update']);
  run('apt-get', [...options, 'download', `gosop/${GOSOP_RELEASE}`], apt);
  run('dpkg-deb', ['--extract', ...readdirSync(apt).filter((name) => name.endsWith('.deb')), 'root'], apt);
  copyFileSync(join(apt, 'root/usr/bin/gosop'), GOSOP);
  rmSync(apt, { recursive: true });
}

function installHapiHl7(): void {
  const artifacts = [
    'ca.uhn.hapi:hapi-base:2.5.1',
    'ca.uhn.hapi:hapi-structures-v25:2.5.1',
    'org.slf4j:slf4j-api:1.7.36',
    'joda-time:joda-time:2.12.7',
  ];
  // The folder gets its name only when it is complete.
  const download = `${HAPI_HL7}.part`;
  for (const artifact of artifacts)
    run('mvn', [
      '--batch-mode',
      'dependency:copy',
      `-Dartifact=${artifact}`,
      `-DoutputDirectory=${download}`,
    ]);
  renameSync(download, HAPI_HL7);
}

function installPythonHl7(): void {
  const folder = join(FOLDER, 'python-hl7');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  run('apt-get', ['download', 'python3-hl7'], folder);
  run('dpkg-deb', ['--extract', ...readdirSync(folder), '.'], folder);
}

/** Unpacks the packages, so that none of their services starts. */
function installMonitoringTools(): void {
  rmSync(DEBIAN, { recursive: true, force: true });
  mkdirSync(DEBIAN);
  const packages = ['prometheus', 'python3-aiosmtpd', 'python3-attr', 'python3-public'];
  run('apt-get', ['download', ...packages], DEBIAN);
  for (const name of readdirSync(DEBIAN)) run('dpkg-deb', ['--extract', name, '.'], DEBIAN);
}

function installHapiFhir(): void {
  const dependencies = ['structures-r4', 'validation', 'validation-resources-r4', 'caching-caffeine'].map(
    (name) =>
      `<dependency><groupId>ca.uhn.hapi.fhir</groupId><artifactId>hapi-fhir-${name}</artifactId><version>8.8.1</version></dependency>`,
  );
  const project = join(FOLDER, 'hapi-fhir');
  mkdirSync(project, { recursive: true });
  writeFileSync(
    join(project, 'pom.xml'),
    `<project><modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>fhir</artifactId><version>1</version>
      <dependencies>${dependencies.join('')}</dependencies></project>`,
  );
  run(
    'mvn',
    ['--batch-mode', '--quiet', 'dependency:copy-dependencies', `-DoutputDirectory=${HAPI_FHIR}`],
    project,
  );
}

/** Later versions need Node.js 22. */
function installMedplum(): void {
  const packages = ['core', 'definitions', 'fhir-router'].map((name) => `@medplum/${name}@4.5.2`);
  run('npm', ['install', '--prefix', MEDPLUM, '--ignore-scripts', '--no-audit', ...packages]);
}

function installSmsTools(): void {
  rmSync(SMS_TOOLS, { recursive: true, force: true });
  mkdirSync(SMS_TOOLS);
  const libraries = [
    'libct4',
    'libhiredis0.14',
    'libmariadb3',
    'libpcre3',
    'libpq5',
    'libsqlite3-0',
    'libxml2',
  ];
  run('apt-get', ['download', 'kannel', 'libnet-smpp-perl', ...libraries], SMS_TOOLS);
  for (const name of readdirSync(SMS_TOOLS)) run('dpkg-deb', ['--extract', name, '.'], SMS_TOOLS);
}

function installCloudSdks(): void {
  const packages = ['@alicloud/openapi-util@0.3.2', 'tencentcloud-sdk-nodejs-common@4.1.220'];
  run('npm', ['install', '--prefix', CLOUD_SDKS, '--ignore-scripts', '--no-audit', ...packages]);
}

function installSpyne(): void {
  run('python3', ['-m', 'pip', 'install', '--upgrade', '--target', SPYNE, 'spyne==2.14.0', 'lxml']);
}

function installSchemathesis(): void {
  const environment = join(FOLDER, 'schemathesis');
  run('python3', ['-m', 'venv', '--clear', environment]);
  run(join(environment, 'bin/pip'), ['install', 'schemathesis==4.32.5']);
}

function installWhisper(): void {
  run('python3', ['-m', 'venv', '--clear', WHISPER]);
  const packages = ['faster-whisper==1.2.1', 'safetensors', 'pypinyin', 'opencc-python-reimplemented'];
  run(join(WHISPER, 'bin/pip'), ['install', ...packages]);
}

function installPyHanko(): void {
  run('python3', ['-m', 'venv', '--clear', PYHANKO]);
  run(join(PYHANKO, 'bin/pip'), ['install', 'pyhanko==0.38.1', 'certomancer-csc-dummy==0.4.2']);
}

function installJq(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'jq']);
}

function installOfficeTools(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'libreoffice-calc-nogui', 'poppler-utils']);
}

/** @throws MissingToolError */
export function installInteropTools(print: (lines: readonly string[]) => void): void {
  mkdirSync(FOLDER, { recursive: true });
  const tools = [
    { path: WEED, name: 'SeaweedFS from conda-forge', install: installSeaweedFs },
    { path: HAPI_FHIR, name: "HAPI FHIR's validator from Maven Central", install: installHapiFhir },
    { path: join(MEDPLUM, 'package-lock.json'), name: 'Medplum from npm', install: installMedplum },
    { path: join(SMS_TOOLS, 'usr'), name: 'Kannel and Net::SMPP from Debian', install: installSmsTools },
    { path: join(CLOUD_SDKS, 'package-lock.json'), name: 'cloud SDKs from npm', install: installCloudSdks },
    { path: SCHEMATHESIS, name: 'Schemathesis from PyPI', install: installSchemathesis },
    { path: SPYNE, name: 'spyne from PyPI', install: installSpyne },
    {
      path: join(PYHANKO, 'bin/certomancer'),
      name: 'pyHanko and Certomancer from PyPI',
      install: installPyHanko,
    },
    { path: join(WHISPER, 'bin/pypinyin'), name: 'faster-whisper from PyPI', install: installWhisper },
    { path: '/usr/bin/jq', name: 'jq from Debian', install: installJq },
    { path: GOSOP, name: 'gosop from Debian 13', install: installGosop },
    { path: PROMTOOL, name: 'promtool and aiosmtpd from Debian', install: installMonitoringTools },
    { path: HAPI_HL7, name: 'HAPI HL7v2 from Maven Central', install: installHapiHl7 },
    { path: PYTHON_HL7, name: 'python3-hl7 from Debian', install: installPythonHl7 },
    { path: '/usr/bin/soffice', name: 'LibreOffice from Debian', install: installOfficeTools },
    { path: '/usr/bin/pdftoppm', name: 'Poppler from Debian', install: installOfficeTools },
  ];
  for (const { path, name, install } of tools.filter(({ path }) => !existsSync(path))) {
    print([`Installing ${name}${path.startsWith(FOLDER) ? ' into artefacts/interop' : ''}`]);
    install();
  }
}
