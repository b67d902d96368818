/** Checks that phone numbers are masked by role on every route that returns them. */
import { isMasked, maskNumber } from '#cluster/base/masks.js';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('calls', 'live', 'routing');

const NUMBER = '+8613800130901';
const MASKED = '+86138****0901';
const HOSPITAL = '+861065123456';
const RANGE = { from: 0, to: 9 };

const cdr = (callId: string, fields: Partial<Cdr>): Cdr =>
  ({
    callId,
    direction: 'inbound',
    caller: NUMBER,
    dialled: HOSPITAL,
    divertedFrom: null,
    department: 'reception',
    openedWallMs: 1,
    answeredWallMs: null,
    endedWallMs: null,
    node: 'a',
    seat: null,
    agent: null,
    waitedMs: null,
    talkedMs: null,
    endReason: null,
    disposition: null,
    ...fields,
  }) as Cdr;

const liveCall = (callId: string, fields: object = {}): object => ({
  callId,
  name: 'talking',
  direction: 'inbound',
  dialled: HOSPITAL,
  divertedFrom: NUMBER,
  openedWallMs: 0,
  departmentId: 'reception',
  caller: { kind: 'trunk', trunkId: 't', number: NUMBER },
  ...fields,
});

async function open(calls = [liveCall('live')]): Promise<OpenedPanel> {
  const panel = await openPanel();
  const steps = [{ kind: 'diverted', node: 'a', wallMs: 1, detail: { number: NUMBER } }];
  panel.records.push(
    // The steps are not enumerable, because a real CDR does not contain them.
    Object.defineProperty(cdr('past', { divertedFrom: NUMBER }), 'steps', { value: steps }),
    cdr('out', { direction: 'outbound', caller: 'seat-8001', dialled: NUMBER }),
  );
  const callback = { number: NUMBER, trunkId: 't', reason: 'requested' };
  panel.answers.set('calls', calls);
  panel.answers.set('queue', [{ callId: 'back', departmentId: 'reception', mediaNode: 'a', callback }]);
  panel.answers.set('routing', { config: { callers: [{ id: 'vip', number: NUMBER }] } });
  panel.live.start();
  panel.live.stop();
  await panel.live.refreshDirectory();
  return panel;
}

async function askAs(
  panel: OpenedPanel,
  role: string,
  route: string,
  payload?: object,
  department = 'reception',
) {
  const [method, url = ''] = route.split(' ');
  const headers = panel.headers(await panel.logIn([role], [department]));
  return panel.server.inject({ method: method as 'GET', url, headers, ...(payload && { payload }) });
}

spec('phone number masking', (it) => {
  it('hides four digits of a personal number and leaves short numbers alone', () => {
    const masked = ['13800130901', '010-6512-3456', '5123456', '120', 'seat-8001', ''].map(maskNumber);
    assert.equal(masked, ['138****0901', '010-****-3456', '***3456', '120', 'seat-8001', '']);
    assert.equal(masked.map(isMasked), [true, true, true, false, false, false]);
  });

  it('applies to lists, details, exports, live calls and callbacks, except for two roles', async () => {
    const panel = await open();
    const requests = [
      ['POST /api/calls/search', RANGE],
      ['POST /api/calls/csv', RANGE],
      ['GET /api/calls/past'],
      ['GET /api/live'],
    ] as const;
    for (const role of [
      'agent',
      'supervisor',
      'operations',
      'integration',
      'dutyManager',
      'complianceOfficer',
    ])
      for (const [route, payload] of requests) {
        const { body } = await askAs(panel, role, route, payload);
        const isFull = role === 'dutyManager' || role === 'complianceOfficer';
        const found = [NUMBER, MASKED, HOSPITAL].map((text) => body.includes(text));
        assert.equal(found, [isFull, !isFull, true], `${role} ${route}`);
      }
  });

  it('applies to caller rules for roles that cannot edit them', async () => {
    const panel = await open();
    assert.ok((await askAs(panel, 'supervisor', 'GET /api/routing')).body.includes(MASKED));
    assert.ok((await askAs(panel, 'operations', 'GET /api/routing')).body.includes(NUMBER));
  });

  it("shows a live emergency caller's number to staff who take calls", async () => {
    const panel = await open([liveCall('live', { isEmergency: true })]);
    assert.ok((await askAs(panel, 'agent', 'GET /api/live')).body.includes(NUMBER));
    assert.not.ok((await askAs(panel, 'operations', 'GET /api/live')).body.includes(NUMBER));
  });

  it('reveals one number to a permitted role, and audits it', async () => {
    const panel = await open();
    const reveal = async (role: string, callId: string, department?: string): Promise<unknown> => {
      const answer = await askAs(panel, role, `POST /api/calls/${callId}/number`, undefined, department);
      return answer.json<{ number?: string }>().number ?? answer.statusCode;
    };
    assert.equal(
      [await reveal('agent', 'live'), await reveal('agent', 'back'), await reveal('supervisor', 'out')],
      [NUMBER, NUMBER, NUMBER],
    );
    assert.equal(
      [
        await reveal('agent', 'past'),
        await reveal('agent', 'live', 'pharmacy'),
        await reveal('supervisor', 'past', 'pharmacy'),
        await reveal('operations', 'live'),
      ],
      [404, 404, 404, 403],
    );
    const revealed = panel.store.entries.filter(({ action }) => action === 'numberRevealed');
    assert.equal(revealed.map(({ subject }) => subject).sort(), ['back', 'live', 'out']);
  });

  it('refuses a search that would undo the mask digit by digit, and audits a whole number', async () => {
    const panel = await open();
    const search = async (role: string, number: string): Promise<number> =>
      (await askAs(panel, role, 'POST /api/calls/search', { ...RANGE, number })).statusCode;
    assert.equal(
      [await search('agent', '0901'), await search('agent', '30901'), await search('agent', '13800130901')],
      [200, 400, 200],
    );
    assert.is(await search('dutyManager', '30901'), 200);
    assert.equal(
      panel.store.entries.map(({ action, subject }) => `${action} ${subject}`),
      ['numberSearched 138****0901'],
    );
  });
});
