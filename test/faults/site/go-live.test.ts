/**
 * Runs `wardline doctor` on a lab site that is new, then prepared, then broken for real. Four lines cannot pass here:
 * lab machines have no time service, the lab's rqlited is the faulty build from npm, there is no backup target, and the
 * drills would take minutes. test/contract/site/go-live.test.ts covers those.
 */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { DAY_MS } from '#cluster/base/durations.js';
import { issueCertificate } from '#firmware-config/secrets/cluster-ca.js';
import type { GoLiveResult } from '#ops/drill/go-live-contract.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import type { ApprovalKeyView } from '#web-admin/features/recording/keys/schemas.js';
import { wardline } from '#test/support/backup/backup-commands.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { clock, LAN, makeTestBox, NODE_ADDRESSES, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { checkPhone } from '#test/support/phones/installer.js';
import type { PanelSession } from '#test/support/site/panel-session.js';
import { MAIN_NUMBER, StorySite, type ConnectedCall } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 60_000, intervalMs: 1000 };
const RECEIVER_URL = `http://${LAN}.30:8099`;
/** A webhook receiver, which prints the number of test alerts when it is asked to stop. */
const RECEIVER = `
  let tests = 0;
  require('node:http').createServer(async (request, response) => {
    if ((await require('node:stream/consumers').text(request)).includes('alertTest')) tests += 1;
    response.end(() => request.url === '/stop' && (console.log(tests), process.exit()));
  }).listen(8099);`;
const LAB_LIMITS = {
  clock: 'untested CLOCK_UNKNOWN',
  store: 'failed STORE_FAULTY',
  backup: 'failed NO_BACKUP_TARGET',
  drill: 'failed NO_DRILL',
};

/** Returns the state and the codes of each line that has not passed. */
function summarise({ lines }: GoLiveResult): Readonly<Record<string, string>> {
  return Object.fromEntries(
    lines
      .filter(({ state }) => state !== 'passed')
      .map(({ id, state, problems }) => {
        const codes = new Set(problems.map(({ code }) => code.replace('GO_LIVE_', '')));
        return [id, [state, ...codes].join(' ')];
      }),
  );
}

spec('the go-live check in the lab', { deadlineMs: 150_000 }, (it, before) => {
  const { box } = makeTestBox({ isManaged: true, isAllDay: true, hasDemoLogin: true, site: RELAXED_TIMERS });
  let site: StorySite;
  let operator: PanelSession;
  let call: ConnectedCall;
  let received: Promise<string>;

  const doctor = async (node: string) =>
    JSON.parse(await wardline(box, node, 'doctor', '--json')) as GoLiveResult;
  const runOn = async (host: string, ...command: string[]) =>
    run(diesWithParent(await box.commandOn(host, command)), { clock });
  const textOf = ({ lines }: GoLiveResult): string =>
    lines.flatMap(({ problems }) => problems.map(({ text }) => text)).join('\n');

  async function assertUndisturbed(): Promise<void> {
    const incoming = (await site.lab.phones.allCalls()).filter(({ isIncoming }) => isIncoming);
    assert.equal(
      incoming.map(({ id }) => id),
      [call.agentLeg],
    );
    await site.lab.waitForTwoWayAudio(call.caller, call.agent);
  }

  before(async (t) => {
    site = new StorySite(box, await CallLab.start(t, box));
    await site.lab.openCarrier({ policy: { kind: 'return' } });
    operator = await site.panel('operations');
  });

  it('tells a new site what is missing, exits with 1, and leaves a signed report', async () => {
    const script = '"$@"; echo "exit $?"';
    const command = ['sh', '-c', script, 'sh', ...(await box.wardlineCommand('a')), 'doctor'];
    const output = await run(diesWithParent(command), { clock, deadlineMs: 120_000 });
    for (const expected of [
      /^ok +Nodes$/m,
      /^FAILED +Trunks\n +Trunk backup does not answer node a\./m,
      /Panel: https:\/\/10\.77\.0\.1:8443\/#\/trunks\n +Guide: \/\S*docs\/administrator\/go-live\.md#trunks$/m,
      /^FAILED +Phones\n +These phones are not registered: 8001, /m,
      /No emergency seat would ring for \+861065129120/,
      /was not called over trunk main/,
      /^NOT TESTED +Clock$/m,
      /^FAILED +Store\n +Machine a runs rqlited 8,/m,
      /There is no backup of the last two days/,
      /Speech recognition is not running on node a/,
      /No recovery kit/,
      /key vault v knows 0/,
      /No alert channel is enabled/,
      /“Node failover” has not been run/,
      /^Not ready: .*\n.*\nexit 1$/m,
    ])
      assert.ok(expected.test(output), `${String(expected)} in\n${output}`);

    const [latest] = await operator.get<readonly { operationId: string }[]>('operations?kind=goLive');
    const file = `${await box.rootOf('a')}/var/lib/wardline/report`;
    for (const name of ['report.json', 'report.pdf?language=zh']) {
      await writeFile(
        file,
        await waitFor(name, () => operator.download(`operations/${latest!.operationId}/${name}`), SLOW),
      );
      const verify = ['report', 'verify', '/var/lib/wardline/report', '--ca', '/etc/wardline/pki/ca.pem'];
      assert.match(await wardline(box, 'a', ...verify), /^Valid/);
    }
  });

  it('passes the lines that have been prepared, during a call and without ringing a phone', async () => {
    await site.lab.openCarrier(
      { agent: 'backup', user: 'backup', port: 5070, policy: { kind: 'return' } },
      'b',
    );
    const phone = await site.registerPhone('8002', 'b');
    assert.is((await checkPhone(site.lab, { id: 'seat-8002', phone, panel: operator })).state, 'passed');
    await site.lab.phones.command({ do: 'forgetEnded' });
    call = await site.answer(await site.logInAgent('8005'), await site.dial(MAIN_NUMBER, '13800137402'));
    await site.logInAgent('8001');
    for (const number of [3, 4, 6, 7, 8, 9, 10, 11, 12])
      await site.registerPhone(String(8000 + number), number % 2 === 0 ? 'b' : 'a');
    for (const trunk of ['main', 'backup'])
      await operator.post('test-calls', { number: '+861065129120', trunk });

    received = box.runIn('his', [process.execPath, '-e', RECEIVER], 600_000).catch(String);
    const channel = { name: 'Duty', language: 'en', severity: 'critical', isEnabled: true };
    await operator.post('alert-channels', {
      ...channel,
      kind: 'webhook',
      url: RECEIVER_URL,
      secret: 'a long shared secret',
    });

    await RecordingClient.open(box, site.addressOf('a'));
    await waitFor(
      'both vaults have pinned both keys',
      async () => {
        const keys = await operator.get<readonly ApprovalKeyView[]>('approval-keys');
        const states = keys.flatMap(({ vaults }) => vaults.map(({ state }) => state));
        return states.filter((state) => state === 'pinned').length === 4 || notYet(states);
      },
      SLOW,
    );

    assert.match(await wardline(box, 'a', 'backup', 'create'), /: passed/);
    await writeFile(`${await box.rootOf('a')}/var/lib/wardline/passphrase`, 'correct horse battery staple');
    await wardline(
      box,
      'a',
      'backup',
      'save-kit',
      '/var/lib/wardline/kit',
      '--passphrase-file',
      '/var/lib/wardline/passphrase',
    );

    await operator.post('speech/decision', { isDeclined: true });
    const result = await doctor('b');
    assert.equal(summarise(result), LAB_LIMITS, textOf(result));
    await assertUndisturbed();
  });

  it('names each part that has been broken', async () => {
    const { phones, trunk } = site.lab;
    await wardline(box, 'a', 'drain', 'b');
    await trunk.command({ do: 'policy', agent: 'carrier', policy: { kind: 'return', deafness: 'toCalled' } });
    await phones.command({ do: 'policy', agent: '8007', policy: { kind: 'vanish' } });
    await phones.register('8009', 0);
    const { certificate } = issueCertificate(box.ca, 'business.d', clock.wallMs() - 820 * DAY_MS);
    await writeFile(`${await box.rootOf('d')}/etc/wardline/pki/business.pem`, certificate);
    await runOn('v', 'nft', 'flush', 'ruleset');
    await writeFile(`${await box.rootOf('b')}/etc/wardline/nftables.conf`, '');
    await wardline(box, 'v', 'vault', 'lock');
    await box.runIn('his', ['curl', '-s', `${RECEIVER_URL}/stop`]);
    assert.is((await received).trim(), '3', 'each node has delivered one test alert');
    for (const node of Object.keys(NODE_ADDRESSES)) {
      const folder = `${await box.rootOf(node)}/var/lib/wardline/admin/backups`;
      for (const name of (await readdir(folder)).filter((one) => one.endsWith('.gpg')))
        await writeFile(`${folder}/${name}`, (await readFile(`${folder}/${name}`)).fill(0, 200, 300));
    }

    const result = await doctor('a');
    const text = textOf(result);
    assert.equal(
      summarise(result),
      {
        ...LAB_LIMITS,
        nodes: 'failed NODE_DRAINING',
        phones: 'failed PHONES_SILENT PHONES_UNREGISTERED',
        emergency: 'failed TEST_CALL_FAILED',
        certificates: 'failed CLUSTER_CERTIFICATE',
        firewall: 'failed FIREWALL_CHANGED FIREWALL_FAILED',
        backup: 'failed BACKUP_UNUSABLE NO_BACKUP_TARGET',
        custodians: 'failed VAULT_SEALED',
        alerts: 'failed ALERT_UNDELIVERED',
        alarms: 'failed ALARM',
      },
      text,
    );
    for (const expected of [
      /do not answer: 8007\./,
      /not registered: 8009\./,
      /over trunk main failed: No inbound audio/,
      /machine d .*: business\.pem\./,
      /machine v were removed or changed/,
      /machine b cannot be loaded/,
      /Key vault v is locked/,
      /“Duty”\. Cannot connect/,
    ])
      assert.match(text, expected);
    await assertUndisturbed();
  });
});
