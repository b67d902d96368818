import { PrivateClone } from '#test/support/private-clone.js';
import { assert, spec } from '#test/support/spec.js';

spec('the run of both tiers below a home folder of mode 700', { deadlineMs: 5_000_000 }, (it) => {
  it('passes as root', async (t) => {
    const clone = await PrivateClone.create(t, 'root');
    const { code, output } = await (await clone.run(t, 'npm test -- test/ --fail-on-skip')).ended();
    assert.is(code, 0, output.slice(-20_000));
    assert.match(output, /[1-9]\d* passed, 0 failed, 0 skipped/);
  });
});
