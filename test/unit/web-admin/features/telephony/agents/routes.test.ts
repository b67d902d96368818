import { SEAT_DEFAULTS, EMPTY_CONTROL, panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('live', 'prompts', 'seat', 'session', 'staff');

async function send(
  panel: OpenedPanel,
  cookie: string,
  [method, url]: readonly ['POST' | 'DELETE', string],
  payload?: object,
): Promise<readonly [status: number, text: string]> {
  const headers = panel.headers(cookie);
  const answer = await panel.server.inject({ method, url, headers, ...(payload ? { payload } : {}) });
  return [answer.statusCode, answer.body];
}

const SEAT = {
  seatId: 'seat-8001',
  extension: '8001',
  agentId: '1001',
  state: 'ready',
  departmentIds: ['reception'],
  takesEmergencies: true,
  isReachable: true,
  ...SEAT_DEFAULTS,
};
const callAt = (callId: string, departmentId: string, seatId: string) => ({
  callId,
  name: 'talking',
  direction: 'inbound',
  dialled: '1',
  openedWallMs: 0,
  caller: { kind: 'trunk', trunkId: 't', number: '139' },
  other: { kind: 'seat', seatId },
  queuePosition: { departmentId, priority: 0, arrivedWallMs: 0 },
});

/** Opens a panel in which agent 1001 is linked to the first account that logs in. */
async function openPanelWithAgent(seats: readonly object[] = [SEAT]): Promise<OpenedPanel> {
  const panel = await openPanel();
  const directory = EMPTY_CONTROL['directory'] as object;
  const own = { id: '1001', name: '王芳', departments: [], skills: [], language: 'zh', account: 'someone-0' };
  panel.answers.set('directory', { ...directory, agents: [own] });
  panel.answers.set('seats', seats);
  panel.answers.set('calls', [
    callAt('c-own', 'emergency', 'seat-8001'),
    callAt('c-other', 'emergency', 'seat-8002'),
  ]);
  panel.answers.set('commandSeat', { outcome: 'readyOk' });
  panel.live.start();
  panel.live.stop();
  await panel.live.refreshDirectory();
  return panel;
}

spec("logged-in user's own seat", (it) => {
  it("accepts the same commands as the phone, only for the user's own agent and seat", async () => {
    const panel = await openPanelWithAgent();
    const own = await panel.logIn(['agent'], ['reception']);
    const other = await panel.logIn(['agent'], ['reception']);
    assert.equal(await send(panel, own, ['POST', '/api/seat'], { kind: 'ready' }), [
      200,
      '{"outcome":"readyOk"}',
    ]);
    assert.equal(panel.commands.at(-1)?.params, { seat: 'seat-8001', command: 'ready', numbers: [] });
    await send(panel, own, ['POST', '/api/seat'], { kind: 'login', seatId: 'seat-8002', pin: '4001' });
    assert.equal(panel.commands.at(-1)?.params, {
      seat: 'seat-8002',
      command: 'login',
      numbers: ['1001', '4001'],
    });
    assert.is((await send(panel, other, ['POST', '/api/seat'], { kind: 'ready' }))[0], 404);
    assert.is((await send(panel, own, ['POST', '/api/seat'], { kind: 'dance' }))[0], 400);
  });

  it("needs no PIN, and operates only the user's own phone, with an audit entry for each destination", async () => {
    const panel = await openPanelWithAgent();
    const own = await panel.logIn(['agent'], ['reception']);
    const other = await panel.logIn(['agent'], ['reception']);
    await send(panel, own, ['POST', '/api/seat'], { kind: 'login', seatId: 'seat-8002' });
    assert.is(panel.commands.at(-1)?.params['isAuthenticated'], true);
    panel.answers.set('controlPhone', { outcome: 'done' });
    const command = { action: 'dial', to: { number: '13800138000' } };
    assert.is((await send(panel, other, ['POST', '/api/seat/phone'], command))[0], 404);
    assert.is(
      (await send(panel, own, ['POST', '/api/seat/phone'], { ...command, to: { number: '*12' } }))[0],
      400,
    );
    await send(panel, own, ['POST', '/api/seat/phone'], command);
    assert.equal(panel.commands.at(-1)?.params, { seat: 'seat-8001', command });
    const dialled = panel.store.entries.filter(({ action }) => action === 'phoneDialled');
    assert.equal(
      dialled.map(({ subject }) => subject),
      ['138****8000'],
    );
  });

  it('is the seat of the latest login, even while a call continues at the previous one', async () => {
    const last = { ...SEAT, seatId: 'seat-8002', extension: '8002' };
    const panel = await openPanelWithAgent([{ ...SEAT, state: 'talking', isLeaving: true }, last]);
    const cookie = await panel.logIn(['agent'], ['reception']);
    await send(panel, cookie, ['POST', '/api/seat'], { kind: 'emergency' });
    assert.is(panel.commands.at(-1)?.params['seat'], 'seat-8002');
  });

  it('can replace an agent who forgot to log out but not one who is working, and audits each login', async () => {
    const seatOf = (extension: string, state: string) => ({
      ...SEAT,
      seatId: `seat-${extension}`,
      extension,
      agentId: '1002',
      state,
    });
    const panel = await openPanelWithAgent([
      seatOf('8002', 'ready'),
      seatOf('8003', 'talking'),
      seatOf('8004', 'notReady'),
    ]);
    panel.answers.set('commandSeat', { outcome: 'loginOk' });
    const cookie = await panel.logIn(['agent'], ['reception']);
    const logIn = async (seatId: string): Promise<string> =>
      (await send(panel, cookie, ['POST', '/api/seat'], { kind: 'login', seatId, pin: '4001' }))[1];
    assert.match(await logIn('seat-8002'), 'seatTaken');
    assert.match(await logIn('seat-8003'), 'seatTaken');
    assert.match(await logIn('seat-8004'), 'loginOk');
    const logins = panel.store.entries.filter(({ action }) => action === 'seatLogin');
    assert.equal(
      logins.map(({ subject, outcome }) => `${subject} ${outcome}`),
      ['seat-8002 refused', 'seat-8003 refused', 'seat-8004 done'],
    );
  });

  it("is found regardless of the letter case of the agent's linked account name", async () => {
    const panel = await openPanelWithAgent();
    const directory = EMPTY_CONTROL['directory'] as object;
    const own = {
      id: '1001',
      name: '王芳',
      departments: [],
      skills: [],
      language: 'zh',
      account: 'Someone-0',
    };
    panel.answers.set('directory', { ...directory, agents: [own] });
    await panel.live.refreshDirectory();
    const cookie = await panel.logIn(['agent'], ['reception']);
    assert.is((await send(panel, cookie, ['POST', '/api/seat'], { kind: 'ready' }))[0], 200);
  });

  it('shows its current call even if the account cannot see that department', async () => {
    const panel = await openPanelWithAgent();
    const cookie = await panel.logIn(['agent'], ['reception']);
    const answer = await panel.server.inject({ url: '/api/live', headers: panel.headers(cookie) });
    assert.equal(
      answer.json<{ calls: { callId: string }[] }>().calls.map(({ callId }) => callId),
      ['c-own'],
    );
  });
});

spec('agents and seats', (it) => {
  it('are changed through call control, and PINs never appear in responses or the audit log', async () => {
    const panel = await openPanelWithAgent();
    const cookie = await panel.logIn(['operations']);
    const body = { name: '王芳', pin: '47114711', departments: ['reception'], skills: [], language: 'zh' };
    const [status, text] = await send(panel, cookie, ['POST', '/api/staff/agents/1001'], body);
    assert.equal([status, text], [200, '{"done":true}']);
    const command = panel.commands.find(({ method }) => method === 'changeStaff');
    assert.match(JSON.stringify(command?.params), /"kind":"putAgent".*"pin":"47114711"/);
    assert.not.match(JSON.stringify([panel.store.entries, panel.logged]), /47114711/);
    const [bad, output] = await send(panel, cookie, ['POST', '/api/staff/agents/1001'], {
      ...body,
      pin: '12',
    });
    assert.is(bad, 400);
    assert.match(output, /Enter a PIN of 4 to 16 digits/);
    assert.is((await send(panel, cookie, ['DELETE', '/api/staff/agents/x']))[0], 400);
  });
});

spec("agent's linked account", (it) => {
  it('accepts the name formats of enterprise directory accounts', async () => {
    const panel = await openPanelWithAgent();
    const cookie = await panel.logIn(['operations']);
    const save = async (account: string): Promise<number> => {
      const body = { name: '王芳', departments: [], skills: [], language: 'zh', account };
      return (await send(panel, cookie, ['POST', '/api/staff/agents/1001'], body))[0];
    };
    for (const account of ['li.wei@hospital.example', '王芳', 'Li Wei', 'x'.repeat(128)])
      assert.is(await save(account), 200, account);
    for (const account of ['', ' ', 'li.wei ', 'x'.repeat(129)]) assert.is(await save(account), 400, account);
  });
});

spec('prompt uploads', (it) => {
  it('must be WAV audio within the size that rtpengine plays', async () => {
    const panel = await openPanel();
    const headers = { ...panel.headers(await panel.logIn(['operations'])), 'content-type': 'audio/wav' };
    const ask = async (payload: Buffer, type = 'audio/wav'): Promise<number> =>
      (
        await panel.server.inject({
          method: 'POST',
          url: '/api/prompts/zh-CN/greeting',
          payload,
          headers: { ...headers, 'content-type': type },
        })
      ).statusCode;
    assert.is(await ask(Buffer.alloc(1000)), 200);
    assert.is(await ask(Buffer.alloc(2_000_000)), 413);
    assert.is(await ask(Buffer.from('{}'), 'application/json'), 400);
    assert.is(await ask(Buffer.from('x'), 'audio/mpeg'), 415);
  });

  it('are rejected on other routes, which have a smaller body limit', async () => {
    const { server, headers } = await openPanel();
    const ask = async (payload: Buffer | object, type: string): Promise<readonly [number, number]> => {
      const asked = { method: 'POST', url: '/api/session', payload } as const;
      const { statusCode, json } = await server.inject({
        ...asked,
        headers: { ...headers(), 'content-type': type },
      });
      return [statusCode, json<{ error: { fields?: readonly unknown[] } }>().error.fields?.length ?? 0];
    };
    assert.equal(await ask(Buffer.alloc(30_000), 'audio/wav'), [400, 0]);
    const many = Object.fromEntries(Array.from({ length: 5000 }, (_, at) => [`field${String(at)}`, 1]));
    assert.equal(await ask(many, 'application/json'), [413, 0]);
  });
});
