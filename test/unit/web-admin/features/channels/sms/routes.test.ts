/** Tests what the panel does with SMS without a store. contract/channels/services-in-the-panel tests its routes. */
import { splitSms } from '#cluster/rules/sms/model/sms-text.js';
import { sendSms } from '#web-admin/features/platform/alerts/send-sms.js';
import { commandsOver } from '#web-admin/site-state/local-commands.js';
import { assert, spec } from '#test/support/spec.js';

spec('SMS in the panel', (it) => {
  it('does not repeat an alert that has reached some of its numbers', async () => {
    const commands = commandsOver((_process, _method, { number }) =>
      number === 'bad' ? Promise.reject(new Error('refused')) : Promise.resolve({ problem: null }),
    );
    const kindOf = async (...numbers: string[]) => (await sendSms(commands, numbers, 'x'))?.kind;
    assert.equal(
      [await kindOf('1'), await kindOf('1', 'bad'), await kindOf('bad')],
      [undefined, 'partial', 'rejected'],
    );
  });

  it('splits texts at 70 characters', () => {
    assert.equal(
      [70, 71, 134, 135].map((length) => splitSms('好'.repeat(length)).length),
      [1, 2, 2, 3],
    );
  });
});
