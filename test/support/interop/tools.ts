/**
 * Installs the third-party programs of `npm run test:interop` into `artefacts/interop`. Only LibreOffice,
 * Poppler, FFmpeg, opus-tools and jq are installed on the machine itself, because Debian's builds run nowhere else.
 */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { projectRoot } from '../project-files.js';

const FOLDER = join(projectRoot, 'artefacts/interop');
export const WEED = join(FOLDER, 'seaweedfs/bin/weed');
export const ACTIONLINT = join(FOLDER, 'actionlint/bin/actionlint');
export const SHELLCHECK = join(FOLDER, 'actionlint/bin/shellcheck');
export const GOSOP = join(FOLDER, 'gosop');
/** A folder of JAR files. */
export const HAPI_FHIR = join(FOLDER, 'hapi-fhir/lib');
/** An npm project. */
export const MEDPLUM = join(FOLDER, 'medplum');
/** A folder with the JAR file of Nimbus JOSE + JWT. */
export const NIMBUS = join(FOLDER, 'nimbus');
const PYJWT = join(FOLDER, 'pyjwt-environment');
export const PYJWT_PYTHON = join(PYJWT, 'bin/python');
const SPYNE = '/usr/lib/python3/dist-packages/spyne';
/** spyne's last release does not run on Python 3.12 or later, so the tests use Debian's package. */
export const SPYNE_PYTHON = '/usr/bin/python3';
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
export const LLAMA_SERVER = join(FOLDER, 'llama.cpp/bin/llama-server');
/** A Python environment with a speech server, and the models that test/interop/prepare_models.py downloads. */
export const MODEL_SERVERS = join(FOLDER, 'model-servers');
const PYHANKO = join(FOLDER, 'pyhanko');
/** Python with pyHanko and the Certomancer CSC server. */
export const PYHANKO_PYTHON = join(PYHANKO, 'bin/python');
const ASTERISK_CACHE = resolve(process.env['WARDLINE_ASTERISK_CACHE'] ?? `${projectRoot}/artefacts/asterisk`);
/** Asterisk and all its libraries, unpacked. Delete the folder to get a newer version. */
export const ASTERISK = join(ASTERISK_CACHE, 'root');
/** Kamailio, unpacked. */
export const KAMAILIO = join(FOLDER, 'kamailio');
/** PostgreSQL and MariaDB, unpacked. */
export const DATABASES = join(FOLDER, 'databases');

/** Debian 12's gosop predates RFC 9580. Debian 13's binary runs on Debian 12 as it is. */
const GOSOP_RELEASE = 'trixie';
const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

export class MissingToolError extends Error {}

/** @throws MissingToolError with the end of the program's output. */
/** Python's `selectors` module waits at most 2^31 - 1 ms, which is about 24 days. */
const PYTHON_WAIT_SECONDS_MAX = 2_000_000;

/**
 * Returns this process's environment, with Hugging Face's timeouts cut to what Python can wait. Users of a caching proxy set them
 * to decades, and huggingface_hub 2.10 then fails with an OverflowError when it opens a connection.
 */
export function peerEnvironment(): NodeJS.ProcessEnv {
  const capped = ['HF_HUB_ETAG_TIMEOUT', 'HF_HUB_DOWNLOAD_TIMEOUT']
    .filter((name) => Number(process.env[name]) > PYTHON_WAIT_SECONDS_MAX)
    .map((name) => [name, String(PYTHON_WAIT_SECONDS_MAX)] as const);
  return { ...process.env, ...Object.fromEntries(capped) };
}

function run(program: string, args: readonly string[], cwd = FOLDER): string {
  try {
    return execFileSync(program, args, { cwd, env: peerEnvironment(), encoding: 'utf8', stdio: 'pipe' });
  } catch (error) {
    const { code, stderr } = error as { readonly code?: string; readonly stderr?: string | null };
    throw new MissingToolError(
      code === 'ENOENT'
        ? `npm run test:interop needs ${program}, which is not on the PATH. Install it and run the command again.`
        : `${program} could not install a tool for npm run test:interop:\n${(stderr ?? '').slice(-2000)}`,
    );
  }
}

function installFromConda(folder: string, ...packages: readonly string[]): void {
  const prefix = join(FOLDER, folder);
  rmSync(prefix, { recursive: true, force: true });
  run('micromamba', ['create', '-y', '-p', prefix, '--override-channels', '-c', 'conda-forge', ...packages]);
}

function installSeaweedFs(): void {
  installFromConda('seaweedfs', 'seaweedfs');
}

function installActionlint(): void {
  installFromConda('actionlint', 'actionlint', 'shellcheck');
}

/**
 * Prepares apt for another Debian release, from the machine's own mirror. It keeps its state in `folder`, so the machine's
 * package lists do not change, and it takes no package as installed.
 * @returns The options for apt-get.
 */
function openRelease(release: string, folder: string): readonly string[] {
  const targets = run('apt-get', ['indextargets', '--format', '$(REPO_URI)', 'Label: Debian'], projectRoot);
  const [mirror = ''] = targets.split('\n');
  if (mirror === '')
    throw new MissingToolError(`There is no mirror for Debian ${release}. Run "apt-get update" first.`);
  for (const name of ['partial', 'lists/partial', 'empty'])
    mkdirSync(join(folder, name), { recursive: true });
  writeFileSync(join(folder, 'status'), '');
  writeFileSync(join(folder, 'sources.list'), `deb [signed-by=${KEYRING}] ${mirror} ${release} main\n`);
  writeFileSync(
    join(folder, 'apt.conf'),
    `Dir::Etc::SourceList "${folder}/sources.list";
     Dir::Etc::SourceParts "${folder}/empty";
     Dir::State::Lists "${folder}/lists";
     Dir::State::status "${folder}/status";
     Dir::State::extended_states "${folder}/extended_states";
     Dir::Cache "${folder}";
     Dir::Cache::Archives "${folder}";
     Acquire::Languages "none";
     Acquire::IndexTargets::deb::DEP-11::DefaultEnabled "false";
     #clear APT::Update;
     #clear DPkg;`,
  );
  const options = ['--config-file', join(folder, 'apt.conf'), '--yes'];
  run('apt-get', [...options, '--error-on=any', 'update'], folder);
  return options;
}

/** Unpacks the packages in `folder` into its subfolder `root`, so that none of their services starts. */
function unpack(folder: string): string {
  for (const name of readdirSync(folder))
    if (name.endsWith('.deb')) run('dpkg-deb', ['--extract', name, 'root'], folder);
  return join(folder, 'root');
}

function installGosop(): void {
  const apt = join(FOLDER, 'apt');
  rmSync(apt, { recursive: true, force: true });
  run('apt-get', [...openRelease(GOSOP_RELEASE, apt), 'download', 'gosop'], apt);
  copyFileSync(join(unpack(apt), 'usr/bin/gosop'), GOSOP);
  rmSync(apt, { recursive: true });
}

/** Debian 12 and 13 have no Asterisk. The download from sid is about 100 MB, and resumes if it is interrupted. */
export function installAsterisk(): void {
  const apt = join(ASTERISK_CACHE, 'downloads');
  const download = ['--download-only', '--no-install-recommends', 'install', 'asterisk'];
  run('apt-get', [...openRelease('sid', apt), ...download], apt);
  renameSync(unpack(apt), ASTERISK);
  rmSync(apt, { recursive: true });
}

function installKamailio(): void {
  const download = `${KAMAILIO}.part`;
  rmSync(download, { recursive: true, force: true });
  mkdirSync(download);
  run('apt-get', ['download', 'kamailio'], download);
  renameSync(unpack(download), KAMAILIO);
  rmSync(download, { recursive: true });
}

function installDatabases(): void {
  const download = `${DATABASES}.part`;
  rmSync(download, { recursive: true, force: true });
  mkdirSync(download);
  // A simulated installation names the libraries that this machine lacks.
  const servers = [
    /postgresql-\d+/.exec(run('apt-cache', ['depends', 'postgresql']))?.[0] ?? '',
    'mariadb-server-core',
  ];
  const plan = run('apt-get', ['install', '--simulate', '--no-install-recommends', ...servers]);
  run('apt-get', ['download', ...servers, ...(plan.match(/(?<=^Inst )lib\S+/gm) ?? [])], download);
  renameSync(unpack(download), DATABASES);
  rmSync(download, { recursive: true });
}

function installHapiHl7(): void {
  const artifacts = [
    'ca.uhn.hapi:hapi-base:2.6.0',
    'ca.uhn.hapi:hapi-structures-v25:2.6.0',
    'org.slf4j:slf4j-api:2.0.20',
    'joda-time:joda-time:2.15.2',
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
      `<dependency><groupId>ca.uhn.hapi.fhir</groupId><artifactId>hapi-fhir-${name}</artifactId><version>9.0.0</version></dependency>`,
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

function installMedplum(): void {
  const packages = ['core', 'definitions', 'fhir-router'].map((name) => `@medplum/${name}@5.2.13`);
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
  const packages = ['@alicloud/openapi-util@0.3.3', 'tencentcloud-sdk-nodejs-common@4.1.220'];
  run('npm', ['install', '--prefix', CLOUD_SDKS, '--ignore-scripts', '--no-audit', ...packages]);
}

function installSpyne(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'python3-spyne', 'python3-lxml']);
}

function installNimbus(): void {
  const artifact = '-Dartifact=com.nimbusds:nimbus-jose-jwt:10.11.2';
  run('mvn', ['--batch-mode', 'dependency:copy', artifact, `-DoutputDirectory=${NIMBUS}`]);
}

function installPyJwt(): void {
  run('python3', ['-m', 'venv', '--clear', PYJWT]);
  run(join(PYJWT, 'bin/pip'), ['install', 'pyjwt[crypto]==2.16.0']);
}

function installSchemathesis(): void {
  const environment = join(FOLDER, 'schemathesis');
  run('python3', ['-m', 'venv', '--clear', environment]);
  run(join(environment, 'bin/pip'), ['install', 'schemathesis==4.32.5']);
}

const HUB_CLIENT = 'huggingface_hub==2.10.0';

function installWhisper(): void {
  run('python3', ['-m', 'venv', '--clear', WHISPER]);
  const packages = [
    'faster-whisper==1.2.1',
    HUB_CLIENT,
    'safetensors',
    'pypinyin',
    'opencc-python-reimplemented',
  ];
  run(join(WHISPER, 'bin/pip'), ['install', ...packages]);
}

function installLlamaCpp(): void {
  installFromConda('llama.cpp', 'llama.cpp=*=cpu*');
}

function installModelServers(): void {
  run('python3', ['-m', 'venv', '--clear', MODEL_SERVERS]);
  const packages = ['local-tts-studio==1.0.0', 'piper-tts', 'gguf==0.19.0', HUB_CLIENT];
  run(join(MODEL_SERVERS, 'bin/pip'), ['install', '--no-compile', ...packages]);
  run(join(MODEL_SERVERS, 'bin/python'), [
    join(projectRoot, 'test/interop/prepare_models.py'),
    MODEL_SERVERS,
  ]);
}

function installPyHanko(): void {
  run('python3', ['-m', 'venv', '--clear', PYHANKO]);
  run(join(PYHANKO, 'bin/pip'), ['install', 'pyhanko==0.38.3', 'certomancer-csc-dummy==0.4.2']);
}

function installJq(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'jq']);
}

function installLinphone(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'linphone-cli']);
}

function installDomainController(): void {
  const packages = ['samba-ad-provision', 'samba-dsdb-modules', 'samba-vfs-modules'];
  run('apt-get', ['install', '-y', '--no-install-recommends', ...packages]);
}

function installAudioTools(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'ffmpeg', 'opus-tools']);
}

function installOfficeTools(): void {
  run('apt-get', ['install', '-y', '--no-install-recommends', 'libreoffice-calc-nogui', 'poppler-utils']);
}

/** Returns the source of the interop tests whose path has one of the words, and of their support files in this folder. */
function readSelected(words: readonly string[]): string {
  const read = (path: string): string => readFileSync(join(projectRoot, path), 'utf8');
  const tests = readdirSync(join(projectRoot, 'test/interop'))
    .map((name) => `test/interop/${name}`)
    .filter((path) => path.endsWith('.ts') && words.some((word) => path.includes(word)));
  // A test may reach a tool through other support files. The loop also visits the files that it adds.
  const reached = new Set(tests);
  for (const path of reached)
    for (const [, name = ''] of read(path).matchAll(/^(?:import|\}).* from '((?:#test\/|\.).+)\.js';$/gm))
      reached.add(`${name.startsWith('#') ? name.slice(1) : join(path, '..', name)}.ts`);
  return [...reached]
    .filter((path) => /\/interop\/(?!tools)/.test(path))
    .map(read)
    .join('');
}

/** Each entry is a file that the tool has, its name, its installation, and a word in every test that needs it. */
const TOOLS: readonly (readonly [string, string, () => void, string])[] = [
  [WEED, 'SeaweedFS from conda-forge', installSeaweedFs, 'WEED'],
  [ACTIONLINT, 'actionlint and ShellCheck from conda-forge', installActionlint, 'ACTIONLINT'],
  [HAPI_FHIR, "HAPI FHIR's validator from Maven Central", installHapiFhir, 'HAPI_FHIR'],
  [join(MEDPLUM, 'package-lock.json'), 'Medplum from npm', installMedplum, 'MEDPLUM'],
  [join(SMS_TOOLS, 'usr'), 'Kannel and Net::SMPP from Debian', installSmsTools, 'SMS_TOOLS'],
  [join(CLOUD_SDKS, 'package-lock.json'), 'cloud SDKs from npm', installCloudSdks, 'CLOUD_SDKS'],
  [SCHEMATHESIS, 'Schemathesis from PyPI', installSchemathesis, 'SCHEMATHESIS'],
  [NIMBUS, 'Nimbus JOSE + JWT from Maven Central', installNimbus, 'NIMBUS'],
  [PYJWT, 'PyJWT from PyPI', installPyJwt, 'PYJWT_PYTHON'],
  [SPYNE, 'spyne from Debian', installSpyne, 'SPYNE_PYTHON'],
  [join(PYHANKO, 'bin/certomancer'), 'pyHanko and Certomancer from PyPI', installPyHanko, 'PYHANKO'],
  [join(WHISPER, 'bin/pypinyin'), 'faster-whisper from PyPI', installWhisper, 'WHISPER'],
  [LLAMA_SERVER, 'llama.cpp from conda-forge', installLlamaCpp, 'LLAMA_SERVER'],
  [join(MODEL_SERVERS, 'smollm2.gguf'), 'SmolLM2 and a Piper server', installModelServers, 'MODEL_SERVERS'],
  ['/usr/bin/jq', 'jq from Debian', installJq, 'openssl'],
  ['/usr/bin/linphonec', 'Linphone from Debian', installLinphone, 'LabLinphone'],
  ['/usr/bin/ffmpeg', 'FFmpeg from Debian', installAudioTools, 'ffmpeg'],
  ['/usr/bin/opusdec', 'opus-tools from Debian', installAudioTools, 'opusdec'],
  [GOSOP, 'gosop from Debian 13', installGosop, 'GOSOP'],
  [ASTERISK, 'Asterisk from Debian sid', installAsterisk, 'prepareAsterisk'],
  [KAMAILIO, 'Kamailio from Debian', installKamailio, 'startKamailio'],
  [DATABASES, 'PostgreSQL and MariaDB from Debian', installDatabases, 'DATABASES'],
  [PROMTOOL, 'promtool from Debian', installMonitoringTools, 'PROMTOOL'],
  [PYTHON_PACKAGES, 'aiosmtpd from Debian', installMonitoringTools, 'PYTHON_PACKAGES'],
  [HAPI_HL7, 'HAPI HL7v2 from Maven Central', installHapiHl7, 'HAPI_HL7'],
  [PYTHON_HL7, 'python3-hl7 from Debian', installPythonHl7, 'PYTHON_HL7'],
  [
    '/usr/share/samba/setup/ad-schema',
    "Samba's domain controller from Debian",
    installDomainController,
    'samba-tool',
  ],
  ['/usr/bin/soffice', 'LibreOffice from Debian', installOfficeTools, 'soffice'],
  ['/usr/bin/pdftoppm', 'Poppler from Debian', installOfficeTools, 'pdfto'],
];

/**
 * @param words Select the tests whose tools are installed. Without any, all tools are.
 * @throws MissingToolError
 */
export function installInteropTools(
  words: readonly string[],
  print: (lines: readonly string[]) => void,
): void {
  mkdirSync(FOLDER, { recursive: true });
  const source = readSelected(words);
  for (const [path, name, install, word] of TOOLS) {
    if (existsSync(path) || (words.length > 0 && !source.includes(word))) continue;
    print([`Installing ${name}${path.startsWith(FOLDER) ? ' into artefacts/interop' : ''}`]);
    install();
  }
}
