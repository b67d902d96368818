import { PartEncryptor } from '#appliance/recorder/capture/part-encryptor.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';

/** Adds one segment for each call before the first key is ready. Only the call `live` stays open. */
async function encryptAtOnce(callIds: readonly string[], bytes: number) {
  const result = { stored: [] as string[], lostMs: 0 };
  const encryptor = new PartEncryptor({
    archive: {
      openPart: ({ callId }) => ({
        append: () => void result.stored.push(callId),
        close: () => undefined,
        storedAtMs: undefined,
      }),
      reportLoss: (audioMs) => void (result.lostMs += audioMs),
    },
    takeKey: () => Promise.resolve({ sessionKey: Buffer.alloc(32), keyPackets: [] }),
    encrypt: () => Buffer.of(),
    nextId: () => 'part',
    log: openLog({ name: 'recorder', level: 'silent' }),
  });
  for (const callId of callIds) {
    const part = encryptor.open({ callId, generation: 0, retentionClass: 'outpatient' });
    part.add([{ startWallMs: 0, durationMs: 2000, data: Buffer.alloc(bytes) }]);
    if (callId !== 'live') part.close('ended');
  }
  await encryptor.settle();
  return result;
}

spec('parts that wait for a session key', (it) => {
  it('serve a live call before the calls that have ended', async () => {
    assert.equal(await encryptAtOnce(['1', '2', '3', 'live'], 16), {
      stored: ['1', 'live', '2', '3'],
      lostMs: 0,
    });
  });

  it('give up the oldest ended call for a live one when the memory is full, and report the loss', async () => {
    assert.equal(await encryptAtOnce(['1', '2', 'live'], 20e6), { stored: ['live', '2'], lostMs: 2000 });
  });
});
