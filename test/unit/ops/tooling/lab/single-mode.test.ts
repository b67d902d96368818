import { parseStartArguments } from '#ops/tooling/lab/command/start-arguments.js';
import { singleSite, TEST_SLOT } from '#ops/tooling/lab/single-mode.js';
import { assert, spec } from '#test/support/spec.js';

spec('single mode', (it) => {
  it('is chosen by --single or by the host', () => {
    for (const { isSingle, layout } of [parseStartArguments(['--single']), parseStartArguments([], true)])
      assert.equal([isSingle, layout], [true, 'single']);
  });

  it('refuses the options that need namespaces', () => {
    assert.throws(() => parseStartArguments(['--layout', 'pair'], true), /--layout pair is not available/);
    assert.throws(() => parseStartArguments(['--single', '--attach', 'eth0']), /--attach is not available/);
  });

  it('gives each slot its own address, and its own ports apart from those of SIP', () => {
    for (let slot = 1; slot <= TEST_SLOT; slot += 1) {
      const [lower, { nodes, ports }] = [singleSite(slot - 1), singleSite(slot)];
      assert.is.not(nodes[0]?.address, lower.nodes[0]?.address);
      assert.equal(
        Object.values(ports).filter((port) => port <= lower.rtp.portMax),
        [5060, 5061],
      );
    }
  });
});
