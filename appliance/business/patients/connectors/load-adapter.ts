/** Loads the adapter for each kind of interface. Only a worker thread may run its operations; see adapters.ts. */
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type { AdapterContext, HisAdapter } from './his-adapter.js';

/** Opens no connection. */
export async function loadAdapter(config: InterfaceConfig, context: AdapterContext): Promise<HisAdapter> {
  switch (config.kind) {
    case 'hl7':
      return (await import('./hl7/hl7-adapter.js')).createHl7Adapter(config, context);

    case 'fhir':
      return (await import('./fhir/fhir-adapter.js')).createFhirAdapter(config, context);

    case 'soap':
    case 'http':
    case 'sql':
      return (await import('./mapped/mapped-adapter.js')).createMappedAdapter(config, context);

    case 'push':
      return new (await import('./mapped/push-adapter.js')).PushAdapter(config, context);
  }
}
