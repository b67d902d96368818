/** Creates a process's connector, which logs and audits the connections that it refuses. */
import type { Clock } from '../base/clock.js';
import { createIdSource } from '../base/ids.js';
import type { Log } from '../base/log.js';
import { systemRng } from '../base/rng.js';
import { auditStatement } from '../store/identity/plan-panel-statements.js';
import type { StorePort } from '../store/store-port.js';
import { Connector, type Refusal } from './connector.js';
import { policyOf, type OutboundSite } from './policy.js';

interface Parts {
  readonly site: OutboundSite;
  readonly nodeId: string;
  readonly store: StorePort;
  readonly clock: Clock;
  readonly log: Log;
}

/** An interface retries every few seconds, which must not fill the audit log. */
const REPEAT_AFTER_MS = 3_600_000;
const STORE_DEADLINE_MS = 5000;

export function openConnector({ site, nodeId, store, clock, log }: Parts): Connector {
  const nextId = createIdSource({ node: nodeId, clock, rng: systemRng() });
  const auditedMs = new Map<string, number>();
  const onRefused = ({ destination, reason }: Refusal): void => {
    const nowMs = clock.monotonicMs();
    for (const [known, atMs] of auditedMs) if (nowMs - atMs >= REPEAT_AFTER_MS) auditedMs.delete(known);
    if (auditedMs.has(destination)) return;
    auditedMs.set(destination, nowMs);
    log.warn({ destination, reason }, 'the outbound address rule refused a connection');
    const entry = auditStatement({
      entryId: nextId(),
      node: nodeId,
      wallMs: clock.wallMs(),
      actor: '',
      action: 'outboundRefused',
      subject: destination,
      outcome: 'refused',
      detail: {},
    });
    // If the store is unavailable, the next attempt to connect is audited instead.
    store.execute([entry], STORE_DEADLINE_MS).catch(() => auditedMs.delete(destination));
  };
  return new Connector({ policy: policyOf(site), onRefused });
}
