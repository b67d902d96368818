/** Applies the outbound address rule to a form, so that the user learns of a refusal before anything is saved. */
import { destinationOf, type Destination } from '#cluster/outbound/connector.js';
import { outboundErrors } from '#cluster/outbound/errors.js';
import type { RouteParts } from './route-registry.js';
import { requestHints } from '#cluster/base/request-hints.js';

/** A URL, or a host and a port. Another process may have yet to validate it, so anything else is skipped. */
type Entered = string | { readonly host?: unknown; readonly port?: unknown } | undefined;

const RESOLVE_TIMEOUT_MS = 2000;

function findDestination(entered: Entered): Destination | undefined {
  if (typeof entered === 'string') return URL.canParse(entered) ? destinationOf(new URL(entered)) : undefined;
  const { host, port } = entered ?? {};
  return typeof host === 'string' ? { host, port: typeof port === 'number' ? port : 0 } : undefined;
}

/**
 * @param fields Keyed by the path of the form field.
 * @throws OUTBOUND_REFUSED, which is audited.
 */
export async function checkDestinations(
  { connector, identity }: Pick<RouteParts, 'connector' | 'identity'>,
  { accountId }: { readonly accountId: string },
  fields: Readonly<Record<string, Entered>>,
): Promise<void> {
  const signal = AbortSignal.timeout(RESOLVE_TIMEOUT_MS);
  for (const [path, entered] of Object.entries(fields)) {
    const destination = findDestination(entered);
    if (destination === undefined || destination.host === '') continue;
    const refusal = await connector.findRefusal(destination, signal);
    if (refusal === undefined) continue;
    identity.audit(accountId, 'outboundRefused', refusal.destination, 'refused', {});
    const { message } = outboundErrors.OUTBOUND_REFUSED({ ...refusal });
    throw outboundErrors.OUTBOUND_REFUSED({
      ...refusal,
      problems: [{ path, problem: message, fix: requestHints.outboundAddress.en }],
    });
  }
}
