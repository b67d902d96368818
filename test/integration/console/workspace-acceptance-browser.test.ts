/**
 * An agent handles a whole contact with the keyboard alone, in a browser beside a SIP phone. Halfway through, the node
 * that has the call, the conference and the page is killed.
 */
import type { Page } from 'playwright-core';
import type { TicketSummary, TicketView } from '#appliance/business/patients/tickets/schemas.js';
import { CARRIER_HZ, isOver, rings, type Party } from '#test/support/box/call-lab.js';
import { untilHeardTogether } from '#test/support/box/hearing.js';
import { clock, isEverythingInSync } from '#test/support/box/test-box.js';
import {
  logInToDemo,
  openWorkspaceSite,
  requestInPage,
  type WorkspaceSite,
} from '#test/support/browser/workspace-site.js';
import { MAIN_NUMBER } from '#test/support/site/story.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const CALLER = '13800180001';
const CLINICIAN = '8009';
const NOTES = ['发热两天，体温三十九度。', '医生建议今天就诊。'] as const;
const SUBJECT = '发热患者回访';
const WAIT = { deadlineMs: 20_000, intervalMs: 250 };

spec('the agent workspace', { deadlineMs: 100_000 }, (it, before) => {
  let site: WorkspaceSite;
  let page: Page;
  let caller: Party;
  let agent: Party;
  let clinician: Party;

  const notes = () => page.getByRole('textbox', { name: '通话小结' });
  const ticket = () => page.locator('.caller-tickets').getByText(SUBJECT);
  const dial = (): Promise<string> => site.lab.trunk.call('carrier', MAIN_NUMBER, CALLER);
  /** Presses a button's shortcut once the page has enabled it. */
  const press = async (keys: string): Promise<void> => {
    await page.locator(`button[aria-keyshortcuts="${keys}"]:enabled`).waitFor();
    await page.keyboard.press(keys);
  };
  const typeNote = async (text: string): Promise<void> => {
    await page.keyboard.press('Alt+N');
    await page.keyboard.press('Control+End');
    await page.keyboard.type(text);
    await page.locator('.note-state').getByText('已保存').waitFor();
  };
  /** Waits until each party receives the tones of all the others, and no other. */
  const untilAllHear = (...parties: readonly Party[]) =>
    Promise.all(
      parties.map(([farm, , call, own]) =>
        untilHeardTogether(
          farm,
          call,
          parties.flatMap(([, , , hz]) => (hz === own ? [] : hz)),
        ),
      ),
    );

  /** Each step needs the one before, so a failure ends the story instead of causing further timeouts. */
  let hasFailed = false;
  const step = (title: string, run: () => Promise<void>): void => {
    it(title, async () => {
      assert.ok(!hasFailed, 'the earlier steps have passed');
      hasFailed = true;
      await run();
      hasFailed = false;
    });
  };

  before({ deadlineMs: 200_000 }, async (t) => {
    site = await openWorkspaceSite((cleanUp) => t.defer(cleanUp));
    ({ page } = site.browser);
    page.setDefaultTimeout(WAIT.deadlineMs);
    const manager = await site.browser.openOther();
    await logInToDemo(manager, '值班主任');
    const targets = [{ priority: 'normal', responseMinutes: 1, resolutionMinutes: 600 }];
    await requestInPage(manager.page, 'PUT', 'ticket-settings', { targets });
    await manager.page.close();
  });

  step('answers the phone, takes a note and finds an article', async () => {
    const { lab, phone } = site;
    caller = [lab.trunk, 'carrier', await dial(), CARRIER_HZ];
    const { id } = await lab.until(lab.phones, phone.extension, undefined, rings, 'the phone rings');
    agent = [lab.phones, phone.extension, id, phone.hz];
    await press('Alt+Enter');
    await untilAllHear(caller, agent);
    await notes().waitFor();
    await typeNote(NOTES[0]);
    await page.keyboard.press('Alt+K');
    await page.keyboard.type('fashao');
    await page.keyboard.press('Enter');
    await page.locator('.knowledge-reader').getByText('从东门进入发热门诊').waitFor();
  });

  step('conferences a clinician, and all three hear each other', async () => {
    const { lab } = site;
    const { hz } = await lab.plugIn(CLINICIAN, {}, 'b');
    await press('Alt+C');
    await page.locator('[role=dialog] input:focus').waitFor();
    await page.keyboard.type(CLINICIAN);
    await page.keyboard.press('Enter');
    const { id } = await lab.until(lab.phones, CLINICIAN, undefined, rings, "the clinician's phone rings");
    await lab.phones.command({ do: 'answer', call: id });
    clinician = [lab.phones, CLINICIAN, id, hz];
    await untilAllHear(caller, agent, clinician);
  });

  step('creates a ticket', async () => {
    await page.keyboard.press('Alt+T');
    await page.locator('[role=dialog] input:focus').waitFor();
    await page.keyboard.type(SUBJECT);
    await page.keyboard.press('Enter');
    await ticket().waitFor();
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await site.browser.screenshot('workspace-conference');
    assert.equal([await site.browser.findViolations(), site.browser.errors], [[], []]);
  });

  step('keeps the call, the note and the ticket when the node is killed while the agent types', async () => {
    await site.box.kill('a');
    await typeNote(NOTES[1]);
    await untilAllHear(caller, agent, clinician);
    await page.reload();
    await notes()
      .filter({ hasText: NOTES.join('') })
      .waitFor();
    await ticket().waitFor();
    await site.browser.screenshot('workspace-taken-over');
  });

  step("wraps up, and shows the note, the disposition and the ticket on the caller's next call", async () => {
    const { lab } = site;
    await press('Alt+Q');
    await lab.until(lab.phones, agent[1], agent[2], isOver, 'the agent is released');
    await untilAllHear(caller, clinician);
    await press('Alt+1');
    await page.locator('.my-seat.seat-ready').waitFor();
    await lab.trunk.command({ do: 'hangUp', call: caller[2] });
    const sql = `SELECT disposition FROM calls WHERE caller LIKE '%${CALLER}' AND ended_wall_ms IS NOT NULL`;
    await waitFor(
      'the CDR has the disposition',
      async () => (await lab.query(sql, 'b')).join() === '1',
      WAIT,
    );
    const next = await dial();
    await page.locator('.contact-history li', { hasText: '已解决' }).getByText(NOTES.join('')).waitFor();
    await ticket().waitFor();
    await site.browser.screenshot('workspace-next-call');
    await lab.trunk.command({ do: 'hangUp', call: next });
  });

  step('escalates the ticket exactly once, with the killed node running again', async () => {
    await site.box.powerOn('a');
    await waitFor('everything is in sync', () => isEverythingInSync(site.box), { deadlineMs: 40_000 });
    const { answer } = await requestInPage<{ tickets: TicketSummary[] }>(page, 'POST', 'tickets/search', {
      search: CALLER,
    });
    assert.is(answer.tickets.length, 1);
    const countEscalations = async (): Promise<number> => {
      const { answer: view } = await requestInPage<TicketView>(
        page,
        'GET',
        `tickets/${answer.tickets[0]!.ticketId}`,
      );
      return view.events.filter(({ kind }) => kind === 'escalated').length;
    };
    await waitFor('the ticket is escalated', async () => (await countEscalations()) > 0, {
      deadlineMs: 80_000,
      intervalMs: 2000,
    });
    const escalatedAt = () => site.lab.query('SELECT MAX(escalated_wall_ms) FROM tickets', 'b');
    const first = await escalatedAt();
    // Each node's business process looks for due tickets again within this time.
    await clock.sleep(11_000);
    assert.equal([await countEscalations(), await escalatedAt()], [1, first]);
  });
});
