/**
 * Root opens or changes a path only if no other user can write to a folder above it. The steps are read from the
 * rendered units, the package's scripts and the imports of root's programs, so a new one is checked too.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { renderSystem } from '#firmware-config/render/render-system.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
// A witness and a vault host run some of the same services.
const nodes = ['a', 'd'].map((nodeId) => parseNode({ version: 1, nodeId }));
const services = nodes.flatMap((node) => planServices(site, node));
const rendered = nodes.flatMap((node) => [
  ...renderNode(site, node, calls),
  ...renderSystem(site, node, calls.telephony),
]);
const serviceFolders = services
  .flatMap(({ directories }) => directories)
  .filter(({ owner, mode }) => owner !== 'root' || (mode & 0o022) !== 0)
  .map(({ path }) => path);

const read = (path: string): string => readFileSync(join(projectRoot, path), 'utf8');
const list = (folder: string): string[] =>
  readdirSync(join(projectRoot, folder)).map((name) => join(folder, name));
const isInside = (path: string): boolean => serviceFolders.some((folder) => path.startsWith(`${folder}/`));
/** A command that is given a folder may descend into it. */
const isAtOrAbove = (path: string): boolean =>
  serviceFolders.some((folder) => `${folder}/`.startsWith(join(path, '/')));

function findUnsafePaths(step: string): string[] {
  const paths = step.replace(/setpriv --reuid=wardline-[^|;&]*/g, '').match(/\/(?:run|var)\/[\w./-]+/g) ?? [];
  const makesFolder = /^ExecStartPre=\+install -d [\w /-]+$/.test(step);
  return paths.filter((path) => isInside(path) || (!makesFolder && isAtOrAbove(path)));
}

/** systemd itself opens the files of directives such as PIDFile= and LoadCredential= as root. */
function listRootSteps(content: string): string[] {
  const hasUser = /^User=/m.test(content);
  return content
    .split('\n')
    .filter((line) => !/^\s*#|^(?:ReadWritePaths|DirectoryNotEmpty)=/.test(line))
    .filter((line) => !hasUser || !/^Exec\w+=[-@:]*[\w/]/.test(line));
}

/**
 * The modules of root's programs that use files and may name a service's folder, how often they do, and why that is
 * safe. Use `runAsOwner` or the service's socket before you add one.
 */
const REVIEWED: Readonly<Record<string, string>> = {
  'firmware-config/preflight/check-main.ts (1)': 'changed-in-panel.ts reads as the owner',
  'firmware-config/preflight/read-host-facts.ts (2)': "root's own top folders",
  'ops/cli/recovery-kit.ts (2)': "the membership folder, which is root's",
  'ops/cli/speech.ts (4)': "a socket, and the models' folder, which is root's",
  'ops/hardware/linux-hardware.ts (2)': 'only the units of NUT use that folder, and they do not run as root',
  'ops/hardware/start-report.ts (1)': "root's own file in /run",
  'ops/console/read-facts.ts (3)': 'sockets, and the free space of the top folder',
  'ops/console/root-account.ts (3)': 'only tests that top folders exist',
  'ops/console/files.ts (2)': "root's own mount point and folder",
  'ops/console/local-store.ts (3)':
    'renames a top folder, deletes one that no service can write to, and otherwise acts as the owner',
  'ops/console/tang-menu.ts (1)': "root's own file in /run",
  'ops/console/vault-token.ts (1)': 'a socket; otherwise acts as the owner',
  'ops/host/file-settings.ts (1)': "reads a file in root's own folder, and follows no link",
  'ops/host/speech-pack.ts (1)': "makes links in root's own folders, and follows none",
  'ops/host/support-bundle.ts (1)': 'sockets',
  'ops/host/usage-monitor.ts (3)': 'a socket, and the free space of the top folders',
  'ops/host/witness-store.ts (4)':
    "writes to a folder that is root's on a witness, and reads only a Raft ID from rqlited's",
  'ops/init/packaged-machine.ts (4)':
    'sockets, a file in the config folder, and the PIN, which is written as the owner',
  'ops/init/setup-files.ts (3)': "root's own folders",
  'ops/membership/this-machine.ts (2)':
    "root's own top folder, and the node's folder before any service has run",
  'ops/membership/moved-vault.ts (1)': 'tests that a file exists; otherwise acts as the owner',
  'ops/membership/reload-keys.ts (2)': 'sockets',
  'ops/membership/repair-snapshot.ts (2)': 'reads and writes as the owner',
  'ops/network/change-files.ts (2)': "the top folder and the host service's folder, which are root's",
  'ops/settings/certificates.ts (4)': "files in root's config folder, and one that the node config names",
  'ops/settings/sign-in.ts (1)': "a file in root's config folder",
  'ops/settings/snmp.ts (2)':
    "only names them in a unit, whose commands all run as the agent's user, and which mounts a folder of root's",
  'ops/reset/copy-check.ts (7)': 'a socket; otherwise only lists and reads, and prints no content',
  'ops/reset/machine-reset.ts (2)': 'deletes without following links, once the services have stopped',
  'ops/upgrade/run-job.ts (1)': 'a socket',
};

function listRootModules(): Map<string, string> {
  const sources = new Map<string, string>();
  const paths = new Set([
    'ops/cli/main.ts',
    'ops/backup/share/share-main.ts',
    'ops/disks/move-main.ts',
    'ops/host/main.ts',
    'ops/init/main.ts',
    'firmware-config/preflight/check-main.ts',
  ]);
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const source = read(path).replace(/^import type [^;]*;/gm, '');
    sources.set(path, source);
    for (const [, name = ''] of source.matchAll(/(?:from |import\()'([.#][^']*)\.js'/g))
      paths.add(name.startsWith('#') ? `${name.slice(1)}.ts` : join(dirname(path), `${name}.ts`));
  }
  return sources;
}

/** Returns the names of the functions in firmware-config/paths that return a path in a service's folder. */
async function listServicePathFunctions(): Promise<string[]> {
  const names: string[] = [];
  for (const path of list('firmware-config/paths')) {
    const exported = (await import(`${projectRoot}/dist/${path.replace(/ts$/, 'js')}`)) as object;
    for (const [name, value] of Object.entries(exported)) {
      if (typeof value !== 'function') continue;
      const result = (value as (...args: unknown[]) => unknown)(nodes[0], 'admin');
      if (findUnsafePaths(JSON.stringify([result])).length > 0) names.push(name);
    }
  }
  return names;
}

spec("root's steps", (it) => {
  it("use no path in a service's folder: units, system files and the configs of root's daemons", () => {
    const named = services.flatMap(({ user, command }) => (user === 'root' ? command : []));
    const steps = rendered
      .filter(
        ({ path }) => !path.startsWith('/etc/wardline/') || /nftables/.test(path) || named.includes(path),
      )
      // The node config only names the top folders.
      .filter(({ path }) => !path.endsWith('/node.json'))
      .flatMap(({ content }) => listRootSteps(content));
    assert.ok(steps.some((step) => step.includes('vrrp_notify_fifo')));
    assert.equal([...new Set(steps.flatMap(findUnsafePaths))], []);
    assert.equal(rendered.map(({ path }) => path).filter(isInside), []);
    assert.equal(services.flatMap(({ writablePaths }) => writablePaths).filter(isInside), []);
  });

  it("use no path in a service's folder: the package's scripts and units", () => {
    const files = [
      ...list('ops/tooling/package/debian'),
      ...list('ops/tooling/package').filter((path) => !/(\.ts|debian)$/.test(path)),
    ];
    assert.equal(files.map(read).flatMap(listRootSteps).flatMap(findUnsafePaths), []);
  });

  it("are reviewed wherever one of root's programs names a service's folder", async () => {
    const daemons = services.filter(({ user }) => user === 'root').map(({ name }) => name);
    assert.equal([...new Set(daemons)], ['keepalived', 'host']);
    const functions = (await listServicePathFunctions()).join('|');
    const naming = new RegExp(
      `\\b(?:dataPath|${functions})\\(|paths\\.(?:data|run)\\b|\\$\\{(?:data|run)\\}|(?:/run|/var/lib)/wardline`,
      'g',
    );
    const found = [...listRootModules()].flatMap(([path, source]) => {
      const usesFiles =
        /node:fs|node:child_process|durable-file|write-rendered|replaceRendered|runCommand\(/.test(source);
      const count = source.match(naming)?.length ?? 0;
      return usesFiles && count > 0 ? `${path} (${String(count)})` : [];
    });
    assert.equal(found.toSorted(), Object.keys(REVIEWED).toSorted());
  });
});
