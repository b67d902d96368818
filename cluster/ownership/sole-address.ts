/**
 * A full node without a partner always owns its service address, so no decision is needed: the address is added to the
 * interface whenever it is missing.
 */
import type { Log } from '../base/log.js';
import type { ServiceAddressPort } from './service-address-port.js';

/** Never rejects. */
export async function ensureSoleAddress(address: string, port: ServiceAddressPort, log: Log): Promise<void> {
  try {
    if (port.has(address)) return;
    await port.take(address);
    log.info({ address }, 'service address added to the interface');
  } catch (error) {
    log.error({ err: error, address }, 'cannot add the service address to the interface; retrying');
  }
}
