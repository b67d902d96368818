/** Records the animation at the top of the README from the real demo page. */
import { mkdir, writeFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { RealClock } from '#cluster/base/clock.js';

/** At this width the page shows only the phone and the site. */
const VIEWPORT = { width: 1040, height: 768 };
const [PNG_WIDTH_AT, PNG_HEIGHT_AT] = [16, 20];
const FRAME_MS = 180;
/** How long a reader sees the call before the cut, the chosen button, and the result. */
const PAUSE_MS = { before: 2500, button: 700, result: 2500 };

const clock = new RealClock();

/**
 * Needs a call with an agent, and leaves the node that carried it without power.
 * @param folder Receives the frames.
 * @returns ImageMagick's arguments for the frames, with their real durations.
 */
export async function recordPowerCut(page: Page, folder: string): Promise<string[]> {
  await page.setViewportSize(VIEWPORT);
  const frames: { readonly data: string; readonly atMs: number }[] = [];
  const screen = await page.context().newCDPSession(page);
  screen.on('Page.screencastFrame', ({ data, metadata: { timestamp = 0 }, sessionId }) => {
    const atMs = timestamp * 1000;
    // The first frames may still have the size of the previous viewport.
    const png = Buffer.from(data, 'base64');
    const isWhole =
      png.readUInt32BE(PNG_WIDTH_AT) === VIEWPORT.width &&
      png.readUInt32BE(PNG_HEIGHT_AT) === VIEWPORT.height;
    if (isWhole && atMs - (frames.at(-1)?.atMs ?? 0) >= FRAME_MS) frames.push({ data, atMs });
    screen.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  await screen.send('Page.startScreencast', { format: 'png' });
  await clock.sleep(PAUSE_MS.before);
  const button = page.locator('.node[data-yours=true] button');
  // The recording has no mouse pointer, so a key press makes the focus ring show the button.
  await button.press('ArrowLeft');
  await clock.sleep(PAUSE_MS.button);
  await button.press('Enter');
  await page.locator('.gap strong').waitFor();
  await clock.sleep(PAUSE_MS.result);
  await screen.detach();
  await mkdir(folder, { recursive: true });
  const args: string[] = [];
  for (const [index, { data, atMs }] of frames.entries()) {
    const path = `${folder}/${index}.png`;
    const shownMs = (frames[index + 1]?.atMs ?? atMs + PAUSE_MS.result) - atMs;
    await writeFile(path, data, 'base64');
    args.push('-delay', String(Math.round(shownMs / 10)), path);
  }
  return args;
}
