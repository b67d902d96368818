/**
 * A handler sends every route of the panel, aimed at a real call, patient, report and another department's tickets. Routes
 * come from the code, so a new one that admits a handler fails here until it has been reviewed.
 */
import type { TicketView } from '#appliance/business/patients/tickets/schemas.js';
import { isAllowed } from '#web-admin/http/access.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import { PATIENT } from '#test/support/business/his-scene.js';
import { CONTRACT } from '#test/support/panel/contract.js';
import { Person } from '#test/support/panel/person.js';
import { openLoneUserSite, OWN_NUMBER, PATIENTS_NUMBER } from '#test/support/security/lone-user-site.js';
import { sendPlain } from '#test/support/security/plain-requests.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const SECRET = '不可外泄';
const KEYS = Object.keys(CONTRACT) as ContractKey[];
/** These manage the user's own login, and would end it. They take no ID of a record. */
const OWN_LOGIN = /^\w+ \/api\/(session|passkeys|confirmations\/own)/;
const OF_ONE_TICKET = [
  'GET /api/tickets/:ticketId',
  'GET /api/tickets/:ticketId/attachments/:sha256',
  'PATCH /api/tickets/:ticketId',
  'POST /api/tickets/:ticketId/attachments',
  'POST /api/tickets/:ticketId/comments',
  'POST /api/tickets/:ticketId/number',
  'POST /api/tickets/:ticketId/steps',
];
const OTHERS = [
  'GET /api/directory',
  'GET /api/settings',
  'GET /api/ticket-forms',
  'GET /api/ticket-settings',
  'POST /api/tickets/search',
];

spec('the reach of a handler', { deadlineMs: 120_000 }, (it) => {
  it("includes no other department's ticket, and no card, call, recording, report or stream", async (t) => {
    const store = await openTestStore(t);
    const site = await openLoneUserSite(t, store, 'handler');
    await store.execute([['DELETE FROM tickets']], 5000);
    const { panel, user, ids, seen } = site;
    const manager = await Person.confirmed(panel, 'dutyManager');
    const open = async (fields: object): Promise<string> => {
      const body = { requestKey: 'k', type: 'complaint', subject: SECRET, phone: PATIENTS_NUMBER, ...fields };
      return (await manager.call<{ ticketId: string }>('tickets', body)).ticketId;
    };
    const foreign = [
      await open({ department: 'emergency', concerned: 'reception' }),
      await open({ department: 'emergency', owner: 'reception' }),
      await open({ department: 'reception', description: 'voicemail' }),
      await open({ department: 'reception', description: 'riskCase' }),
    ];
    // Only Wardline gives a ticket these types.
    for (const [at, type] of ['voicemail', 'riskCase'].entries())
      await store.execute(
        [['UPDATE tickets SET type = ? WHERE ticket_id = ?', type, foreign[at + 2]!]],
        5000,
      );
    await store.execute([['UPDATE tickets SET patient_ref = ?', ids.get('patientRef')!]], 5000);
    const own = await open({ department: 'reception', concerned: 'emergency', subject: '本科室', phone: '' });
    const file = { name: 'a.txt', base64: Buffer.from(SECRET).toString('base64') };
    await manager.call(`tickets/${foreign[0]!}/attachments`, file);
    ids.set('sha256', (await manager.call<TicketView>(`tickets/${foreign[0]!}`)).attachments[0]!.sha256);

    const passed: Record<string, string> = {};
    ids.set('ticketId', foreign[0]!);
    for (const key of KEYS.filter((one) => !OWN_LOGIN.test(one) && CONTRACT[one].access !== 'public')) {
      // A stream that admitted the handler would never end. Its query is validated after the access check.
      const response = await (key === 'GET /api/stream'
        ? user.send('stream?format=invalid')
        : key === 'GET /metrics'
          ? user.send('../metrics')
          : sendPlain(site, key));
      const code = /^\{"error":\{"code":"(\w+)"/.exec(response)?.[1] ?? 'accepted';
      if (!['PANEL_NOT_ALLOWED', 'PANEL_NOT_LOGGED_IN'].includes(code)) passed[key] = code;
    }
    assert.equal(passed, {
      ...Object.fromEntries(OF_ONE_TICKET.map((key) => [key, 'TICKET_NOT_FOUND'])),
      ...Object.fromEntries(OTHERS.map((key) => [key, 'accepted'])),
    });
    assert.equal(
      KEYS.filter(
        (key) => ['anyone', 'owner'].includes(String(CONTRACT[key].access)) && !OWN_LOGIN.test(key),
      ),
      [],
    );
    assert.equal(
      KEYS.filter((key) => isAllowed(CONTRACT[key].access, ['handler']) && 'produces' in CONTRACT[key]),
      ['GET /api/tickets/:ticketId/attachments/:sha256'],
    );

    for (const ticketId of foreign)
      for (const key of OF_ONE_TICKET)
        assert.match(
          await sendPlain(site, key as ContractKey, { params: { ticketId } }),
          'TICKET_NOT_FOUND',
          key,
        );
    const ownFile = await sendPlain(site, 'GET /api/tickets/:ticketId/attachments/:sha256', {
      params: { ticketId: own },
    });
    assert.match(ownFile, '"error"');
    const searches = [SECRET, '100001', '100002', PATIENTS_NUMBER, PATIENT.id];
    for (const body of [
      ...searches.map((search) => ({ search, searchesText: true })),
      { department: 'emergency' },
      { concerned: 'reception' },
      { type: 'voicemail' },
      { number: 100_002 },
    ]) {
      assert.match(await sendPlain(site, 'POST /api/tickets/search', { body }), '"total":0');
      assert.not.match(await manager.send('tickets/search', body), '"total":0', JSON.stringify(body));
    }
    assert.match(await sendPlain(site, 'POST /api/tickets/search'), /本科室.*"total":1/);
    for (const path of ['session', 'status']) seen.push(await user.send(path));
    const leaks = [SECRET, PATIENT.name!, PATIENTS_NUMBER, OWN_NUMBER, '白细胞', '"8001"', '"1001"'];
    assert.equal(
      leaks.filter((text) => seen.some((response) => response.includes(text))),
      [],
    );
  });
});
