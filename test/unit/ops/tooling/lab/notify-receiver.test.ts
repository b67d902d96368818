import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import {
  BlockReader,
  openNotifyReceiver,
  parseNotifyMessage,
  type NotifyMessage,
} from '#ops/tooling/lab/machine/notify-receiver.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const OUTPUT = ['STATUS=就绪', 'x'.repeat(4096), 'BARRIER=1'];
const BLOCKS = Buffer.concat(OUTPUT.map((text) => Buffer.concat([Buffer.from(text)], 4096)));

spec('notify receiver', (it) => {
  it('preserves datagram boundaries wherever the stream is split', () => {
    for (let at = 0; at <= BLOCKS.length; at += 1) {
      const seen: string[] = [];
      const reader = new BlockReader((text) => seen.push(text));
      for (const piece of [BLOCKS.subarray(0, at), BLOCKS.subarray(at)]) reader.feed(piece);
      assert.equal(seen, OUTPUT);
    }
  });

  it('parses a message by key and skips lines without "="', () => {
    assert.equal(parseNotifyMessage('READY=1\nrubbish\nSTATUS=a=b\n'), { READY: '1', STATUS: 'a=b' });
  });

  it('receives a message from systemd-notify, which exits successfully', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-notify-'));
    t.defer(() => rm(folder, { recursive: true }));
    const seen: NotifyMessage[] = [];
    const receiver = await openNotifyReceiver(
      join(folder, 'n.sock'),
      (message) => seen.push(message),
      new RealClock(),
    );
    t.defer(() => {
      receiver.close();
    });
    const env = { ...process.env, NOTIFY_SOCKET: receiver.socketPath };
    const sender = spawn('systemd-notify', ['--ready', '--status=就绪'], {
      env,
      stdio: 'ignore',
    });
    t.defer(() => {
      sender.kill();
    });
    assert.equal(await once(sender, 'exit'), [0, null]);
    await waitFor('READY=1 has arrived', () => seen.some((message) => message['READY'] === '1'));
    assert.is(seen[0]?.['STATUS'], '就绪');
    receiver.close();
    assert.is(receiver.isOpen, false);
  });
});
