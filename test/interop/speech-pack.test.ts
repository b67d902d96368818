/**
 * A real speech pack on machines that are installed from the package, and have no route to the Internet. The callers are
 * synthetic: they speak with the voice of the prompts.
 * @needs root programs prompts pages
 */
import { existsSync } from 'node:fs';
import { copyFile, writeFile } from 'node:fs/promises';
import process from 'node:process';
import { socketClient } from '#cluster/base/contract.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import { DEMO_PHONE_FLAG } from '#cluster/contracts/demo-phone.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import { BUNDLED_PACK } from '#firmware-config/paths/speech-files.js';
import type { GoLiveResult } from '#ops/drill/go-live-contract.js';
import { readChunk, signPackFile, writePackFile } from '#ops/speech/pack-file.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import type { DemoHisContract } from '#ops/tooling/lab/his/his-contract.js';
import { demoInterface } from '#ops/tooling/lab/his/lab-his.js';
import { LAB_PROGRAMS } from '#ops/tooling/lab/lab-programs.js';
import { inNamespace, run } from '#ops/tooling/lab/shell.js';
import {
  DEMO_SMS_LOGIN,
  DEMO_SMS_PORT,
  type SmsCentreContract,
} from '#ops/tooling/lab/sms/sms-centre-contract.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import {
  clock,
  ContainerSite,
  ROUTER_ADDRESS,
  type BuiltPackage,
} from '#test/support/containers/container-site.js';
import type { Container } from '#test/support/containers/container.js';
import { ANSWERS, Operator, PARTNER, SLOW } from '#test/support/containers/operator.js';
import { SIGNING_KEY } from '#test/support/containers/package-cache.js';
import { startCarrier } from '#test/support/containers/telephones.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { speakMandarin } from '#test/support/speech/clips.js';
import { withPauses } from '#test/support/speech/sounds.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

/** Delete it to have it made again. */
const PACK = `${projectRoot}/artefacts/speech/whisper-small.pack`;
const MAIN_NUMBER = '+861065129000';
const PATIENT = demoPatient(0);
const SOON = { deadlineMs: 45_000, intervalMs: 300 };

spec('a site with the speech pack and no network', { deadlineMs: 400_000 }, (it, before) => {
  let site: ContainerSite;
  let built: BuiltPackage;
  let a: Container;
  let farm: UaFarm;
  let operator: Operator;

  function untilHearing(...nodeIds: readonly string[]): Promise<unknown> {
    const probe = async () => {
      const { nodes } = await operator.call('GET /api/speech');
      const ready = nodes.flatMap(({ nodeId, state }) => (state === 'ready' ? nodeId : []));
      return (
        ready.join() === nodeIds.join() ||
        notYet(JSON.stringify([nodes, await operator.call('GET /api/speech/pack')]))
      );
    };
    return waitFor(`speech runs on: ${nodeIds.join()}`, probe, { ...SLOW, deadlineMs: 200_000 });
  }

  async function say(call: string, text: string): Promise<void> {
    await farm.command({ do: 'say', call, audio: withPauses(await speakMandarin(text)).toString('base64') });
  }

  async function checkGoLive(): Promise<string> {
    const { lines } = JSON.parse(await a.run('wardline doctor --json; true')) as GoLiveResult;
    return JSON.stringify(lines.find(({ id }) => id === 'speech'));
  }

  /** The seat belongs only to the emergency department, so no ordinary call to the main number rings it. */
  async function staffEmergencySeat(extension: string): Promise<void> {
    const departments = ['emergency'];
    const { user, password } = await operator.call('POST /api/phones', {
      extension,
      media: 'rtp',
      departments,
      takesEmergencies: true,
    });
    const agent = { name: 'Nurse', pin: '4831', departments, skills: [], language: 'zh' };
    await operator.call('POST /api/staff/agents/:agentId', agent, '1000');
    await farm.open({
      agent: extension,
      user,
      password: password ?? '',
      address: ROUTER_ADDRESS,
      server: { address: ANSWERS.serviceAddress, port: 5060 },
      policy: { kind: 'answer', afterMs: 0 },
    });
    await waitFor(
      'the phone is registered',
      async () => (await farm.register(extension, 3600)) === 200,
      SOON,
    );
    const logIn = async () => {
      const login = await farm.call(extension, '*11*1000*4831#');
      await waitFor('the login has ended', async () => (await farm.report(login)).endedBy, SOON);
      return (await operator.call('GET /api/live')).seats.some(({ agentId }) => agentId === '1000');
    };
    await waitFor('the nurse is logged in', logIn, SOON);
  }

  async function connectHis(t: TestContext) {
    const [path, host, port] = [`${site.folder}/his.sock`, ROUTER_ADDRESS, HL7_PORTS.min];
    const own = { host, port, targets: [{ host: ANSWERS.serviceAddress, port }], timeZone: 'Asia/Shanghai' };
    const [program, ...args] = inNamespace(site.router, [
      process.execPath,
      LAB_PROGRAMS.his,
      path,
      JSON.stringify(own),
    ]);
    await new RunningProgram(program, args).endWith(t, 'SIGKILL').shows(/ready/);
    await operator.call('POST /api/his/interfaces', { config: demoInterface(host), version: 0 });
    const { settings, version } = await operator.call('GET /api/sms/settings');
    const gateway = { kind: 'smpp', host, port: DEMO_SMS_PORT, ...DEMO_SMS_LOGIN };
    await operator.call('POST /api/sms/settings', {
      ...settings,
      version,
      gateway,
      isEnabled: true,
      signature: '示范医院',
    });
    const his = socketClient<DemoHisContract & SmsCentreContract>({ path, deadlineMs: 30_000, clock });
    await waitFor(
      'the site has the patient',
      () => his('feed', { patients: 1 }).then(() => true, notYet),
      SOON,
    );
    return his;
  }

  before({ deadlineMs: 1_500_000 }, async (t) => {
    const make = [`${projectRoot}/artefacts/programs/wardline.js`, 'speech', 'pack', PACK];
    if (!existsSync(PACK))
      await run([process.execPath, ...make, '--recogniser', 'whisper-small'], { clock, deadlineMs: 900_000 });
    site = await ContainerSite.start();
    t.defer(() => site.stop());
    built = await site.buildPackage();
    a = await site.addMachine('a', '10.77.0.1', built);
    // The image and the offline bundle do the same.
    await copyFile(PACK, `${site.folder}/shared/speech.pack`);
    await a.run(`install -D -m 644 /mnt/speech.pack ${BUNDLED_PACK}`);
    await assertRejects(site.runInRouter(['ip', 'route', 'get', '192.0.2.1']), /unreachable/);
    farm = await startCarrier(site);
    t.defer(() => farm.stop());
    operator = await Operator.initialise(site, a);
    await staffEmergencySeat('8000');
    await untilHearing('a');
  });

  it('rings an emergency seat when a caller of the main number says 胸痛', async () => {
    const call = await farm.call('carrier', MAIN_NUMBER, '+8613800000001');
    await waitFor('the menu plays', async () => (await farm.report(call)).audio.received > 50, SOON);
    const findRung = async () => (await farm.calls('8000')).find(({ isIncoming }) => isIncoming);
    assert.is(await findRung(), undefined);
    await say(call, '孩子今天胸痛已经半天');
    await waitFor(
      'the nurse hears the caller',
      async () => ((await findRung())?.audio.received ?? 0) > 175,
      SOON,
    );
    await farm.command({ do: 'hangUp', call });
    assert.match(JSON.stringify(await operator.call('GET /api/triage/model')), 'ready');
  });

  it('takes a spoken booking to the HIS', async (t) => {
    const his = await connectHis(t);
    const { config } = (await operator.call('GET /api/routing')).status!;
    const numbers = config.numbers.map((rule) =>
      rule.number === MAIN_NUMBER ? { ...rule, flowId: 'hospital' } : rule,
    );
    const { version } = await operator.call('POST /api/routing/versions', { config: { ...config, numbers } });
    await operator.call('POST /api/routing/versions/:version/activate', undefined, String(version));
    // With this flag call control tells what it has asked, which a synthetic caller cannot hear.
    await a.run(
      `sed -i '/^ExecStart=/s/$/ ${DEMO_PHONE_FLAG}/' "$(systemctl show -P FragmentPath wardline-calls)" &&
       systemctl daemon-reload && systemctl restart wardline-calls`,
    );
    const path = a.pathOf('/run/wardline/calls/admin.sock');
    const control = socketClient<CallControlContract>({ path, deadlineMs: 10_000, clock });
    const isBack = async () => {
      const { isEngineConnected, speech } = await control('status');
      return isEngineConnected && speech?.status?.state === 'ready';
    };
    await waitFor('call control is back', isBack, SOON);
    const untilSaid = (prompt: string) => {
      const probe = async () => {
        const said = JSON.stringify(await control('demoCaption'));
        return said.includes(prompt) || notYet(said);
      };
      return waitFor(`the IVR says ${prompt}`, probe, SOON);
    };
    const findCode = async () =>
      /\d{6}/.exec((await his('smsReceived')).at(-1)?.text ?? '')?.[0] ?? notYet('');

    const call = await farm.call('carrier', MAIN_NUMBER, PATIENT.phones[0]);
    await waitFor('the greeting plays', async () => (await farm.report(call)).audio.received > 10, SOON);
    await untilSaid('ivrAssistant');
    await say(call, '我想预约明天上午心内科的门诊');
    await untilSaid('assistant-askSlot');
    await say(call, '第一个就可以');
    await untilSaid('ivrEnterPhone');
    await farm.command({ do: 'press', call, keys: `#${PATIENT.birthDate}` });
    await untilSaid('ivrEnterCode');
    await farm.command({ do: 'press', call, keys: await waitFor('the code has arrived', findCode, SOON) });
    await untilSaid('assistant-readBackBook');
    await untilSaid('assistant-choiceConfirm');
    await say(call, '好的，可以');
    await untilSaid('assistant-booked');
    await farm.command({ do: 'hangUp', call });
    const bookings = (await his('received')).filter(({ type }) => type === 'SRM^S01');
    assert.equal(
      bookings.map(({ patientId }) => patientId),
      [PATIENT.id],
    );
  });

  it('refuses a pack that the runtime cannot load, and still passes the go-live line', async (t) => {
    const [folder, file] = [makeFolder(t), `${site.folder}/bad.pack`];
    await writeFile(`${folder}/model.int8.onnx`, t.rng.bytes(5000));
    await writeFile(`${folder}/tokens.txt`, '<unk> 0\n');
    await writePackFile(
      file,
      (['recogniser', 'encoder'] as const).map((part) => ({ part, folder, name: 'bad', licence: '-' })),
    );
    await signPackFile(file, SIGNING_KEY);
    await operator.call('PUT /api/speech/pack/upload', {
      offset: 0,
      base64: (await readChunk(file, 0)).toString('base64'),
    });
    await operator.call('POST /api/speech/pack', await operator.call('POST /api/speech/pack/upload/finish'));
    const isRefused = async () =>
      (await operator.call('GET /api/speech/pack')).installation?.state === 'failed';
    await waitFor('the pack is refused', isRefused, SOON);
    assert.match(await checkGoLive(), /"passed".*heard chest pain/);
  });

  it('copies the pack to a node that joins later, and stops both when the site declines', async () => {
    await operator.join(await site.addMachine('b', '10.77.0.2', built), PARTNER);
    await untilHearing('a', 'b');
    for (const [text, isEmergency] of [
      ['爸爸突然昏迷怎么办', true],
      ['我想预约明天的门诊', false],
    ] as const) {
      const results = await operator.call('POST /api/speech/test', { text });
      assert.equal(
        results.map(({ result }) => result?.isEmergency),
        [isEmergency, isEmergency],
        JSON.stringify(results),
      );
    }
    await operator.call('POST /api/speech/decision', { isDeclined: true });
    await untilHearing();
    assert.match(await checkGoLive(), /"passed".*has been declined/);
  });
});
