import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { describeFiles, type MachineFiles } from '#ops/settings/file-settings.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { cases } from '#test/support/cases.js';
import { parseExampleCalls } from '#test/support/example-calls.js';

const site = parseSite(exampleSite());
const { telephony } = parseExampleCalls(site);
const FILES: MachineFiles = {
  site,
  telephony,
  node: parseNode({ version: 1, nodeId: 'a' }),
  network: { dnsServers: [], timeServers: [], openings: [] },
  ups: { kind: 'none', delayMinutes: 5 },
};

const linesOf = (files: MachineFiles): string[] =>
  Object.entries(describeFiles(files)).flatMap(([file, texts]) =>
    Object.entries(texts as Record<string, string>).map(([name, text]) => `${file} ${name} = ${text}`),
  );

cases(
  "the description of a machine's files",
  (change: Partial<MachineFiles>) =>
    linesOf({ ...FILES, ...change }).filter((line) => !linesOf(FILES).includes(line)),
  [
    [
      'has the retention of CDRs',
      { site: { ...site, records: { keepYears: 41 } } },
      ['siteFile records.keepYears = 41'],
    ],
    [
      'has the exceptions of the outbound rule',
      { site: { ...site, outboundExceptions: [{ port: 80, address: '10.0.0.1' }] } },
      ['siteFile outboundExceptions = {address: 10.0.0.1, port: 80}'],
    ],
    ['has the realm', { telephony: { ...telephony, realm: 'ward' } }, ['telephonyFile realm = ward']],
    [
      'has no secret, and nothing that the store has',
      { telephony: { ...telephony, sharedSecret: 'x', trunks: [] } },
      [],
    ],
    [
      'has the time server of the setup',
      { timeServer: 'ntp.example' },
      ['machine network = timeServers: ntp.example'],
    ],
    [
      'has a hardware token',
      { site: { ...site, vaults: [{ id: 'a', location: 'site', module: '/hsm.so' }] } },
      ['machine token = module: /hsm.so'],
    ],
    ['has Tang, also while it is silent', { unlocking: 'tangSilent' }, ['machine unlocking = tang']],
    ['leaves out the TPM, which every installation enrols', { unlocking: 'tpmUnlocks' }, []],
    ['has a speech server', { speechServer: 'wss://asr' }, ['machine speechServer = wss://asr']],
  ],
);
