/** The console's entries for this machine's services, and for the settings that only root may change. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { callRpc } from '#cluster/base/local-rpc.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import { pkiFolder } from '#firmware-config/paths/recording-files.js';
import { unitName } from '#firmware-config/render/systemd-unit.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { replaceRendered } from '../membership/apply.js';
import { replaceSite } from '../membership/replace-site.js';
import { RELEASE_KEYS_FILE } from '../release/release.js';
import { parseReleaseKeys } from '../release/signature.js';
import { printable, readMember, refusal, type Dialog } from './dialog.js';
import { saveFile, withChosenFile } from './files.js';
import type { MenuEntry } from './session.js';
import { changeSettings, listSettings } from './site-settings.js';

const PAGE_ROWS = 22;
const PEM = ['.pem', '.crt'];

/** A text console cannot scroll back. */
async function showPages(dialog: Dialog, lines: readonly string[]): Promise<void> {
  const rows = lines.flatMap((line) => printable(line).match(/.{1,79}/g) ?? []);
  do dialog.terminal.print(...rows.splice(0, PAGE_ROWS));
  while (rows.length > 0 && (await dialog.ask('Enter for more, or 0 to stop')) === '');
}

async function listServices(): Promise<readonly string[]> {
  const { site, node } = await readMember();
  return planServices(site, node).map(({ name }) => name);
}

function askService(dialog: Dialog, names: readonly string[]): Promise<string> {
  dialog.terminal.print(names.join(', '));
  return dialog.ask('Service', new RegExp(`^(?:${names.join('|')})$`));
}

async function showLog(dialog: Dialog): Promise<void> {
  const services = await listServices().catch(() => []);
  const name = await askService(dialog, [...services, 'setup', 'upgrade', 'console', 'system']);
  const others: Readonly<Record<string, string>> = {
    console: '--identifier=wardline-console',
    system: '--priority=warning',
  };
  const filter = others[name] ?? `--unit=${unitName(name)}`;
  const log = await dialog.run('journalctl', filter, '--reverse', '--lines=500', '--no-hostname');
  await showPages(dialog, ['Newest first:', ...log.split('\n')]);
}

async function restartService(dialog: Dialog): Promise<void> {
  const name = await askService(dialog, await listServices());
  await dialog.confirm('Calls may be interrupted.');
  await dialog.restart(unitName(name));
  dialog.terminal.print('Restarted.');
}

async function changeSite(dialog: Dialog): Promise<void> {
  const { site, node } = await readMember();
  if (!site.nodes.some(({ id, role }) => id === node.nodeId && role === 'full'))
    throw refusal('Use the console of a node that has a panel.');
  const settings = listSettings(parseSite(site));
  dialog.terminal.print(...[...settings].map(([name, value]) => `${name.padEnd(32)}${value}`));
  const names = new RegExp(`^(?:${[...settings.keys()].join('|')})?$`);
  const changes = new Map<string, string>();
  for (;;) {
    const name = await dialog.ask('Setting to change, or Enter to finish', names);
    if (name === '') break;
    changes.set(
      name,
      await dialog.ask(name === 'outboundExceptions' ? 'All of them, as ADDRESS:PORT' : 'New value'),
    );
  }
  if (changes.size === 0) return;
  changeSettings(parseSite(site), changes);
  await dialog.confirmByName(
    ...[...changes].map(([name, value]) => `${name}: ${settings.get(name) ?? ''} -> ${value}`),
    ...(changes.has('records.keepYears') ? ['Call records that are older will be deleted.'] : []),
    'The services restart on ALL machines, and calls in progress may be dropped.',
  );
  // The panel may have changed the site during the questions.
  await replaceSite(node, changeSettings(parseSite((await readMember()).site), changes));
  dialog.wardline('apply');
}

async function changeLogLevel(dialog: Dialog): Promise<void> {
  const logLevel = await dialog.choose('Log level', ['debug', 'info', 'warn', 'error'], (level) => level);
  await dialog.confirm("This machine's services restart, so drain it first.");
  const { node } = await readMember();
  await replaceRendered({
    path: `${node.paths.config}/node.json`,
    content: JSON.stringify({ ...node, logLevel }),
  });
  dialog.wardline('apply');
}

async function installReleaseKeys(dialog: Dialog): Promise<void> {
  const file = await withChosenFile(dialog, 'the release keys', PEM, (path) => readFile(path));
  const keys = parseReleaseKeys(file.toString());
  if (keys.length === 0) throw refusal('The file has no Ed25519 public key.');
  await dialog.confirmByName(
    `SHA-256: ${createHash('sha256').update(file).digest('hex')}`,
    "Compare it with the vendor's checksum. This machine will install the releases that these keys sign, and no others.",
  );
  const content = keys.map((key) => key.export({ format: 'pem', type: 'spki' })).join('');
  await replaceRendered({ path: `${DEFAULTS.paths.config}/${RELEASE_KEYS_FILE}`, content });
  dialog.terminal.print('The keys are installed. Repeat this on every machine.');
}

async function chooseSpeechServer(dialog: Dialog): Promise<boolean> {
  const url = await dialog.ask('URL of the FunASR server, or "none"', /^(?:wss?:\/\/\S+|none)$/);
  if (url === 'none') return dialog.wardline('speech', 'stop-funasr');
  const use = (...options: readonly string[]): boolean =>
    dialog.wardline('speech', 'use-funasr', url, ...options);
  return url.startsWith('wss:') &&
    (await dialog.askYes('Is its certificate self-signed, or from a private CA?'))
    ? withChosenFile(dialog, 'that certificate or CA', PEM, (path) => use(`--ca=${path}`))
    : use();
}

async function freeSpace(dialog: Dialog): Promise<void> {
  await dialog.confirm("This deletes Debian's package cache, and all but 50 MB of the system log.");
  await dialog.run('apt-get', 'clean');
  await dialog.run('journalctl', '--rotate', '--vacuum-size=50M');
  dialog.terminal.run([
    'df',
    '--human-readable',
    '--local',
    '--exclude-type=tmpfs',
    '--exclude-type=devtmpfs',
  ]);
}

/** A browser offers no way past a revoked certificate, so the panel itself cannot remove it. */
async function removePanelCertificate(dialog: Dialog): Promise<void> {
  await dialog.confirm('The panel of every node restarts with the self-signed certificate.');
  await callRpc({
    path: hostFiles((await readMember()).node).socket,
    method: 'changeSetting',
    params: { name: 'panelCertificate', value: null },
    deadlineMs: 10_000,
    clock: dialog.clock,
  });
  dialog.terminal.print('In a minute, open the panel by its IP address.');
}

export function listMaintenanceMenu(dialog: Dialog): readonly MenuEntry[] {
  return [
    { title: 'Logs', run: () => showLog(dialog) },
    { title: 'Restart a service', run: () => restartService(dialog) },
    {
      title: 'Apply the configuration again',
      run: () =>
        dialog.confirm('Services whose files have changed restart.').then(() => dialog.wardline('apply')),
    },
    { title: 'Free disk space', run: () => freeSpace(dialog) },
    { title: 'Site settings', run: () => changeSite(dialog) },
    { title: 'Log level', run: () => changeLogLevel(dialog) },
    { title: 'Release keys', run: () => installReleaseKeys(dialog) },
    { title: 'Speech server', run: () => chooseSpeechServer(dialog) },
    {
      title: 'Save the CA certificate',
      run: () =>
        saveFile(dialog, 'ca', 'pem', async () => readFile(`${pkiFolder((await readMember()).node)}/ca.pem`)),
    },
    { title: "Remove the panel's certificate", run: () => removePanelCertificate(dialog) },
    { title: 'Will it come back by itself?', run: () => dialog.wardline('start-check') },
    { title: 'Hardware events', run: () => dialog.terminal.run(['ipmitool', 'sel', 'elist', 'last', '20']) },
  ];
}
