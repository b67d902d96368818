/** The methods that show and control this machine's Wardline services. */
import { opsErrors } from '../errors.js';
import type { HostContext, HostHandlers } from './host-context.js';

export function serviceControl({
  services,
  manager,
  log,
}: Pick<HostContext, 'services' | 'log'> & {
  readonly manager: Pick<HostContext['manager'], 'status' | 'control'>;
}): HostHandlers<'services' | 'controlService'> {
  return {
    services: () => manager.status(services),
    controlService: async ({ service, action }) => {
      if (!services.includes(service))
        throw opsErrors.HOST_BAD_COMMAND({
          field: 'service',
          problem: `expected one of ${services.join(', ')}`,
        });
      // Nothing could start it again.
      if (service === 'host' && action === 'stop')
        throw opsErrors.HOST_BAD_COMMAND({ field: 'action', problem: 'the host service cannot be stopped' });
      log.info({ service, action }, 'service control requested');
      await manager.control(service, action);
      return null;
    },
  };
}
