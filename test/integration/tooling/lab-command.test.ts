/**
 * Tests the lab commands as a user runs them: the built programs, their output, their exit codes and what they leave
 * behind.
 */
import { get, request } from 'node:https';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { run } from '#ops/tooling/lab/shell.js';
import { BoxTraces } from '#test/support/box/box-traces.js';
import { openOffice } from '#test/support/box/office-lan.js';
import { projectRoot } from '#test/support/project-files.js';
import { type Ended, RunningProgram } from '#test/support/running-program.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const LAB = join(projectRoot, 'artefacts/lab/lab-main.js');
const id = (letter: string): string => `t${letter}${String(systemRng().integer(0, 99_999))}`;
const [first, second, killed] = [id('a'), id('b'), id('k')];
const lan = `t${String(systemRng().integer(0, 99_999))}`;

const program = (...args: string[]): RunningProgram => new RunningProgram(process.execPath, [LAB, ...args]);

/** Starts a lab site that is stopped when the test ends, even if it fails. */
const start = (t: TestContext, ...args: string[]): RunningProgram =>
  program('start', ...args).endWith(t, 'SIGINT');

const lab = (...args: string[]): Promise<Ended> => program(...args).ended();

/** Tracks what each lab site leaves on the host. */
const traces = new Map([first, second, killed].map((boxId) => [boxId, new BoxTraces(boxId)]));
const leftOf = async (boxId: string): Promise<string> => ((await traces.get(boxId)?.find()) ?? []).join('\n');
const remember = async (boxId: string): Promise<void> => {
  assert.ok(((await traces.get(boxId)?.remember()) ?? 0) > 5, 'the lab site has namespaces');
};

function panelOf(program: RunningProgram): string {
  return /panel: (https:\S+)/.exec(program.output)?.[1] ?? '';
}

function askPanel(url: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const options = { agent: false, rejectUnauthorized: false };
    get(`${url}healthz`, options, (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (chunk: string) => (body += chunk));
      response.on('end', () => {
        resolve(`${String(response.statusCode)} ${body}`);
      });
    }).on('error', reject);
  });
}

/** Requests a demo login, or with a cookie the current session. Returns the status and body, and the new cookie. */
function requestSession(url: string, cookie?: string): Promise<{ text: string; cookie: string }> {
  const isLogin = cookie === undefined;
  const options = {
    method: isLogin ? 'POST' : 'GET',
    headers: isLogin ? { 'x-wardline': '1', 'content-type': 'application/json' } : { cookie },
    agent: false,
    rejectUnauthorized: false,
  };
  return new Promise((resolve, reject) => {
    request(`${url}api/session${isLogin ? '/demo' : ''}`, options, (response) => {
      let text = `${String(response.statusCode)} `;
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('end', () => {
        const cookies = (response.headers['set-cookie'] ?? []).map((line) => line.split(';')[0] ?? '');
        resolve({ text, cookie: cookies.filter((one) => !one.endsWith('=')).join('; ') });
      });
    })
      .on('error', reject)
      .end(isLogin ? JSON.stringify({ role: 'operations' }) : undefined);
  });
}

async function untilStatus(description: string, box: string, pattern: RegExp): Promise<void> {
  await waitFor(
    description,
    async () => {
      const { output } = await lab('status', '--box', box);
      return pattern.test(output) || notYet(output);
    },
    { deadlineMs: 15_000, intervalMs: 100 },
  );
}

/** Returns the host network settings that --attach could change. */
function hostNetwork(): Promise<string> {
  const settings = "sysctl -a 2>/dev/null | grep -E '^net.ipv[46].(conf|neigh|ip_forward)'";
  const commands = `ip -json link; ip -json -4 addr; ip -json route; nft list ruleset; ${settings}`;
  return run(['sh', '-c', commands], { clock });
}

const inOffice = (...args: string[]): Promise<string> =>
  run(['ip', 'netns', 'exec', lan, ...args], { clock }).then(
    () => 'answered',
    () => 'no answer',
  );

const REFUSED: readonly (readonly [words: readonly string[], output: RegExp])[] = [
  [['explode'], /^command: there is no command "explode"\. Use one of: status, kill/],
  [
    ['kill', 'z'],
    /^there is no node "z" in this box; it has a, b, d, v\. Specify one of the listed nodes\.\n$/,
  ],
  [['kill'], /^NODE: it is missing\. Usage: /],
  [['partition', 'a', 'nobody'], /^there is no node "nobody" in this box; it has a, b, d, v, phones/],
  [['partition', 'a', 'a'], /^B: "a" is specified for both sides\. Name another node\./],
  [['freeze', 'a', '--service', 'x'], /^--service: node a has no service "x"\. Name one of: redis-own/],
  [['kill-service', 'a', 'x'], /^SERVICE: node a has no service "x"\. Name one of: /],
  [['wan', '--place', 'moon', '--cut'], /^--place: there is no WAN to "moon"\. Name one of: dr\./],
  [['wan', '--loss', 'much'], /^--loss: "much" is not valid\. Specify percent from 0 to 100\./],
  [['power-on', 'a'], /^node a is already powered on\./],
];

spec('lab command line', { deadlineMs: 300_000 }, (it) => {
  it('runs two lab sites side by side, injects faults and leaves nothing behind after Ctrl-C', async (t) => {
    const [one, two] = [start(t, '--box', first), start(t, '--box', second)];
    // All processes of both sites start at once, which is slow on two cores and slower on a busy machine.
    await Promise.all([one, two].map((program) => program.shows(/Ctrl-C takes everything down/, 180_000)));

    for (const box of [first, second]) await remember(box);
    assert.match(one.output, /^ +\d+\.\d s {2}network: site 10\.77\.0\.0\/24/m);
    assert.match(one.output, /^ {2}node +a \(site\) +b \(site\) +d \(dr\)$/m);
    assert.match(one.output, /^ {2}rqlited +up +up +up\n {2}rtpengine +up +up +stopped$/m);
    assert.is.not(panelOf(one), panelOf(two));
    assert.match(await askPanel(panelOf(one)), /^200 .*"a"/);
    assert.match(await askPanel(panelOf(two)), /^200 /);
    assert.match(one.output, /click a demo account.*\n +one-time code [A-Z2-7-]+ /);
    const demo = await requestSession(panelOf(one));
    assert.match(demo.text, /^200 .*"state":"open".*"node":"a"/);

    assert.match((await lab('status')).output, /several boxes are running: /);
    const again = await lab('start', '--box', first);
    assert.is(again.code, 1);
    assert.match(again.output, new RegExp(`^box "${first}" is already running\\. Stop it with `));
    two.child.kill('SIGTERM');
    assert.is((await two.ended()).code, 0);
    assert.is(await leftOf(second), '');

    const answers = await Promise.all(REFUSED.map(([args]) => lab(...args, '--box', first)));
    for (const [index, [, output]] of REFUSED.entries()) {
      assert.is(answers[index]?.code, 1);
      assert.match(answers[index]?.output ?? '', output);
    }

    await one.shows(/DR site: started/, 60_000);
    await untilStatus('d has started completely', first, /^ {2}admin +up +up +up$/m);
    const does = async (lines: RegExp, ...args: string[]): Promise<void> => {
      const { code, output } = await lab(...args, '--box', first);
      assert.is(code, 0, output);
      assert.match(output, lines);
    };
    await does(
      /^no vrrp traffic passes from a to b\nundo: .* heal/,
      'partition',
      'a',
      'b',
      '--only',
      'vrrp',
      '--one-way',
    );
    await does(/^wan to dr: 40 ms one way, 2 % loss\n/, 'wan', '--delay', '40', '--loss', '2');
    await does(/^wan to dr: cut\n/, 'wan', '--cut');
    await does(/^the cable of node d is pulled/, 'unplug', 'd');
    await does(/cuts: a to b \(vrrp only\)\n {2}unplugged: d/, 'status');
    await does(/^the cable of node d is plugged in/, 'plug', 'd');
    await does(/^all partitions, pulled cables and WAN impairments are undone/, 'heal');
    await does(/wan to dr: 0 ms one way, 0 % loss\n {2}cuts: none/, 'status');
    await does(/^the data disk of node d is full/, 'fill-disk', 'd');
    await untilStatus('its disk is full', first, /disk .* 100 % used$/m);
    await does(/^the data disk of node d is free again/, 'free-disk', 'd');
    await does(/^rtpengine of node b was killed/, 'kill-service', 'b', 'rtpengine');
    await untilStatus('rtpengine of b is back', first, /^ {2}rtpengine +up +up, 1 restart +up$/m);
    const frozen = lab('freeze', 'd', '--for', '3000', '--box', first);
    await untilStatus('d does not answer', first, /^ {2}power +on +on +no answer$/m);
    assert.match((await frozen).output, /^node d was suspended for 3000 ms/);
    await does(/^redis-own of node d was suspended/, 'freeze', 'd', '--service', 'redis-own', '--for', '50');

    await does(/^node a has lost its power.*\nundo: .* power-on a/, 'kill', 'a');
    await untilStatus('b has both addresses', first, /^ {4}10\.77\.0\.11 +MASTER/m);
    assert.match(await askPanel(panelOf(one)), /^200 .*"b"/);
    for (const cookie of [demo.cookie, undefined])
      assert.match((await requestSession(panelOf(one), cookie)).text, /^200 .*"state":"open".*"node":"b"/);
    await does(/^node a is on again/, 'power-on', 'a');
    const json = JSON.parse((await lab('status', '--json', '--box', first)).output) as { box: string };
    assert.is(json.box, first);

    await remember(first);
    one.child.kill('SIGINT');
    one.child.kill('SIGINT');
    const { code, output } = await one.ended();
    assert.is(code, 0);
    assert.match(output, /box taken down\n$/);
    assert.is(await leftOf(first), '');
  });

  it('cleans up after a killed start on the next start, which attaches its addresses to a LAN', async (t) => {
    const victim = start(t, '--box', killed);
    // Midway through start-up: namespaces, directory and disks exist, and the nodes are booting.
    await victim.shows(/disks of/);
    await remember(killed);
    victim.child.kill('SIGKILL');
    await victim.ended();
    await waitFor('the kernel has terminated its processes', async () => {
      const processes = (await traces.get(killed)?.findProcesses()) ?? [];
      return processes.length === 0 || notYet(processes);
    });
    assert.match(await leftOf(killed), new RegExp(`wl-${killed}-hub`));

    await openOffice(t, clock, lan, ['10.77.0.130']);
    const before = await hostNetwork();
    const next = start(t, '--box', first, '--attach', lan);
    await next.shows(/Ctrl-C takes everything down/, 60_000);
    assert.match(next.output, new RegExp(`^ +\\d+\\.\\d s {2}box "${first}"; removed .*${killed}`, 'm'));
    assert.equal(await traces.get(killed)?.findNamed(), []);

    assert.not.match(next.output, /demo account/);
    assert.match(next.output, /one-time code [A-Z2-7-]+ /);
    assert.match((await requestSession(panelOf(next))).text, /^404 /);

    assert.match(next.output, new RegExp(`attached to ${lan}:`));
    assert.is(await inOffice('ping', '-c', '1', '-W', '2', '10.77.0.11'), 'answered');
    const connect = "require('net').connect(8443, '10.77.0.12', () => process.exit(0))";
    assert.is(await inOffice(process.execPath, '-e', connect), 'answered');
    // Only the service addresses are reachable from the LAN.
    assert.is(await inOffice('ping', '-c', '1', '-W', '1', '10.77.0.1'), 'no answer');

    await remember(first);
    assert.match((await lab('stop', '--box', first)).output, new RegExp(`^box "${first}" is taken down`));
    assert.is((await next.ended()).code, 0);
    assert.match(next.output, /detached from .*\n.*box taken down\n$/);
    assert.is(await leftOf(first), '');
    assert.is(await hostNetwork(), before);
  });

  it('leaves nothing behind after a double Ctrl-C or a closed stdout during start-up', async (t) => {
    const interrupted = start(t, '--box', first);
    const unread = start(t, '--box', second);
    await Promise.all([interrupted, unread].map((program) => program.shows(/disks of/)));
    for (const box of [first, second]) await remember(box);
    interrupted.child.kill('SIGINT');
    interrupted.child.kill('SIGINT');
    unread.child.stdout?.destroy();
    assert.is((await interrupted.ended()).code, 0);
    assert.match(interrupted.output, /box taken down\n$/);
    assert.is((await unread.ended()).code, 0);
    for (const box of [first, second]) assert.is(await leftOf(box), '');
    assert.match((await lab('status', '--box', first)).output, /^--box: there is no box /);
  });
});
