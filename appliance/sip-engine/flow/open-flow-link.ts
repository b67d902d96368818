/** Creates the link between the engines of a pair (shared-flows.ts). */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { NodeLink } from '#cluster/node-link/node-link.js';
import type { FlowLinkConfig } from '../config/engine-config.js';
import type { SipEngine } from '../engine/sip-engine.js';
import type { FlowMessage } from './shared-flows.js';

/** @param engineOf Returns the engine, which is created after the link and before the link is started. */
export function openFlowLink(
  config: FlowLinkConfig,
  { clock, log }: { readonly clock: Clock; readonly log: Log },
  engineOf: () => SipEngine,
): NodeLink {
  return new NodeLink({
    ...config,
    get siteKey() {
      return engineOf().proxyKey.linkSecret;
    },
    clock,
    log,
    onUp: () => {
      engineOf().sharedFlows.onLinkUp();
    },
    onDown: () => {
      engineOf().sharedFlows.onLinkDown();
    },
    onMessage: (message) => {
      // The partner is authenticated, so its messages are trusted to have the expected shape.
      engineOf().sharedFlows.onLinkMessage(message as FlowMessage);
    },
  });
}
