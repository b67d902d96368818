/** Every kind of SMS, with its longest values, through providers that are as strict as their documents. */
import { randomUUID } from 'node:crypto';
import { composeText } from '#appliance/business/channels/sms/compose-sms.js';
import {
  addCallbackToken,
  listMessages,
  readRefusedTemplates,
  readSmsSettings,
  saveSmsSettings,
  smsSettings,
} from '#appliance/business/channels/sms/index.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import type { CatalogueRow } from '#appliance/business/channels/sms/schemas.js';
import { describeCatalogue, listEntries } from '#appliance/business/channels/sms/template-catalogue.js';
import { RealClock } from '#cluster/base/clock.js';
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CLOUD_ACCOUNT, CLOUD_SIGNATURE } from '#ops/tooling/lab/sms/cloud-account.js';
import { CloudSmsProvider } from '#ops/tooling/lab/sms/cloud-sms-provider.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { CMPP_LOGIN, CmppCentre } from '#test/support/business/cmpp-centre.js';
import { HOUR_MS, SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { notYet, waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const LINK = { publicUrl: 'https://m.hospital.example' };
const TENCENT = {
  kind: 'tencent',
  account: 'a',
  secret: 's',
  appId: '1400',
  region: 'ap-guangzhou',
} as const;

interface Provider {
  readonly gateway: SmsGatewaySettings;
  /** Takes the texts as they are pasted into the provider's console. */
  readonly approve: (texts: ReadonlyMap<string, string>) => void;
  readonly listReceived: () => readonly string[];
}

let store: StorePort;

async function openAliyun(t: TestContext): Promise<Provider> {
  const cloud = new CloudSmsProvider(new RealClock());
  t.defer(() => cloud.close());
  return {
    gateway: { ...CLOUD_ACCOUNT, url: `http://${HOST}:${await cloud.listen(HOST, 0)}` },
    approve: (texts) =>
      (cloud.templates = [...texts].map(([providerId, text]) => ({
        providerId,
        text: text.replaceAll('${', '{'),
      }))),
    listReceived: () => cloud.smsReceived().map(({ text }) => text),
  };
}

/** Source: cloud.tencent.com/document/product/382/13301, and the error codes of SendSms. */
async function openTencent(t: TestContext): Promise<Provider> {
  let approved: ReadonlyMap<string, string> = new Map();
  const received: string[] = [];
  const send = ({
    TemplateId,
    TemplateParamSet: values,
  }: {
    TemplateId: string;
    TemplateParamSet: string[];
  }) => {
    const template = approved.get(TemplateId);
    if (template === undefined) return 'FailedOperation.TemplateIncorrectOrUnapproved';
    if (values.length !== new Set(template.match(/\{\d+\}/g)).size)
      return 'FailedOperation.TemplateParamSetNotMatchApprovedTemplate';
    if (values.some(({ length }) => length > 6)) return 'InvalidParameterValue.TemplateParameterLengthLimit';
    received.push(`【${CLOUD_SIGNATURE}】${template.replaceAll(/\{(\d+)\}/g, (_, at) => values[at - 1]!)}`);
    return 'Ok';
  };
  const { url } = await serveHttp(t, ({ body }) => ({
    body: {
      Response: {
        SendStatusSet: [
          { Code: send(JSON.parse(String(body)) as Parameters<typeof send>[0]), SerialNo: randomUUID() },
        ],
      },
    },
  }));
  return {
    gateway: { ...TENCENT, url },
    approve: (texts) => (approved = texts),
    listReceived: () => received,
  };
}

/** Does what the guide says: has each listed template approved, and returns it with its code. */
function approveAll({ approve }: Provider, rows: readonly CatalogueRow[]) {
  approve(new Map(rows.map(({ providerText }, at) => [String(at), providerText])));
  return rows.map(({ id, text }, at) => ({ id, name: id, text, providerId: String(at) }));
}

async function setUp(t: TestContext, provider: Provider) {
  const more = { signature: CLOUD_SIGNATURE, templates: [] };
  const scene = await SmsScene.open(t, store, { ...provider.gateway, callbackSources: [HOST] }, more);
  await addCallbackToken(scene.a.admin, 'test');
  const readRows = async () =>
    describeCatalogue(await smsSettings.read(scene.a.admin), LINK, await readRefusedTemplates(scene.a.admin));
  const rows = await readRows();
  assert.equal([...new Set(rows.map(({ state }) => state))], ['missing']);
  await scene.configure({ templates: approveAll(provider, rows) });
  return { scene, readRows };
}

/** @returns The texts that Wardline has stored as sent. */
async function sendAll(scene: SmsScene, hasTemplates: boolean): Promise<string[]> {
  const active = await smsSettings.read(scene.a.admin);
  const drafts = listEntries(active, LINK).flatMap(({ templateId, drafts: draft }) =>
    draft(hasTemplates ? templateId : undefined),
  );
  const messages = drafts.map((draft, at) => ({
    ...draft,
    key: String(at),
    number: `1380013${String(8000 + at)}`,
  }));
  await scene.a.panel('queueSms', { purpose: 'reply', validMs: HOUR_MS, messages });
  return drafts.map((draft) => composeText(draft, active).text);
}

spec('the catalogue of SMS templates', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openTestStore(t);
  });

  for (const [name, open] of [
    ['Aliyun', openAliyun],
    ['Tencent Cloud', openTencent],
  ] as const)
    it(`lets a new account at ${name} send every kind of SMS`, async (t) => {
      const provider = await open(t);
      const { scene, readRows } = await setUp(t, provider);
      assert.equal(
        (await readRows()).filter(({ state }) => state !== 'approved'),
        [],
      );
      const texts = await sendAll(scene, true);
      await scene.until({ sent: texts.length });
      assert.equal(provider.listReceived().toSorted(), texts.toSorted());
      for (const wanted of [
        /如要确认的是12月30日、时间08:00、就诊人欧阳晓明的预约，请回复A/,
        /8{10}|88888，后5位是88888/,
      ])
        assert.match(texts.join('\n'), wanted);
    });

  it('marks a template whose code the provider has refused, until it accepts one', async (t) => {
    const provider = await openAliyun(t);
    const { scene, readRows } = await setUp(t, provider);
    const rows = await readRows();
    const sendTest = async (wanted: string[]) => {
      await scene.a.panel('sendSmsNow', {
        purpose: 'test',
        ...draftSms('13800138000', {}, 'urgency-emergency'),
      });
      const listRefused = async () =>
        (await readRows()).flatMap(({ id, state }) => (state === 'refused' ? id : []));
      await waitFor(
        `[${wanted.join()}] is refused`,
        async () => String(await listRefused()) === String(wanted),
      );
    };
    provider.approve(new Map());
    await sendTest(['urgency-emergency']);
    approveAll(provider, rows);
    await sendTest([]);
  });

  it('is sent in full through a carrier, which needs no templates', async (t) => {
    const centre = new CmppCentre(3);
    const gateway = { kind: 'cmpp3', host: HOST, port: await centre.listen(t), ...CMPP_LOGIN } as const;
    const scene = await SmsScene.open(t, store, gateway);
    assert.equal(describeCatalogue(await smsSettings.read(scene.a.admin)), []);
    const texts = await sendAll(scene, false);
    await scene.until({ delivered: texts.length });
    const received = Map.groupBy(centre.parts, ([number]) => number).values();
    assert.equal(
      received
        .map((parts) => parts.map(([, text]) => text).join(''))
        .toArray()
        .toSorted(),
      texts.toSorted(),
    );
  });

  it("finds a site's own template whose values are too long, until the account's limit is entered", async (t) => {
    const provider = await openTencent(t);
    const own = { id: 'visit', name: '就诊', text: '您预约了{department}门诊', providerId: '7' };
    provider.approve(new Map([['7', '您预约了{1}门诊']]));
    const scene = await SmsScene.open(t, store, provider.gateway, {
      signature: CLOUD_SIGNATURE,
      templates: [own],
    });
    const readOwn = async () =>
      describeCatalogue(await smsSettings.read(scene.a.admin)).flatMap(({ isOwn, state }) =>
        isOwn ? state : [],
      );
    assert.equal(await readOwn(), ['tooLong']);
    await scene.configure({ gateway: { ...provider.gateway, valueLengthMax: 35 } });
    assert.equal(await readOwn(), ['approved']);

    const draft = draftSms('13800138000', { department: '心血管内科专家' }, 'visit');
    await scene.a.panel('queueSms', {
      purpose: 'reply',
      validMs: HOUR_MS,
      messages: [{ key: 'long', ...draft }],
    });
    await waitFor(
      "the list has the provider's reason",
      async () => {
        await scene.tick();
        const [message] = await listMessages(scene.a.admin, {});
        return message?.problem === 'InvalidParameterValue.TemplateParameterLengthLimit';
      },
      { deadlineMs: 30_000, intervalMs: 100 },
    );
  });

  it('asks a family which appointment, although no variable can hold the choices', async (t) => {
    const provider = await openTencent(t);
    const scene = await CampaignScene.open(t, store);
    const { a } = scene.site;
    const configure = async (change: object) => {
      const { settings, version } = await readSmsSettings(a.admin);
      await saveSmsSettings(a.admin, { settings: { ...settings, ...change }, version, by: 'test' });
      await a.panel('reloadSettings');
    };
    await configure({ gateway: { ...provider.gateway, callbackSources: [HOST] } });
    const token = await addCallbackToken(a.admin, 'test');
    await configure({ templates: approveAll(provider, describeCatalogue(await smsSettings.read(a.admin))) });
    scene.skipTo(14);
    for (const index of [0, 1]) {
      const startWallMs = scene.nowWallMs + (18 + index) * HOUR_MS;
      await scene.feed(
        { kind: 'patient', patient: { id: `P${index}`, name: '王芳', phones: ['13800138000'] } },
        {
          kind: 'appointment',
          patientId: `P${index}`,
          appointment: { id: `A${index}`, startWallMs, status: 'booked' },
        },
      );
    }
    const untilSent = (pattern: RegExp) =>
      waitFor(
        String(pattern),
        async () => {
          await scene.tick();
          return (
            provider.listReceived().some((text) => pattern.test(text)) || notYet(provider.listReceived())
          );
        },
        { deadlineMs: 30_000, intervalMs: 100 },
      );
    const reply = (text: string) =>
      a.panel('smsCallback', { token, source: HOST, body: JSON.stringify({ mobile: '13800138000', text }) });
    await scene.start({ templateId: 'reminder', asksAnswer: true });
    await untilSent(/08:00的门诊/);
    await untilSent(/09:00的门诊/);
    await scene.untilSmsAreOut();
    await reply('取消');
    await untilSent(/如要取消的是\d+月\d+日、时间08:00、.*请回复A/);
    await untilSent(/如要取消的是\d+月\d+日、时间09:00、.*请回复B/);
    await reply('B');
    await untilSent(/预约已取消/);
    assert.equal(
      scene.site.his.received.filter((one) => one.startsWith('cancel')),
      ['cancel A1'],
    );
  });
});
