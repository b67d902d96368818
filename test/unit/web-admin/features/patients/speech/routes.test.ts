/** Who may read a live transcript and from which node, and what the Speech page and its alarms report. */
import { endConfirmation } from '#cluster/store/identity/account-trust.js';
import { splitMarks } from '#web-admin/features/recording/recordings/model/split-marks.js';
import { EMPTY_CONTROL, panelWith } from '#test/support/panel/open-panel.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { exampleSpeechStatus } from '#test/support/panel/example-speech.js';
import { assert, spec } from '#test/support/spec.js';
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import type { ApiResponse } from '#web-admin/http/contract.js';

const openPanel = panelWith('calls', 'speech');

const READY = { status: exampleSpeechStatus() };
const lineOf = (text: string) => ({
  id: text,
  speaker: 'caller',
  startWallMs: 1,
  durationMs: 1,
  text,
  marks: [],
});

/** Opens the panel of node a. Node b has speech recognition. */
async function openSite(linkedRole = 'agent') {
  const partner = { calls: [] as object[] };
  const panel = await openPanel({
    peer: async (nodeId) => {
      if (nodeId !== 'b') throw new Error('down');
      const status = { ...(EMPTY_CONTROL['status'] as object), speech: READY };
      const control = { ...EMPTY_CONTROL, status, calls: partner.calls };
      return { ...(await panel.live.snapshot()), nodeId, control, alarms: [] } as unknown as NodeSnapshot;
    },
  });
  await panel.server.ready();
  const { show } = await prepareScreenPop(panel);
  const [agent, colleague] = [await panel.logIn([linkedRole]), await panel.logIn(['agent'])];
  const get = (path: string, cookie = agent) =>
    panel.server.inject({ url: `/api/${path}`, headers: panel.headers(cookie) });
  /** Lets a minute pass, after which node a reports this. */
  const report = async (speech: object | undefined): Promise<readonly string[]> => {
    await panel.clock.advance(60_000);
    panel.answers.set('status', { ...(EMPTY_CONTROL['status'] as object), speech });
    await show([]);
    await panel.tasks.find(({ name }) => name === 'speech load')!.run();
    return (await panel.live.snapshot()).alarms
      .map(({ code }) => code)
      .filter((code) => code.startsWith('speech'));
  };
  return { panel, partner, show, colleague, get, report };
}

spec('the live transcript', (it) => {
  for (const role of ['supervisor', 'dutyManager'] as const)
    it(`is refused to a ${role} who has linked the agent to their own account`, async () => {
      const { panel, show, get } = await openSite(role);
      panel.answers.set('transcript', { lines: [lineOf('孩子发热')] });
      await show([callOf('c1', talkingAt('8001'))]);
      assert.match((await get('calls/c1/transcript')).body, /PANEL_NOT_ALLOWED/);
    });

  it('is refused to a new account, which its creator may hold', async () => {
    const { panel, show, get } = await openSite();
    const { cache } = panel.identity.options;
    cache.merge({
      accounts: cache.accounts.map((one) => ({
        ...endConfirmation(one, 'creator'),
        revision: one.revision + 1,
      })),
    });
    panel.answers.set('transcript', { lines: [lineOf('孩子发热')] });
    await show([callOf('c1', talkingAt('8001'))]);
    assert.match((await get('calls/c1/transcript')).body, /PANEL_NOT_CONFIRMED/);
  });

  it('comes from the node that has the call, only to the agent who has answered, with one audit entry', async () => {
    const { panel, partner, show, colleague, get } = await openSite();
    panel.answers.set('b transcript', { lines: [lineOf('孩子发热')], disposition: '2' });
    partner.calls = [callOf('c1', { name: 'waiting', ringingSeatIds: ['seat-8001'] })];
    await show([]);
    assert.match((await get('calls/c1/transcript')).body, /PATIENT_NOT_SERVED/);
    partner.calls = [callOf('c1', talkingAt('8001'))];
    await show([]);
    assert.match((await get('calls/c1/transcript', colleague)).body, /PATIENT_NOT_SERVED/);
    assert.match(
      (await get('calls/c1/transcript', await panel.logIn(['dutyManager']))).body,
      /PANEL_NOT_ALLOWED/,
    );
    await get('calls/c1/transcript');
    const response = await get('calls/c1/transcript?after=x');
    assert.equal(response.json(), { lines: [lineOf('孩子发热')], cursor: '孩子发热', disposition: '2' });
    assert.equal(panel.commands.at(-1), {
      service: 'b calls',
      method: 'transcript',
      params: { call: 'c1', seat: 'seat-8001', after: 'x' },
    });
    await panel.clock.advance(1);
    const audited = JSON.stringify(panel.store.entries);
    assert.is(audited.match(/transcriptViewed/g)?.length, 1);
    assert.not.match(audited + panel.logged.join(), /孩子/);
  });

  it('includes the lines from before a planned move, and stays available in wrap-up', async () => {
    const { panel, show, get, report } = await openSite();
    await report(READY);
    panel.answers.set('b transcript', { lines: [lineOf('之前')] });
    panel.answers.set('transcript', { lines: [lineOf('之后')] });
    const read = async (): Promise<unknown> =>
      (await get('calls/c1/transcript'))
        .json<ApiResponse<'GET /api/calls/:callId/transcript'>>()
        .lines.map(({ text }) => text);
    await show([callOf('c1', talkingAt('8001'))]);
    assert.equal(await read(), ['之前', '之后']);
    panel.records.push({ callId: 'c1', direction: 'inbound', caller: '1', department: 'reception' } as never);
    await show([], [seatOf('8001', { state: 'wrapUp', callId: 'c1' })]);
    assert.equal(await read(), ['之后', '之前']);
  });

  it('highlights an emergency keyword over any other mark', () => {
    const marks = [
      { start: 0, end: 4, kind: 'intent' },
      { start: 2, end: 4, kind: 'emergency' },
    ] as const;
    const pieces = splitMarks({ text: '孩子胸痛半天', marks }).map(({ text, kind }) => [text, kind]);
    assert.equal(pieces, [
      ['孩子', 'intent'],
      ['胸痛', 'emergency'],
      ['半天', undefined],
    ]);
  });
});

spec('the state of speech recognition', (it) => {
  it('raises an alarm for a lasting failure, and for a node that lacks what its partner has', async () => {
    const { report } = await openSite();
    const failed = { problem: 'the process does not respond' };
    assert.equal([await report(failed), await report(READY), await report(failed)], [[], [], []]);
    assert.equal(await report(failed), ['speechUnavailable']);
    assert.equal(await report(undefined), ['speechMissing']);
  });

  it('counts what was skipped across a restart of the process, and raises an alarm', async () => {
    const { panel, get, report } = await openSite();
    const skipping = (skipped: number, startedWallMs: number): object => {
      const counts = { ...READY.status.counts, agent: { ...READY.status.counts.agent, skipped } };
      return {
        status: {
          ...READY.status,
          load: skipped / 10,
          startedWallMs,
          counts,
          lastSkippedWallMs: panel.clock.wallMs(),
        },
      };
    };
    await report(skipping(5, 1));
    await report(skipping(9, 1));
    assert.equal(await report(skipping(2, 2)), ['speechOverloaded']);
    const response = await get('speech', await panel.logIn(['supervisor']));
    const { nodes, history } = response.json<ApiResponse<'GET /api/speech'>>();
    assert.equal(
      nodes.map(({ state }) => state),
      ['ready', 'ready', 'unknown'],
    );
    assert.equal(
      history.map(({ loads, skipped }) => [loads['a'], skipped]),
      [[0.9, { waiting: 0, caller: 0, agent: 6 }]],
    );
    assert.match(
      (await get('../metrics', await panel.logIn(['operations']))).body,
      /speech_utterances_total\{priority="agent",result="skipped"\} 2/,
    );
  });
});
