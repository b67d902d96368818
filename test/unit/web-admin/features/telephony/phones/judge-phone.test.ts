import type { PhoneRegistration, PhoneReport } from '#cluster/contracts/call-control-devices.js';
import { assert, spec } from '#test/support/spec.js';
import {
  judgePhone,
  listSourceCauses,
  type NodeStatus,
} from '#web-admin/features/telephony/phones/model/judge-phone.js';

const ADDRESS = '10.0.0.5';

function registration(changes: Partial<PhoneRegistration> = {}): PhoneRegistration {
  const device = { address: ADDRESS, transport: 'tls', userAgent: 'Yealink SIP-T31G' };
  return { ...device, registeredWallMs: 100, state: 'usable', ...changes };
}

function at(node: string, report: Partial<PhoneReport> = {}, more: Partial<NodeStatus> = {}): NodeStatus {
  return { node, contacts: {}, phones: { s: { registrations: [], ...report } }, ...more };
}

const having = (...states: PhoneRegistration['state'][]): Partial<PhoneReport> => ({
  registrations: states.map((state) => registration({ state })),
});
const refused = (atWallMs: number, address = ADDRESS): Partial<NodeStatus> => ({
  refusals: { s: { reason: 'password', address, atWallMs } },
});
const untrusted = (address: string): Partial<NodeStatus> => ({
  sources: [{ reason: 'certificateUntrusted', address, atWallMs: 200 }],
});
const refusedCall = (status: number): Partial<PhoneReport> => ({
  ...having('usable'),
  refusedCall: { status, atWallMs: 200 },
});

/** The phone has fetched its file from 10.0.0.9. Each result has the nodes, and then each cause with its nodes. */
const CASES: Readonly<Record<string, readonly [readonly NodeStatus[], ...string[]]>> = {
  'is registered at one node': [[at('a', having('usable')), at('b')], 'a'],
  'has never been seen': [[at('a'), at('b')], '', 'phoneState.neverSeen '],
  'has stopped registering': [
    [at('a', having('ended')), at('b', having('ended'))],
    '',
    'phoneState.ended ab',
  ],
  'has moved to the other node': [[at('a', having('ended')), at('b', having('usable'))], 'b'],
  'has lost its connection': [[at('a', having('disconnected'))], '', 'phoneState.disconnected a'],
  'has lost one of two connections': [
    [at('a', having('disconnected')), at('b', having('usable'))],
    'b',
    'phoneState.disconnected a',
  ],
  'has reconnected from another port': [[at('a', having('disconnected', 'usable'))], 'a'],
  'has stopped responding': [[at('a', having('silent'))], '', 'phoneState.silent a'],
  'ignores OPTIONS': [[at('a', having('unconfirmed'))], 'a', 'phoneState.unconfirmed a'],
  'is cut off from one node': [
    [at('a', having('usable')), at('b', { isCutOff: true })],
    'a',
    'phoneState.cutOff b',
  ],
  'is registered at a node of release 1.4': [[{ node: 'a', contacts: { s: ['sip:s@h'] } }, at('b')], 'a'],
  'has a wrong password': [
    [at('a', {}, refused(50)), at('b', {}, refused(60))],
    '',
    'phoneRefusal.password ab',
  ],
  'has had its password corrected': [[at('a', having('usable'), refused(50))], 'a'],
  'has been given a wrong password since': [
    [at('a', having('usable'), refused(150))],
    'a',
    'phoneRefusal.password a',
  ],
  'has its name used by another device': [
    [at('a', having('usable'), refused(50, '10.0.0.66'))],
    'a',
    'phoneRefusal.password a',
  ],
  'fails in TLS after provisioning': [
    [at('a', {}, untrusted('10.0.0.9'))],
    '',
    'phoneSource.certificateUntrusted a',
  ],
  'fails in TLS at one node': [
    [at('a', having('usable')), at('b', {}, untrusted(ADDRESS))],
    'a',
    'phoneSource.certificateUntrusted b',
  ],
  'has left its provisioning address to another device': [
    [at('a', having('usable'), untrusted('10.0.0.9'))],
    'a',
  ],
  'is not the device that fails in TLS': [[at('a', {}, untrusted('10.0.0.66'))], '', 'phoneState.neverSeen '],
  'is set to Do Not Disturb': [[at('a', refusedCall(486))], 'a', 'phoneCall.declined a'],
  'forwards its calls': [[at('a', refusedCall(302))], 'a', 'phoneCall.forwarded a'],
  'has SRTP switched off': [[at('a', refusedCall(488))], 'a', 'phoneCall.encryption a'],
  'challenges calls': [[at('a', refusedCall(401))], 'a', 'phoneCall.wrongUser a'],
  'gets no INVITE': [[at('a', refusedCall(408))], 'a', 'phoneCall.unreached a'],
  'has since rung for the other node': [[at('a', refusedCall(486)), at('b', { rungWallMs: 300 })], 'a'],
};

spec('the state of a phone on the Phones page', (it) => {
  for (const [name, [statuses, ...expected]] of Object.entries(CASES))
    it(`is right for a phone that ${name}`, () => {
      const { nodes, causes } = judgePhone('s', statuses, listSourceCauses(statuses), ['10.0.0.9']);
      assert.equal([nodes.join(''), ...causes.map((one) => `${one.text} ${one.nodes.join('')}`)], expected);
    });

  it('says when any node last heard the phone, and where the phone may be gone', () => {
    const statuses = [
      at('a', { registrations: [registration({ respondedWallMs: 250 })] }),
      at('b', having('unconfirmed')),
    ];
    const { heardWallMs, doubtfulNodes } = judgePhone('s', statuses, [], []);
    assert.equal([heardWallMs, doubtfulNodes], [250, ['b']]);
    assert.is(judgePhone('s', [at('a', having('silent'))], [], []).heardWallMs, 100);
    assert.is(judgePhone('s', [at('a')], [], []).heardWallMs, undefined);
  });

  it('warns of an encrypted seat whose phone has registered without TLS', () => {
    const causesOf = (transport: string, isEncrypted: boolean) =>
      judgePhone(
        's',
        [at('a', { registrations: [registration({ transport })] })],
        [],
        [],
        isEncrypted,
      ).causes.map(({ text }) => text);
    assert.equal(
      [causesOf('udp', true), causesOf('tls', true), causesOf('udp', false)],
      [['phoneState.unencrypted'], [], []],
    );
  });

  it('has the latest registration of each device', () => {
    const [later, second] = [registration({ registeredWallMs: 300 }), registration({ address: '10.0.0.6' })];
    const statuses = [
      at('a', { registrations: [later] }),
      at('b', { registrations: [registration(), second] }),
    ];
    assert.equal(judgePhone('s', statuses, [], []).devices, [later, second]);
  });
});
