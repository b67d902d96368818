/**
 * The reference hospital's first week, on a pair and a DR node from the image's root file system. Its staff use only the
 * Chinese panel and the consoles' menu. docs/developer/reference-hospital.md#the-first-week explains how to debug it.
 */
import { readFile, rm } from 'node:fs/promises';
import { HOUR_MS } from '#cluster/base/durations.js';
import { DR_NODE, PARTNER } from '#test/support/containers/operator.js';
import { failureText } from '#test/support/failure-text.js';
import { steps as days } from '#test/support/first-week/days.js';
import { openHospital, type Hospital, type Steps } from '#test/support/first-week/hospital.js';
import { steps as setUp } from '#test/support/first-week/set-up.js';
import { projectRoot } from '#test/support/project-files.js';
import { spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const EVIDENCE = `${projectRoot}/artefacts/first-week`;
const IS_HOLDING = process.env['WARDLINE_TEST_HOLD'] === '1';
const DEADLINE_MS = IS_HOLDING ? 4 * HOUR_MS : HOUR_MS / 3;

let hospital: Hospital;
let isSetUpBroken = false;
let failureCount = 0;

const say = (text: string) => process.stdout.write(`${new Date().toISOString()} ${text}\n`);

async function asksForRetry({ signal }: TestContext): Promise<boolean> {
  const file = `${EVIDENCE}/next`;
  // An answer that came too late for an earlier failure must not decide this one.
  await rm(file, { force: true });
  say(`the site stays up: write "retry" or "skip" to ${file}`);
  const answer = await waitFor('an answer', () => readFile(file, 'utf8'), {
    deadlineMs: DEADLINE_MS,
    intervalMs: 1000,
    signal,
  });
  await rm(file);
  return answer.trim() === 'retry';
}

async function runStep(file: string, name: string, t: TestContext): Promise<void> {
  say(name);
  try {
    // The query loads a step that has been corrected while the site was held.
    const url = new URL(`../support/first-week/${file}.js?${failureCount}`, import.meta.url);
    await ((await import(url.href)) as { steps: Steps }).steps[name]!(hospital, t);
  } catch (error) {
    failureCount += 1;
    const folder = `${EVIDENCE}/${failureCount}-${name.replaceAll(/\W+/g, '-')}`;
    say(`${failureText(error)}\nsee ${folder}`);
    await hospital.saveEvidence(folder);
    const isRetried = IS_HOLDING && (await asksForRetry(t));
    await hospital.phones.hangUpAll();
    if (!isRetried) throw error;
    await runStep(file, name, t);
  }
}

spec("the reference hospital's first week", { deadlineMs: DEADLINE_MS }, (it, before) => {
  before({ deadlineMs: HOUR_MS / 2 }, async (t) => {
    await rm(EVIDENCE, { recursive: true, force: true });
    hospital = await openHospital(t);
    await hospital.rack('a', '10.77.0.1');
    for (const { hostId, address = '' } of [PARTNER, DR_NODE]) await hospital.rack(hostId, address);
  });

  for (const [file, steps] of Object.entries({ 'set-up': setUp, days }))
    for (const name of Object.keys(steps))
      it(name, async (t) => {
        if (isSetUpBroken) t.skip('a step of the set-up has failed');
        isSetUpBroken = steps === setUp && !IS_HOLDING;
        await runStep(file, name, t);
        isSetUpBroken = false;
      });
});
