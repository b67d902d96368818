/** Plants faults in calls through the real SIP engine and rtpengine, without RTCP, and reads their reports. */
import { setTimeout as sleep } from 'node:timers/promises';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { AudioMeter } from '#appliance/call-control/cdr/audio-meter.js';
import { FakeClock } from '#cluster/base/clock.js';
import { diagnoseAudio, estimateMos } from '#cluster/schema/diagnosis.js';
import { SipLab } from '#test/support/media-lab/sip-lab.js';
import type { SipParty } from '#test/support/media-lab/sip-party.js';
import { headerOf, type HeaderList } from '#test/support/sip/sip-text.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const [PHONE, CARRIER] = [
  { hz: 550, events: 101 },
  { hz: 450, events: 101 },
];

spec('the report of a real call', { deadlineMs: 60_000 }, (it, before) => {
  let lab: SipLab;
  before(async (t) => {
    lab = await SipLab.open(t, { credentials: { username: 'hospital', password: 'wrong' } });
  });

  const REFUSALS: readonly (readonly [string, number, string, HeaderList])[] = [
    [
      'password',
      407,
      'Proxy Authentication Required',
      [['Proxy-Authenticate', 'Digest realm="c", nonce="1"']],
    ],
    ['domain', 403, 'Forbidden - Domain not served', []],
    ['callerId', 403, 'Forbidden', [['Warning', '399 sbc "Invalid calling number 13800138000"']]],
    ['congestion', 503, 'Service Unavailable', [['Reason', 'Q.850;cause=34']]],
  ];
  for (const [diagnosis, status, reason, headers] of REFUSALS)
    it(`names the carrier's refusal: ${diagnosis}`, async () => {
      const [phone, callee] = await lab.dialOut(PHONE, CARRIER);
      // The carrier also refuses the INVITE with credentials, and that of the backup trunk.
      await waitFor('the call has failed', () => {
        for (const one of lab.daemons.carrier.received)
          if (one.method === 'INVITE' && headerOf(one, 'To').includes(/\d{11}@/.exec(callee.invite!.uri)![0]))
            callee.dialog.answer(one, status, { reason, headers });
        return lab.callOf(phone) === undefined;
      });
      const report = await lab.reportOf(phone);
      const [first] = report.findings;
      assert.equal([first?.trunk, first?.diagnosis, first?.status], ['main', diagnosis, status]);
      assert.is(report.endedBy, undefined);
      assert.not.match(JSON.stringify(report), /\d{7}/);
    });

  it('names blocked audio, audio from a wrong port, and who ended the call', async () => {
    const connect = async (isFromOtherPort: boolean): Promise<readonly [SipParty, SipParty]> => {
      const [phone, callee] = await lab.dialOut(PHONE, CARRIER);
      lab.mute(callee.rtp);
      callee.reply(200);
      await phone.until(200);
      if (isFromOtherPort) (await lab.openRtp(CARRIER)).connect(callee.invite!.body);
      await waitFor('the call is connected', () => lab.callOf(phone)?.name === 'talking');
      // The call must outlast the meter's first reading by 1.5 s. The query lets a stalled rtpengine catch up.
      await sleep(1500);
      await lab.media.readStatistics(lab.callOf(phone)!.mediaCallId);
      await sleep(3000);
      return [phone, callee];
    };
    const [[blocked], [misdirected, carrier]] = await Promise.all([connect(false), connect(true)]);
    await blocked.dialog.exchange('BYE', 200);
    await carrier.dialog.exchange('BYE', 200, { headers: [['Reason', 'Q.850;cause=41']] });

    const trunk = { isCaller: false, trunk: 'main' };
    const [first, second] = [await lab.reportOf(blocked), await lab.reportOf(misdirected)];
    assert.equal([first.endedBy?.isCaller, first.endedBy?.isDropped], [true, false]);
    assert.equal(first.findings.at(-1), { ...trunk, diagnosis: 'noAudio' });
    assert.equal(first.legs[1], { ...trunk, codec: 'PCMA', lossPercent: 100, mos: 1 });
    assert.equal(second.endedBy, { ...trunk, isDropped: true });
    assert.equal(second.findings[0], { ...trunk, diagnosis: 'dropped', cause: 41 });
    assert.equal(second.findings.at(-1), { ...trunk, diagnosis: 'audioRejected' });
  });

  it('finds 10 % loss on the trunk, and none on a transcoded SRTP phone', async () => {
    const patient = await lab.openRtp(CARRIER);
    const phone = await lab.openRtp({ ...PHONE, codec: 'PCMU', isSecure: true });
    for (const rtp of [patient, phone]) lab.mute(rtp);
    const [one, two] = [
      { mediaCallId: 'm', legTag: 'c-0' },
      { mediaCallId: 'm', legTag: 'c-1' },
    ];
    const sdp = patient.sdp();
    phone.connect(await lab.media.offerFrom(one, sdp, two.legTag, 'srtp'));
    patient.connect(await lab.media.joinTo(one, sdp, two, phone.sdp(), undefined));
    const party = { kind: 'trunk', trunkId: 'main', number: '' } as const;
    const opened = openCall(
      {
        callId: 'c',
        sipCallId: 's',
        homeNodeId: 'a',
        direction: 'inbound',
        mediaCallId: 'm',
        dialled: '1',
        sdp,
        party,
      },
      0,
    );
    const caller = { ...opened.caller, isAnswered: true };
    const call = { ...opened, caller, other: { ...caller, legId: two.legTag, sdp: phone.sdp() } };
    // The meter and the packets follow a virtual clock, so that a slow machine loses none.
    const clock = new FakeClock();
    let reading = Promise.resolve();
    const meter = new AudioMeter({
      media: lab.media,
      signalling: { lastSentSdp: () => undefined },
      inTurn: (read) => {
        reading = read();
      },
      clock,
    });
    const count = async (): Promise<number> => {
      const all = await lab.media.readStatistics(call.mediaCallId);
      return all[call.caller.legId]!.packets + all[call.other.legId]!.packets;
    };
    meter.update(call);
    // rtpengine gives up a port at which it keeps finding 50 packets (ADR 12), so each burst is smaller.
    for (let burst = 0; burst < 55; burst += 1) {
      const wanted = (await count()) + 19;
      for (let packet = 0; packet < 10; packet += 1) {
        phone.tick();
        if (packet % 10 !== 0) patient.tick();
      }
      await waitFor(
        'rtpengine has the packets',
        async () => (await count()) >= wanted || notYet(await count()),
      );
      await clock.advance(200);
      await reading;
    }
    const legs = meter.finish(await lab.media.readStatistics(call.mediaCallId));
    assert.equal(
      legs.map(([, one]) => [
        one.codec,
        Math.round(one.lossPercent!),
        diagnoseAudio(one),
        Math.floor(estimateMos(one)!),
      ]),
      [
        ['PCMA', 10, 'packetLoss', 2],
        ['PCMU', 0, undefined, 4],
      ],
    );
  });
});
