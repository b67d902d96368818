/** CI runs both tiers as root, and start-anywhere runs a whole site as root below such a folder. */
import { PrivateClone, type Account } from '#test/support/private-clone.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

/** @returns The output of the command, which must succeed. */
async function runInClone(t: TestContext, account: Account, command: string): Promise<string> {
  const clone = await PrivateClone.create(t, account);
  const { code, output } = await (await clone.run(t, command)).ended();
  assert.is(code, 0, output.slice(-20_000));
  return output;
}

spec('npm test below a home folder of mode 700', { deadlineMs: 850_000 }, (it) => {
  it('passes with the capabilities of a default container', async (t) => {
    // The power cut is skipped on a single node, so the emergency stories show that this node takes calls.
    const command = "sh -c 'npm test && npm test -- stories/telephony/emergency'";
    const output = await runInClone(t, 'container', command);
    assert.match(output, /[1-9]\d* passed, 0 failed, [1-9]\d* skipped/);
    assert.match(output, 'story passed: the reserved seat takes an emergency call');
  });
});
