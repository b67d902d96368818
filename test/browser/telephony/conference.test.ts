/**
 * Browser tests of the conference controls and the monitor buttons, against an in-memory panel. The user guide's
 * screenshots are left in artefacts/panel-shots.
 */
import { join } from 'node:path';
import { findClipped } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { callOf, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { pollOnce, STAFF_SEATS, staffDirectory } from '#test/support/panel/supervision-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const DOCTOR = {
  guestId: 'g1',
  role: 'participant',
  party: { kind: 'trunk', number: '+8613900001200' },
  isAnswered: true,
  isOnCall: true,
};

async function open(t: TestContext, role: string, ownAgentId: string) {
  const pages = await PagesBrowser.open({
    roles: [role],
    departments: ['reception'],
    width: 1366,
    height: 768,
  });
  t.defer(() => pages.close());
  const { page, panel } = pages;
  const directory = staffDirectory(ownAgentId);
  const departments = directory.departments.map((one) => ({ ...one, hasOnCall: true }));
  const states = ['talking', 'ready', 'ready', 'wrapUp', 'notReady', 'ready'];
  const reported = STAFF_SEATS.map(({ agentId, ...seat }, at) =>
    at < states.length ? { ...seat, agentId, state: states[at] } : { ...seat, state: 'loggedOut' },
  );
  const phones = reported.map(({ seatId, extension, departmentIds }) => ({
    ...directory.seats[0],
    id: seatId,
    extension,
    departments: departmentIds,
  }));
  await prepareScreenPop(panel);
  panel.answers.set('directory', { ...directory, departments, seats: phones });
  panel.answers.set('seats', reported);
  for (const method of ['addGuest', 'monitorCall', 'removeGuest'])
    panel.answers.set(method, { guestId: 'g', done: true });
  /** Gives the call at 8001 these guests, on the server and on the page. */
  const show = async (guests: readonly object[]): Promise<void> => {
    const conference = { guests, isMixerDown: false };
    const fields = {
      ...talkingAt('8001'),
      openedWallMs: Date.now() - 95_000,
      recording: 'recording',
      conference,
    };
    panel.answers.set('calls', [callOf('c1', fields)]);
    await pollOnce(panel);
    await panel.live.refreshDirectory();
    const { seats, calls } = panel.live.snapshotOf(account);
    await pages.show({ seats, calls });
  };
  const account = panel.identity.options.cache.findByName('someone-0')!;
  await pollOnce(panel);
  await panel.live.refreshDirectory();
  return {
    pages,
    page,
    account,
    show,
    untilSent: (method: string, params: object) =>
      waitFor(
        method,
        () =>
          panel.commands.some(
            (one) =>
              one.method === method &&
              JSON.stringify({ ...one.params, ...params }) === JSON.stringify(one.params),
          ),
        { deadlineMs: 15_000 },
      ),
    inspect: async (file: string): Promise<void> => {
      await page.mouse.move(0, 0);
      const violations = await findViolations(page);
      await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', file) });
      assert.equal(violations, []);
    },
  };
}

spec('conferences in a browser', { deadlineMs: 110_000 }, (it) => {
  it('adds a colleague and the on-call doctor with the keyboard, and removes one', async (t) => {
    const { pages, page, show, untilSent, inspect } = await open(t, 'agent', '1001');
    const ringing = { guestId: 'g2', role: 'participant', party: { kind: 'seat', seatId: 'seat-8003' } };
    const guests = [DOCTOR, { ...ringing, isAnswered: false, isOnCall: false }];
    await pages.goTo('seat');
    for (const [language, suffix] of [
      ['zh', '.zh-CN'],
      ['en', ''],
    ] as const) {
      await pages.setLanguage(language);
      await show(guests);
      await page.locator('.guest-joined').waitFor();
      await inspect(`conference${suffix}.png`);
    }
    await page.keyboard.press('Alt+M');
    await untilSent('addGuest', { onCallDepartment: 'reception' });
    await page.keyboard.press('Alt+C');
    await page.getByText('This call is being recorded').waitFor();
    await page.locator('.directory input:focus').waitFor();
    await page.keyboard.type('8002');
    await inspect('conference-dialog.png');
    await page.keyboard.press('Enter');
    await untilSent('addGuest', { seat: 'seat-8001', number: '8002' });
    // The dialog keeps the focus until the response has arrived.
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Hang up 8003' }).press('Enter');
    await untilSent('removeGuest', { guest: 'g2' });
  });

  it('whispers from a chosen phone, changes the mode and stops', async (t) => {
    const { pages, page, account, show, untilSent, inspect } = await open(t, 'supervisor', 'none');
    await pages.goTo('supervisor');
    await pages.setLanguage('en');
    await show([]);
    // The agents' buttons need no scrolling on a laptop, whether the calls are beside them or below.
    await page.getByRole('button', { name: 'Whisper' }).waitFor();
    const size = page.viewportSize()!;
    const agents = "document.querySelector('.console-lists > section')";
    for (const width of [1280, 1366]) {
      assert.equal(await findClipped(page, width, 768), []);
      assert.is(await page.evaluate(`${agents}.scrollWidth - ${agents}.clientWidth`), 0, String(width));
    }
    await page.setViewportSize(size);
    await page.getByRole('button', { name: 'Whisper' }).click();
    await page.getByLabel('Your desk phone').fill('8007');
    await page.keyboard.press('Enter');
    await inspect('monitor-dialog.png');
    await page.getByRole('button', { name: 'Ring my phone' }).click();
    await untilSent('monitorCall', { agentSeat: 'seat-8001', seat: 'seat-8007', mode: 'whisper' });
    const party = { kind: 'seat', seatId: 'seat-8007' };
    await show([
      {
        guestId: 'g1',
        role: 'whisper',
        party,
        isAnswered: false,
        isOnCall: false,
        accountId: account.accountId,
      },
    ]);
    await page.getByText('Pick up 8007').waitFor();
    await inspect('monitor.png');
    await page.getByRole('button', { name: 'Barge' }).click();
    await untilSent('monitorCall', { seat: 'seat-8007', mode: 'barge' });
    await page.getByRole('button', { name: 'Stop' }).click();
    await untilSent('removeGuest', { guest: 'g1' });
  });
});
