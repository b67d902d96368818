import { EventEmitter } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { assert, spec } from '#test/support/spec.js';
import { acceptFirst, HELD_TURNS_MAX } from '#web-admin/http/accept-first.js';

function open() {
  const server = new EventEmitter();
  const served: unknown[] = [];
  acceptFirst(server, ({ url }) => void served.push(url));
  const request = (url: string, destroyed = false) => server.emit('request', { url, socket: { destroyed } });
  const accept = (): Promise<void> => {
    server.emit('connection');
    return nextTurn();
  };
  return { served, request, accept };
}

spec('acceptFirst', (it) => {
  it('holds requests until a turn brings no connection, and then serves the remaining clients in order', async () => {
    const { served, request, accept } = open();
    request('/before');
    await accept();
    request('/first');
    request('/left', true);
    await accept();
    request('/second');
    assert.equal(served, ['/before']);
    await nextTurn();
    request('/after');
    assert.equal(served, ['/before', '/first', '/second', '/after']);
  });

  it('serves requests during a flood of connections', async () => {
    const { served, request, accept } = open();
    await accept();
    request('/held');
    for (let turn = 1; turn < HELD_TURNS_MAX; turn += 1) await accept();
    assert.equal(served, ['/held']);
  });
});
