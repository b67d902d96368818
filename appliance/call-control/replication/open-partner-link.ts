/** What connects this node with its partner, if the site has given it one. */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import { RedisLiveFacts } from '../../../cluster/live-state/redis-live-records.js';
import { NodeLink } from '../../../cluster/node-link/node-link.js';
import type { SiteNode } from '../../../firmware-config/schema/site.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import { findPartner, type Site } from '../../../firmware-config/derive/site-nodes.js';
import { makeLinkKey, makeLiveStatePassword } from '../../../firmware-config/secrets/telephony-secrets.js';
import type { OwnGeneration } from './address-ownership.js';
import { factsInOurTime, inOurTime } from '../calls/model/clock-offset.js';
import type { Partner } from './partner-sync.js';

interface Surroundings {
  readonly site: Site;
  readonly own: SiteNode;
  readonly telephony: Telephony;
  /** It knows by how much the partner's clock is ahead of ours. */
  readonly generation: Pick<OwnGeneration, 'partnerAheadMs'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** Both nodes know by then that one of their clocks was set. */
const CLOCKS_EVERY_MS = 1000;
/** Above the difference from which on it is looked at (ownership.ts): around that it comes and goes. */
const SET_MS_MIN = 3000;

export interface OpenedPartner {
  readonly id: string;
  readonly link: NodeLink;
  /** The local replica of its live state. */
  readonly facts: Pick<LiveFactsPort, 'all'>;
  start(): void;
  stop(): void;
}

/** @param partnerOf asked when the link is up: it is made after the link. @returns it has to be started */
export function openPartner(
  { site, own, telephony, generation, clock, log }: Surroundings,
  partnerOf: () => Partner,
): OpenedPartner | undefined {
  const partner = findPartner(site, own.id);
  if (partner === undefined) return undefined;
  const link = new NodeLink({
    own, partner, port: site.ports.callLink, siteKey: makeLinkKey(telephony), clock, log,
    heartbeatIntervalMs: site.callLink.heartbeatIntervalMs,
    onUp: () => {
      partnerOf().onUp();
    },
    onDown: () => {
      partnerOf().onDown();
    },
    onMessage: (message) => {
      partnerOf().onMessage(inOurTime(message, generation.partnerAheadMs));
    },
  });
  const facts = new RedisLiveFacts({
    host: '127.0.0.1',
    port: site.ports.redisPartner,
    clock,
    log,
    access: { password: makeLiveStatePassword(telephony) },
  });
  // What was told before both knew it was read as of another time.
  const tellAgain = (knownMs: number): void => {
    clock.schedule(CLOCKS_EVERY_MS, () => {
      const aheadMs = generation.partnerAheadMs;
      if (Math.abs(aheadMs - knownMs) >= SET_MS_MIN) partnerOf().tellAll();
      tellAgain(aheadMs);
    });
  };
  return {
    id: partner.id,
    link,
    facts: factsInOurTime(facts, () => generation.partnerAheadMs),
    start: () => {
      link.start();
      void facts.open();
      tellAgain(generation.partnerAheadMs);
    },
    stop: () => {
      link.stop();
      void facts.close();
    },
  };
}
