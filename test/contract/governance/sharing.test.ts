/** Data sharing from end to end. The partner uses curl, OpenSSL, GnuPG and `wardline witness`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import type { AccessReportView } from '#appliance/business/governance/access-report/schemas.js';
import type { AgreementView, PartnerView } from '#appliance/business/governance/sharing/schemas.js';
import { AuditLog } from '#cluster/audit/audit-log.js';
import { LocalLog } from '#cluster/audit/local-log.js';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { systemRng } from '#cluster/base/rng.js';
import { decodeALaw } from '#cluster/base/tone.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { channelsOf } from '#test/support/panel/recording-client.js';
import { byteAt } from '#test/support/panel/recording-site.js';
import {
  dayOf,
  FINDINGS,
  refOf,
  startSharingSite,
  type SharingSite,
} from '#test/support/sharing/sharing-site.js';
import { TestPartner } from '#test/support/sharing/test-partner.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { sealPlainRows } from '#test/support/store/test-seals.js';
import { planMissedCall, planTicket } from '#test/support/tickets/plan-calls.js';
import { waitFor } from '#test/support/wait.js';

const PATIENT = 'Patient?identifier=P0000001';

spec('data sharing', { deadlineMs: 120_000 }, (it, before) => {
  let site: SharingSite;
  let partnerId: string;

  const summaryOf = async (...request: Parameters<SharingSite['read']>): Promise<string> => {
    // Refills the rate limit.
    await site.panel.clock.advance(500);
    return (await site.read(...request)).summary;
  };
  const overview = () =>
    site.officer.call<{ partners: PartnerView[]; agreements: AgreementView[] }>('sharing');
  const entriesOnDisk = (): AuditEntry[] => {
    const file = site.local.getFile();
    return file.read(0, file.size).map((text) => JSON.parse(text) as AuditEntry);
  };

  before({ deadlineMs: 120_000 }, async (t) => {
    site = await startSharingSite(t);
  });

  it('listens only while a partner exists, and admits only its certificate', async (t) => {
    const { partner, origin, officer } = site;
    const url = `${origin}/agreements`;
    assert.is((await partner.curl(url)).status, 0);
    const first = await site.addPartner();
    assert.is((await partner.curl(url)).status, 200);
    await officer.send('DELETE', `sharing/partners/${first}`);
    assert.is((await partner.curl(url)).status, 0);
    partnerId = await site.addPartner();
    const stranger = await TestPartner.create(t);
    stranger.trust(await officer.call('sharing/certificates'));
    for (const { status, text } of [await stranger.curl(url), await partner.curl(url, '', '')])
      assert.equal([status, text.includes('PARTNER_UNKNOWN')], [401, true]);

    const id = await site.agree();
    await site.consent(id, 1);
    const other = await officer.call<{ partnerId: string }>('sharing/partners', {
      name: 'other',
      ...stranger.keys,
    });
    assert.is((await stranger.curl(`${origin}/fhir/${id}/${PATIENT}`)).summary, '403 agreement');
    assert.is((await stranger.curl(url)).text, '[]');
    await officer.send('DELETE', `sharing/partners/${other.partnerId}`);
    // One person must not be able to redirect an agreement to other keys.
    const change = (keys: object) =>
      officer.send('PUT', `sharing/partners/${partnerId}`, { name: '社区中心', ...partner.keys, ...keys });
    for (const [name, key] of Object.entries(stranger.keys))
      assert.is((await change({ [name]: key })).statusCode, 409, name);
    await partner.run('openssl req -x509 -key client.key -days 400 -subj /CN=renewed -out client.pem');
    assert.is((await change({})).statusCode, 200);
    assert.is(await summaryOf(id, PATIENT), '200');
  });

  it('names the field of bad input, and saves no invalid policy', async () => {
    const { officer, partner } = site;
    const privateKey = partner.read('signing.key').toString();
    for (const [path, value] of [
      ['certificate', 'x'],
      ['signingKey', privateKey],
      ['openPgpKey', 'x'],
      ['certificate', partner.keys.certificate],
    ] as const)
      await assertRejects(
        officer.call('sharing/partners', { name: 'x', ...partner.keys, [path]: value }),
        new RegExp(`"path":"${path}"`),
      );
    for (const [path, value] of [
      ['condition', 'context.nothing'],
      ['condition', '1 +'],
      ['firstDay', '2026-02-30'],
      ['lastDay', dayOf(-1)],
      ['data', []],
    ] as const)
      await assertRejects(site.draft({ [path]: value }), new RegExp(`"path":"${path}"`));
    const id = await site.draft();
    const signature = await partner.sign(Buffer.from('another file'));
    await assertRejects(
      officer.call(`sharing/agreements/${id}/partner-signature`, { signature }),
      /"path":"signature"/,
    );
    await assertRejects(site.consent(id, 0), /"path":"identifier"/);
    await assertRejects(site.consent(id, 1, { method: 'verbal' }), /"path":"method"/);
    await site.execute([
      "UPDATE sharing_agreements SET document = replace(document, 'context.purpose', 'context.x') WHERE agreement_id = ?",
      id,
    ]);
    await sealPlainRows(site.panel.seals);
    await assertRejects(site.signAsHospital(id), /"path":"condition"/);
  });

  it("does not let the drafter approve a colleague's request", async () => {
    const subject = await site.draft();
    await waitFor('the draft is audited', async () => (await site.audit.search({ subject, limit: 1 }))[0]);
    const colleague = await site.logIn('complianceOfficer');
    const request = { kind: 'sharingAgreement', subject, reason: 'referrals', hours: 1 };
    const { approvalId } = await colleague.call<{ approvalId: string }>('approvals', request);
    const path = `approvals/${approvalId}/decision`;
    await assertRejects(site.officer.call(path, { decision: 'approve' }), /PANEL_APPROVAL_REFUSED/);
    await site.manager.call(path, { decision: 'approve' });
  });

  it('needs both signatures and a second person, and ends with a revocation or a change in the store', async () => {
    const id = await site.draft();
    await site.consent(id, 1);
    await assertRejects(site.signAsHospital(id, site.officer), /PANEL_APPROVAL_REFUSED/);
    await site.signAsHospital(id);
    assert.is(await summaryOf(id, PATIENT), '403 unsigned');
    await site.signAsPartner(id);
    assert.is(await summaryOf(id, PATIENT), '200');
    const replace = (from: string, to: string) =>
      site.execute([
        'UPDATE sharing_agreements SET document = replace(document, ?, ?) WHERE agreement_id = ?',
        from,
        to,
        id,
      ]);
    await replace('TREAT', 'HRESCH');
    assert.is(await summaryOf(id, PATIENT), '200', 'a change without a seal is ignored');
    await sealPlainRows(site.panel.seals);
    assert.is(await summaryOf(id, PATIENT, 'HRESCH'), '403 invalid');
    await replace('HRESCH', 'TREAT');
    await site.manager.call(`sharing/agreements/${id}/revoke`, { reason: 'breach' });
    assert.is(await summaryOf(id, PATIENT), '403 revoked');
  });

  it('serves what the agreement allows, and logs each decision before it answers', async () => {
    const id = await site.agree({ data: ['patient', 'reports'], condition: 'context.address.isLoopback()' });
    const consentId = await site.consent(id, 1);
    const { text, receipt } = await site.read(id, 'DiagnosticReport?patient=Patient/ref.1');
    assert.is(text.split(FINDINGS).length - 1, 1, 'only the final report has findings');
    const entry = entriesOnDisk()[Number(receipt.split('/')[1])];
    assert.equal(
      [entry?.action, entry?.actor, entry?.detail['patient']],
      ['sharingAllowed', `partner:${partnerId}`, refOf(1)],
    );
    const patient = (await site.read(id, PATIENT)).text;
    assert.match(patient, '张伟');
    assert.not.match(patient, /13900000001|990000/);
    const denials = [
      await summaryOf(id, PATIENT, 'HRESCH'),
      await summaryOf(id, PATIENT, ''),
      await summaryOf(id, 'Appointment?patient.identifier=P0000001'),
      await summaryOf(id, 'Patient?identifier=P0000002'),
      await summaryOf(id, 'Patient/unknown'),
    ];
    await site.manager.call(`sharing/consents/${consentId}/withdraw`, {});
    denials.push(await summaryOf(id, PATIENT));
    const reasons = ['purpose', 'purpose', 'data', 'consent', 'consent', 'consent'];
    assert.equal(
      denials,
      reasons.map((reason) => `403 ${reason}`),
    );
    const logged = entriesOnDisk().filter(
      ({ action, subject }) => action === 'sharingDenied' && subject === id,
    );
    assert.equal(
      logged.map(({ detail }) => detail['sharingDenial']),
      reasons,
    );
    await site.panel.clock.advance(10);
    await site.consent(id, 1);
    assert.is(await summaryOf(id, PATIENT), '200');
    assert.not.match(JSON.stringify([entriesOnDisk(), site.panel.logged]), /P000000|张伟/);
  });

  it('releases nothing while the audit log cannot be written', async (t) => {
    const id = await site.agree();
    await site.consent(id, 1);
    const { audit } = site;
    audit.appendProven = () => Promise.reject(new Error('disk full'));
    t.defer(() => Reflect.deleteProperty(audit, 'appendProven'));
    const { status, text } = await site.read(id, PATIENT);
    assert.equal([status, /张伟|disk/.test(text)], [503, false]);
  });

  it('follows a merge of records and the withdrawal of a signed form', async () => {
    const id = await site.agree();
    await site.consent(id, 8);
    await site.panel.clock.advance(10);
    const ofDuplicate = await site.consent(id, 9);
    await site.officer.call(`sharing/consents/${ofDuplicate}/withdraw`, {});
    assert.is(await summaryOf(id, 'Patient/ref.8'), '403 consent');
    await site.execute([
      `INSERT INTO consents (id, kind, template_id, patient_ref, sender, clinician, state, stage, change_id, created_wall_ms,
        changed_wall_ms, expires_wall_ms, summary, sealed) VALUES ('f', 'dataSharing', '', ?, '', '', 'complete', 0, '', 0, 0, 0, '', '')`,
      refOf(3),
    ]);
    const form = { method: 'electronic', formId: 'f' };
    await assertRejects(site.consent(id, 4, form), /"path":"formId"/);
    await site.consent(id, 3, form);
    assert.is(await summaryOf(id, 'Patient/ref.3'), '200');
    await site.execute(["UPDATE consents SET state = 'withdrawn'"]);
    assert.is(await summaryOf(id, 'Patient/ref.3'), '403 consent');

    // The form is withdrawn after the duplicate record has consented on paper.
    const other = await site.agree();
    await site.execute(["UPDATE consents SET state = 'complete', patient_ref = ?", refOf(8)]);
    await site.consent(other, 8, form);
    await site.panel.clock.advance(10);
    await site.consent(other, 9);
    assert.is(await summaryOf(other, 'Patient/ref.8'), '200');
    const nowWallMs = Math.floor(site.panel.clock.wallMs());
    await site.execute(["UPDATE consents SET state = 'withdrawn', changed_wall_ms = ?", nowWallMs]);
    assert.is(await summaryOf(other, 'Patient/ref.8'), '403 consent');
  });

  it("encrypts a recording to the partner's key, only under a grant that the vault accepts", async () => {
    const { partner, officer, manager } = site;
    const id = await site.agree();
    const consentId = await site.consent(id, 5);
    const startWallMs = await site.addRecording('own', 5);
    await site.addRecording('forged', 5);
    await site.addRecording('foreign', 6);
    const fetch = (callId: string): Promise<string> => summaryOf(id, `Binary/${callId}?patient=ref.5`);
    await site.grant('own', 'another case');
    await site.grant('foreign', `sharing ${consentId}`);
    assert.equal([await fetch('own'), await fetch('foreign')], ['403 grant', '403 grant']);
    await site.grant('forged', `sharing ${consentId}`, (grant) =>
      manager.sign({ ...grant, reason: 'other' }),
    );
    assert.is(await fetch('forged'), '503');
    const grantId = await site.grant('own', `sharing ${consentId}`);
    assert.match((await site.read(id, 'DocumentReference?patient=ref.5')).text, '/Binary/own?patient=ref.5');
    assert.is(await fetch('own'), '200');
    partner.write('vault.asc', (await officer.send('GET', 'export-certificates')).rawPayload);
    const { code, output } = await partner.run(
      'gpg --import vault.asc; gpg --status-fd 1 -o own.tar -d body; tar xf own.tar',
    );
    assert.equal([code, output.includes('GOODSIG')], [0, true], output);
    const { caller } = channelsOf(partner.read('own/recording.wav'));
    assert.equal(
      [...caller],
      Array.from({ length: 8000 }, (_, frame) => decodeALaw(byteAt(startWallMs + (frame >> 3), 0))),
    );
    await manager.call(`recording-requests/${grantId}/decision`, { decision: 'revoke' });
    assert.is(await fetch('own'), '403 grant');
  });

  it("reports the staff and partners who have seen a patient's data", async () => {
    const { panel, officer, partner } = site;
    const note = (actor: string, action: string, subject: string, detail = {}): void => {
      panel.identity.audit(actor, action, subject, 'done', detail);
    };
    note('popped', 'patientViewed', 'call-1', { patient: refOf(5), candidates: '' });
    note('candidate', 'patientViewed', 'call-2', {
      patient: refOf(6),
      candidates: `${refOf(7)}, ${refOf(5)}`,
    });
    note('listener', 'recordingAccessed', 'call-1');
    note('unrelated', 'recordingAccessed', 'call-2');
    panel.identity.audit('refused', 'patientRecordOpened', 'call-1', 'refused', { patient: refOf(5) });
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, numberPlan: exampleRouting.numberPlan });
    await panel.live.refreshDirectory();
    const [number, wallMs] = ['+8613900000001', Date.now()];
    await site.store.execute(
      [
        planMissedCall({ callId: 'unlinked', number, wallMs }),
        planMissedCall({ callId: 'same-hash', number: '+443900000001', wallMs }),
        planMissedCall({ callId: 'of-relative', number, wallMs }),
        ['INSERT INTO call_patients VALUES (?, ?, 1)', 'of-relative', refOf(6)],
        planTicket({ ticketId: 'of-number', phone: number, createdWallMs: wallMs }),
      ],
      5000,
    );
    for (const callId of ['unlinked', 'same-hash', 'of-relative']) note(callId, 'recordingAccessed', callId);
    note('reader', 'ticketViewed', '100001');
    note('=last', 'callMonitored', 'own');
    const body = { identifier: 'P0000005' };
    await waitFor(
      'the last entry is stored',
      async () => (await site.audit.search({ actor: '=last', limit: 1 }))[0],
    );
    const { entries } = await officer.call<AccessReportView>('access-report', body);
    const expected = ['=last', 'candidate', 'listener', `partner:${partnerId}`, 'popped', officer.accountId];
    expected.push('unlinked', 'reader');
    assert.equal([...new Set(entries.map(({ actor }) => actor))].sort(), expected.sort());
    assert.ok(entries.every(({ isSigned }) => isSigned));
    assert.not.match(JSON.stringify(entries), refOf(7));
    const save = async (format: string): Promise<Buffer> =>
      (await officer.send('POST', 'access-report/export', { ...body, format, language: 'zh' })).rawPayload;
    assert.match((await save('csv')).toString(), /社区中心.*合作机构.*诊疗/);
    partner.write('report.pdf', await save('pdf'));
    assert.is(partner.read('report.pdf').subarray(0, 5).toString(), '%PDF-');
    assert.equal((await officer.call<AccessReportView>('access-report', { ...body, to: 1000 })).entries, []);
  });

  /** Makes the panel present a log that its own key has signed, but whose entries were changed. */
  async function presentLog(t: TestContext, logId: string, entries: readonly AuditEntry[]): Promise<void> {
    const folder = makeFolder(t);
    mkdirSync(`${folder}/log`);
    writeFileSync(`${folder}/log/log-id`, logId);
    const shared = { node: 'a', clock: new RealClock(), log: openLog({ name: 'admin', level: 'silent' }) };
    const local = await LocalLog.open({ ...shared, folder: `${folder}/log`, rng: systemRng() });
    t.defer(() => local.close());
    for (const entry of entries) local.append(entry);
    await local.flush();
    const getCredentials = async () => site.issue('admin.a');
    const forged = new AuditLog({
      ...shared,
      siteId: 'box',
      local,
      folder,
      peers: [],
      vaults: [],
      store: new FakeStore(),
      getCredentials,
    });
    site.audit.proveLog = (...args) => forged.proveLog(...args);
    t.defer(() => Reflect.deleteProperty(site.audit, 'proveLog'));
  }

  it('lets the witness co-sign a growing log, and detect a rewritten, truncated or replaced one', async (t) => {
    const { partner, origin, panel, audit } = site;
    const id = await site.agree();
    await site.consent(id, 1);
    await panel.clock.advance(30_000);
    const expect = async (code: number, text: RegExp, more = ''): Promise<void> => {
      const result = await partner.witness(`${origin} ${more}`);
      assert.equal([result.code, text.test(result.output)], [code, true], result.output);
    };
    await expect(0, /co-signed \d+ entries, seen for the first time/);
    const { receipt } = await site.read(id, PATIENT);
    await expect(0, /extends the \d+ seen before\n.*is in the log.*sharingAllowed/, `--entry ${receipt}`);
    const logId = audit.getLogId();
    await expect(3, /not one of your requests/, `--entry ${logId}/0`);
    await waitFor(
      'the panel shows the co-signature',
      async () => (await overview()).partners[0]?.witnessed[0]?.logId === logId,
    );
    const entries = entriesOnDisk();
    const hidden = entries.map((entry) =>
      entry.action === 'sharingAllowed' ? { ...entry, detail: {} } : entry,
    );
    await presentLog(t, logId, hidden);
    await expect(3, /FAILED: log .* was rewritten/);
    await presentLog(t, logId, entries.slice(0, 10));
    await expect(3, /was rewritten/);
    await presentLog(t, 'a-new', entries);
    await expect(3, /was replaced/);
    await presentLog(t, logId, entries);
    await expect(0, /extends/);
    assert.is((JSON.parse(partner.read('witness.json').toString()) as { conflicts: [] }).conflicts.length, 3);
    const silent = await partner.witness('https://127.0.0.1:1');
    assert.equal([silent.code, silent.output.includes('no node has presented it')], [2, true], silent.output);
  });

  it('refuses malformed, oversized and excessive requests', async () => {
    const { partner, origin, panel } = site;
    const client = '--cert client.pem --key client.key';
    const post = async (body: string): Promise<number> => {
      partner.write('sent', body);
      return (await partner.curl(`${origin}/log/cosignatures`, '', `${client} --data-binary @sent`)).status;
    };
    const forged = JSON.stringify({
      logId: site.audit.getLogId(),
      size: 1,
      rootHash: 'a',
      signature: 'AA==',
    });
    assert.equal(
      [await post('{'), await post('null'), await post(forged), await post('x'.repeat(5000))],
      [400, 400, 400, 400],
    );
    for (const path of [
      'Patient',
      `${PATIENT}&name=x`,
      'Patient/a%00',
      'Appointment?patient=',
      'Patient?patient=ref.1',
    ])
      assert.is(await summaryOf('x', path), '400', path);
    assert.is(await summaryOf('x', 'Observation'), '404');
    assert.is((await partner.curl(`${origin}/log?from=-1`)).status, 400);
    assert.is((await partner.curl(`${origin}/`, '', `${client} -H 'Host: a/agreements#'`)).status, 400);
    await panel.clock.advance(60_000);
    const { output } = await partner.run(
      `curl -s --cacert server.pem ${client} -o 'out#1' -w '%{http_code}\n' '${origin}/fhir/[1-62]/metadata'`,
    );
    assert.equal(output.trim().split('\n').slice(-3), ['200', '429', '429']);
  });

  it('refuses before the first day and after the last', async () => {
    const [current, future] = [
      await site.agree(),
      await site.agree({ firstDay: dayOf(2), lastDay: dayOf(5) }),
    ];
    for (const id of [current, future]) await site.consent(id, 1);
    assert.equal(
      [await summaryOf(current, PATIENT), await summaryOf(future, PATIENT)],
      ['200', '403 period'],
    );
    site.panel.clock.jumpWall(2 * 86_400_000);
    assert.equal(
      [await summaryOf(current, PATIENT), await summaryOf(future, PATIENT)],
      ['403 period', '200'],
    );
    site.panel.clock.jumpWall(400 * 86_400_000);
    assert.is(await summaryOf(future, PATIENT), '401', 'the certificate has expired');
  });
});
