/** Tests the collectors and the checker, by damaging the site after a run. */
import { notYet, waitFor } from '#test/support/wait.js';
import { decideVerdict, type Attempt, type Received } from './checker.js';
import { collectStored } from './client-log.js';
import { collectReceived, type PlantingClient } from './record-clients.js';
import type { SiteAccess } from './site-access.js';

/**
 * Removes the oldest acknowledged record of each kind, and repeats the newest.
 * @returns The violations that the checker has reported, as `<kind> <key> <problem>`.
 * @throws Error unless it reports every one of them.
 */
export async function plantAndCatch(
  site: SiteAccess,
  clients: readonly PlantingClient[],
  attempts: readonly Attempt[],
): Promise<readonly string[]> {
  const received = await collectReceived(site);
  const isReceived = (attempt: Attempt): boolean =>
    received.some(({ kind, key }: Received) => kind === attempt.kind && key === attempt.key);
  const damaged: Attempt[] = [];
  const expected: string[] = [];
  for (const client of clients) {
    const { kind } = client;
    const isSent = kind === 'booking' || kind === 'sms';
    const [lost, ...others] = attempts.filter(
      (one) => one.kind === kind && one.outcome === 'acknowledged' && (!isSent || isReceived(one)),
    );
    const doubled = others.at(-1);
    if (lost === undefined || doubled === undefined) throw new Error(`too few records of the kind ${kind}`);
    await client.plantLoss(lost.key);
    await client.plantDuplicate(doubled.key);
    damaged.push(lost, doubled);
    expected.push(`${kind} ${lost.key} lost`, `${kind} ${doubled.key} duplicated`);
    if (isSent) expected.push(`${kind} ${doubled.key} sentTwice`);
  }
  const lostHold = damaged.find(({ kind }) => kind === 'hold');
  const probe = async () => {
    // The panels write a deleted hold back at their next check of the seals.
    if (lostHold !== undefined) await clients.find(({ kind }) => kind === 'hold')?.plantLoss(lostHold.key);
    const { violations } = decideVerdict({
      attempts: damaged,
      stored: await collectStored(clients, damaged),
      received: await collectReceived(site),
      playbacks: [],
      siteLosses: [],
    });
    const reported = violations.map(({ kind, key, problem }) => `${kind} ${key} ${problem}`);
    const missed = expected.filter((one) => !reported.includes(one));
    return missed.length === 0 ? reported : notYet({ missed });
  };
  return waitFor('the checker reports what was planted', probe, { deadlineMs: 30_000, intervalMs: 500 });
}
