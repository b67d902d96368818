import { findFreePortRange } from '#test/support/free-port.js';
import { assert, spec } from '#test/support/spec.js';

spec('free ports', (it) => {
  it('are never handed out twice, although nothing listens on them yet', async () => {
    const ports = new Set<number>();

    for (let count = 0; count < 150; count += 1) {
      const first = await findFreePortRange(2);
      ports.add(first).add(first + 1);
    }

    assert.is(ports.size, 300);
  });
});
