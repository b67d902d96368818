import { createServer, type AddressInfo } from 'node:net';
import { adoptDialogs } from '#appliance/call-control/signalling/adopted-dialog.js';
import { newSrf } from '#appliance/call-control/signalling/srf-types.js';
import { encodeFrame, FrameDecoder } from '#appliance/sip-engine/control/control-framing.js';
import { writeOk } from '#appliance/sip-engine/control/control-reply.js';
import { assertRejects, spec } from '#test/support/spec.js';

spec('adoptDialogs', (it) => {
  it('rejects when the SIP engine crashes, so that later takeovers are not blocked', async (t) => {
    const engine = createServer((socket) => {
      const decoder = new FrameDecoder((payload) => {
        const [requestId = '', word] = payload.toString('utf8').split('|');
        if (word === 'authenticate')
          socket.write(encodeFrame(writeOk({ messageId: 'm', requestId }, 'udp/127.0.0.1:5060')));
        else socket.destroy();
      });
      socket.on('data', (chunk: Buffer) => decoder.push(chunk));
    });
    await new Promise<void>((resolve) => engine.listen(0, '127.0.0.1', resolve));
    const srf = newSrf('calls');
    t.defer(() => {
      srf.disconnect();
      engine.close();
    });
    const connected = (): Promise<unknown> => new Promise((resolve) => srf.once('connect', resolve));
    const first = connected();
    srf.connect({ host: '127.0.0.1', port: (engine.address() as AddressInfo).port, secret: 's' });
    await first;
    const again = connected();
    await assertRejects(
      adoptDialogs(
        srf,
        'calls',
        { homeNodeIds: [], kind: 'INVITE' },
        () => false,
        () => undefined,
      ),
      /was lost before it replied/,
    );
    // drachtio-srf can only be disconnected while it is connected.
    await again;
  });
});
