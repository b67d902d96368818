/** Creates the link to this node's partner, if the site defines one. */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { RedisLiveRecords } from '#cluster/live-state/redis-live-records.js';
import { NodeLink } from '#cluster/node-link/node-link.js';
import type { SiteNode } from '#firmware-config/schema/site.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { findPartner, type Site } from '#firmware-config/derive/site-nodes.js';
import { makeLinkKey, makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import type { AddressOwnership } from './address-ownership.js';
import { withLocalClock, toLocalClock } from '../calls/model/clock-offset.js';
import type { Partner } from './partner-sync.js';

interface OpenPartnerOptions {
  readonly site: Site;
  readonly own: SiteNode;
  readonly telephony: Telephony;
  /** Provides the offset of the partner's clock from ours. */
  readonly generation: Pick<AddressOwnership, 'partnerAheadMs'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** Both nodes detect a clock step within this interval. */
const CLOCK_CHECK_INTERVAL_MS = 1000;
/**
 * Higher than the threshold at which an offset is reported (ownership.ts), because the value flaps around that
 * threshold.
 */
const CLOCK_STEP_MS_MIN = 3000;

export interface OpenedPartner {
  readonly id: string;
  readonly link: NodeLink;
  /** The local replica of the partner's live state. */
  readonly liveRecords: Pick<LiveRecordsPort, 'all'>;
  start(): void;
  stop(): void;
}

/**
 * Creates the partner link without starting it.
 * @param partnerOf Returns the partner sync, which is created after the link. Called once the link is up.
 */
export function openPartner(
  { site, own, telephony, generation, clock, log }: OpenPartnerOptions,
  partnerOf: () => Partner,
): OpenedPartner | undefined {
  const partner = findPartner(site, own.id);
  if (partner === undefined) return undefined;
  const link = new NodeLink({
    own,
    partner,
    port: site.ports.callLink,
    get siteKey() {
      return makeLinkKey(telephony);
    },
    clock,
    log,
    heartbeatIntervalMs: site.callLink.heartbeatIntervalMs,
    onUp: () => {
      partnerOf().onUp();
    },
    onDown: () => {
      partnerOf().onDown();
    },
    onMessage: (message, hasMore) => {
      partnerOf().onMessage(toLocalClock(message, generation.partnerAheadMs), hasMore);
    },
  });
  const liveRecords = new RedisLiveRecords({
    host: '127.0.0.1',
    port: site.ports.redisPartner,
    clock,
    log,
    access: { password: makeLiveStatePassword(telephony) },
  });
  // Resend everything after a clock step, because messages sent before both nodes saw it were read with the wrong
  // offset.
  const resyncOnClockStep = (): void => {
    let knownMs = generation.partnerAheadMs;
    every(CLOCK_CHECK_INTERVAL_MS, { clock }, () => {
      const aheadMs = generation.partnerAheadMs;
      if (Math.abs(aheadMs - knownMs) >= CLOCK_STEP_MS_MIN) partnerOf().publishAll();
      knownMs = aheadMs;
    });
  };
  return {
    id: partner.id,
    link,
    liveRecords: withLocalClock(liveRecords, () => generation.partnerAheadMs),
    start: () => {
      link.start();
      void liveRecords.open();
      resyncOnClockStep();
    },
    stop: () => {
      link.stop();
      void liveRecords.close();
    },
  };
}
