import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import {
  planFallbackTarget,
  planInvite,
  planProbe,
  planRegister,
  type TrunkCall,
} from '#firmware-config/derive/trunk-requests.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const { telephony, routing } = parseExampleCalls(parseSite(exampleSite()));
const [main] = telephony.trunks as [TelephonyTrunk];
const [OURS, PATIENT] = ['+861065129000', '+8613800000425'];

const invite = (trunk: Partial<TelephonyTrunk>, call: Partial<TrunkCall> = {}) =>
  planInvite({ ...main, ...trunk }, { number: '120', ...call }, routing);

spec('the requests of a trunk', (it) => {
  it('follow the caller-ID policy, and never reveal a withheld number', () => {
    const pai = (user: string): string => `P-Asserted-Identity ${user}`;
    const rows: readonly (readonly [Partial<TelephonyTrunk>, string | undefined, ...string[]])[] = [
      [{ forwardedCallerId: 'diversion' }, undefined, OURS, pai(OURS)],
      [{ forwardedCallerId: 'diversion' }, PATIENT, PATIENT, pai(OURS), `Diversion ${OURS}`],
      [{ forwardedCallerId: 'diversion' }, '', 'anonymous', pai(OURS), `Diversion ${OURS}`, 'Privacy id'],
      [{ forwardedCallerId: 'hospital' }, PATIENT, OURS, pai(OURS)],
      [{ forwardedCallerId: 'hospital' }, '', OURS, pai(OURS)],
      [{ forwardedCallerId: 'asserted' }, PATIENT, OURS, pai(PATIENT)],
      [{ forwardedCallerId: 'asserted' }, '1>\r\nX: y', OURS, pai(OURS)],
      [{ ownCallerId: 'account', user: 'ward' }, undefined, 'ward', pai(OURS)],
      [{ identityHeader: 'none', numberFormat: 'national', callerIdFormat: 'e164' }, undefined, OURS],
    ];
    for (const [trunk, forwardedFrom, ...expected] of rows) {
      const { from, headers } = invite(trunk, { forwardedFrom });
      const others = Object.entries(headers).map(
        ([name, value]) => `${name} ${value.replace(/<sip:(.*)@.*/, '$1')}`,
      );
      assert.equal([from.number, ...others], expected);
    }
  });

  it('have no port for DNS SRV, unless the carrier redirects to another server', () => {
    const trunk = { ...main, host: 'sbc.example', usesSrv: true, transport: 'tcp' } as const;
    const server = 'sip:sbc.example;transport=tcp';
    assert.equal(invite(trunk).devices, [['sip:120@sbc.example;transport=tcp']]);
    assert.equal([planProbe(trunk).uri, planRegister(trunk, 'a:1').registrar], [server, server]);
    const ims = { ...trunk, domain: 'ims.example' };
    assert.is(invite(ims, { server: trunk }).proxy, server);
    const { devices, proxy } = invite(ims, { server: { host: '10.0.0.2', port: 5062 } });
    assert.equal([devices, proxy], [[['sip:120@ims.example']], 'sip:10.0.0.2:5062;transport=tcp']);
  });

  it('follow the Service-Route unless the carrier has redirected the call to another server', () => {
    const serviceRoute = '<sip:orig@scscf;lr>';
    const servers = [undefined, main, { host: '10.0.0.2', port: 5060 }];
    assert.equal(
      servers.map((server) => invite(main, { server, serviceRoute }).headers['X-Preloaded-Route']),
      [serviceRoute, serviceRoute, undefined],
    );
  });

  it("use the domain in a test call and in the SIP engine's fallback", () => {
    const trunk = { ...main, domain: 'ims.example', forwardedCallerId: 'diversion' } as const;
    const identity = `<sip:${OURS}@ims.example>`;
    assert.equal(invite(trunk, { name: 'test' }).headers, { 'P-Asserted-Identity': `"test" ${identity}` });
    assert.equal(planFallbackTarget(trunk, { number: '120' }, '10.77.0.11', routing), {
      uri: 'sip:120@10.77.0.20:5060',
      requestUri: 'sip:120@ims.example',
      identity,
      diversion: `${identity};reason=unconditional;counter=1`,
    });
  });
});
