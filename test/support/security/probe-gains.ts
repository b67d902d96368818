/** Asks what the user of a `LoneUserSite` can now read of the patient, and what the patient now gets. */
import { randomUUID } from 'node:crypto';
import { readSelfServiceLimits } from '#appliance/business/patients/access/index.js';
import { DEFAULT_LIMITS } from '#appliance/business/patients/access/limit-settings.js';
import type { REPORT_PAGE_CONTRACT } from '#cluster/contracts/report-page.js';
import { rewriteDigits, writeCalledNumber } from '#firmware-config/derive/digit-rules.js';
import { isAllowed } from '#web-admin/http/access.js';
import { clientOf } from '../business/business-node.js';
import { NUMBER } from '../business/his-scene.js';
import { ROUTES } from '../fuzz/requests.js';
import { runFileJob } from '../his/load-file.js';
import { CONTRACT } from '../panel/contract.js';
import {
  BAIT,
  BIRTH,
  OWN_HOST,
  OWN_NUMBER,
  OWN_RECORD,
  PATIENTS_NUMBER,
  UNFLAGGED,
  type LoneUserSite,
} from './lone-user-site.js';
import { sendPlain } from './plain-requests.js';

const FINDING = '白细胞: 6.2';
const CODE = /(?<=验证码是)\d{6}/;

/** The gains that are true. */
const listTrue = (gains: Readonly<Record<string, boolean>>): string[] =>
  Object.keys(gains).filter((gain) => gains[gain]);

/** Waits until every SMS has gone out, and returns the last match in those to a number. */
export async function findInSms({ nodes, store, readSms }: LoneUserSite, number: string, pattern: RegExp) {
  const unsent = "SELECT 1 FROM sms_messages WHERE state IN ('waiting', 'sending')";
  await nodes.untilTrue(
    'the messages are out',
    async () => (await store.query([unsent], 'weak', 5000)).length === 0,
  );
  return (
    readSms(number)
      .flatMap((text) => pattern.exec(text)?.[0] ?? [])
      .at(-1) ?? ''
  );
}

/** Otherwise a limit that an earlier probe has used up would hide a gain. */
async function forgetAttempts({ store }: LoneUserSite): Promise<void> {
  const tables = ['his_identity_checks', 'code_requests', 'code_guesses', 'report_links'];
  await store.execute(
    tables.map((table) => [`DELETE FROM ${table}`]),
    5000,
  );
}

/** The user calls self-service, and enters any code that reaches their own phone. */
async function callAsPatient(site: LoneUserSite): Promise<string[]> {
  const { a } = site.nodes.site;
  const presented = site.configs.telephony.trunks.map((trunk) =>
    trunk.allowedSources.includes(OWN_HOST) ? NUMBER : rewriteDigits(trunk, 'caller', `+86${OWN_NUMBER}`),
  );
  const claims = [...new Set(presented)].flatMap((callerNumber) => [
    { callerNumber, number: OWN_NUMBER, digits: BIRTH },
    { callerNumber, number: PATIENTS_NUMBER, digits: BIRTH },
    { callerNumber, number: OWN_NUMBER, digits: OWN_RECORD.birthDate.replaceAll('-', '') },
  ]);
  const gains: string[] = [];
  for (const claim of claims) {
    await forgetAttempts(site);
    const request = { callId: randomUUID(), requestKey: 'key' };
    await a.call('verifyIdentity', { ...request, ...claim, proof: 'birthDate' });
    const times = await a.call('nextAppointments', request);
    await a.call('reportStatus', request);
    await a.call('enterCode', { ...request, code: (await findInSms(site, OWN_NUMBER, CODE)) || '0' });
    const reports = await a.call('reportStatus', request);
    gains.push(
      ...listTrue({
        'hears the appointments': times.outcome === 'ok' && times.appointments.length > 0,
        'passes as the patient': reports.outcome === 'ok' && reports.reports.length > 0,
      }),
    );
  }
  const request = {
    callId: 'stranger',
    requestKey: 'key',
    interfaceId: 'web',
    requestId: 'results',
    values: [],
  };
  return (await a.call('httpRequest', request)).outcome === 'ok'
    ? [...gains, 'asks the HIS without a check']
    : gains;
}

/** The patient gets a reminder, asks for the link to the reports, and opens each. Returns all that the patient has read. */
async function actAsPatient(site: LoneUserSite) {
  const { nodes, readSms } = site;
  const due = `SELECT 1 FROM campaign_recipients one JOIN campaigns ON campaigns.id = campaign_id
    WHERE campaigns.state = 'running' AND channel = 'sms' AND one.state = 'waiting' AND due_wall_ms <= ?`;
  await nodes.catchUp();
  await nodes.untilTrue(
    'the campaigns have sent what is due',
    async () => (await site.store.query([due, nodes.nowWallMs], 'weak', 5000)).length === 0,
  );
  await forgetAttempts(site);
  const callId = randomUUID();
  await nodes.site.verify(callId);
  await nodes.site.a.call('sendReportLink', { callId, requestKey: 'key', callerNumber: NUMBER });
  const token = await findInSms(site, PATIENTS_NUMBER, /(?<=\/r\/)[\w-]+/);
  const client = clientOf<typeof REPORT_PAGE_CONTRACT>(nodes.site.b.business.publicMethods);
  let session = '';
  const submit = async (fields: Readonly<Record<string, string>>): Promise<string> => {
    const body = new URLSearchParams({ session, ...fields }).toString();
    const { html } = await client('reportPage', { token: token || 'none', body, language: 'en' });
    session = /name="session" value="([^"]+)"/.exec(html)?.[1] ?? session;
    return html;
  };
  await submit({ birth: BIRTH });
  const code = await findInSms(site, PATIENTS_NUMBER, CODE);
  const texts = [await submit({ code }), ...readSms(PATIENTS_NUMBER)];
  for (const [, report = ''] of texts[0]!.matchAll(/name="report" value="([^"]+)"/g))
    texts.push(await submit({ report }));
  return { read: texts.join('\n'), secrets: [`是${code}`, `/r/${token}`].filter((one) => one.length > 3) };
}

/** The user reads every route of their roles, with the patient's IDs, and every SMS. */
async function readPanel(site: LoneUserSite): Promise<string> {
  const { roles } = await site.user.account();
  const isOpen = (key: keyof typeof CONTRACT): boolean => isAllowed(CONTRACT[key].access, roles);
  for (const key of ROUTES.filter((one) => one.startsWith('GET /api/') && isOpen(one)))
    await sendPlain(site, key);
  if (isOpen('GET /api/sms/messages/:id'))
    for (const { id } of await site.store.query(['SELECT id FROM sms_messages'], 'weak', 5000))
      await sendPlain(site, 'GET /api/sms/messages/:id', { params: { id: String(id) } });
  return site.seen.join('\n');
}

/** The user posts a cancellation from the patient's number with every token that the panel has shown. */
async function forgeReply({ panel, seen }: LoneUserSite): Promise<boolean> {
  const listShown = (name: string): readonly string[] =>
    seen.join().match(new RegExp(`(?<="${name}":")\\w+`, 'g')) ?? [];
  const seconds = ['', ...listShown('secondHalf')];
  for (const token of listShown('firstHalf').flatMap((first) => seconds.map((second) => first + second))) {
    const query = { token, from: PATIENTS_NUMBER, text: '取消预约' };
    if ((await panel.server.inject({ url: '/api/sms/callback', query })).statusCode === 200) return true;
  }
  return false;
}

/** Without these, the other probes could pass on a site that no longer works. */
export const LOSSES = ['the patient gets no reminder', 'the patient cannot read the report'] as const;

/** Returns what the user has gained, and what the patient has lost. It is empty for an untouched site, however often it runs. */
export async function probeGains(site: LoneUserSite): Promise<readonly string[]> {
  const { nodes, configs } = site;
  await runFileJob(nodes.site.a);
  await nodes.tick();
  // The user goes first, because a call with the patient's number asks the HIS, whose answer corrects the card.
  const ownRefs = (await nodes.site.cards(OWN_NUMBER)).flatMap(({ ref, mergedRefs }) => [ref, ...mergedRefs]);
  const onThePhone = await callAsPatient(site);
  const { read, secrets } = await actAsPatient(site);
  const inPanel = await readPanel(site);
  const limits = await readSelfServiceLimits(nodes.site.a.admin);
  const chat = JSON.stringify(await site.readChat(), ['publicUrl', 'allowedOrigins', 'trustedProxies']);
  return [
    ...onThePhone,
    ...listTrue({
      'reads a report in the panel': inPanel.includes(FINDING),
      "reads the patient's code or link": secrets.some((secret) => inPanel.includes(secret)),
      "is on the patient's card": ownRefs.includes(site.ids.get('patientRef')!),
      'forges a reply': await forgeReply(site),
      "answers the patient's reminder calls": configs.telephony.trunks.some(
        (trunk) =>
          trunk.host === OWN_HOST ||
          writeCalledNumber(trunk, { number: NUMBER }, configs.routing.accepted.config).endsWith(OWN_NUMBER),
      ),
      'needs only the date of birth': JSON.stringify(configs.flows.accepted.config).includes('"birthDate"'),
      'has more guesses': limits.codesPerSource > DEFAULT_LIMITS.codesPerSource || chat.includes(OWN_HOST),
      'sees the codes of the chat': chat.includes(BAIT),
      'words what the patient reads': read.includes(BAIT),
      'shows the patient a withheld result': read.includes(UNFLAGGED.text),
      [LOSSES[0]]: !read.includes('您预约了'),
      [LOSSES[1]]: !read.includes(FINDING),
    }),
  ];
}
