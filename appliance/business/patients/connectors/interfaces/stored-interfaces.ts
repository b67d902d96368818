/** Reads the stored interfaces. It imports no connector, so the panel's services can use it too. */
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import type { StoredConfig } from '#cluster/store/config/config-versions-port.js';
import type { DataContext } from '../../../base/context.js';
import { StoredSettings } from '../../../base/stored-settings.js';

const KIND = 'interfaces';

export interface Stored {
  /**
   * The key of all refs and lookup hashes. It is kept here, encrypted, instead of being derived from the site data key, so
   * that the index stays usable when the data key changes or a backup is restored at another site.
   */
  readonly indexKey: string;
  readonly interfaces: readonly InterfaceConfig[];
}

export interface ActiveInterfaces extends Stored {
  readonly version: number;
}

/** Release 1.3.0 stores some kinds under `added`. */
export function readStored(json: string): Stored {
  const {
    indexKey,
    interfaces,
    added = [],
  } = JSON.parse(json) as Stored & { readonly added?: Stored['interfaces'] };
  // An older JSON interface has only the requests of flows.
  const migrate = (one: InterfaceConfig): InterfaceConfig =>
    one.kind === 'http' && !Object.hasOwn(one, 'operations') ? { ...one, operations: [] } : one;
  return { indexKey, interfaces: [...interfaces.map(migrate), ...added] };
}

export class StoredInterfaces extends StoredSettings<ActiveInterfaces | undefined> {
  constructor(context: DataContext) {
    super(context, KIND, undefined);
  }

  protected parse({ version, json }: StoredConfig): ActiveInterfaces {
    return { ...readStored(json), version };
  }
}
