/** Scrapes an in-memory panel whose own call control answers and whose peers do not. */
import { openPanel } from './open-panel.js';

export async function scrapeExample(): Promise<string> {
  const panel = await openPanel();
  panel.live.start();
  await panel.clock.advance(1000);
  panel.live.stop();
  const headers = panel.headers(await panel.logIn(['integration']));
  return (await panel.server.inject({ url: '/metrics', headers })).body;
}
