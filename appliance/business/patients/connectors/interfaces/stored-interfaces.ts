/** Reads the stored interfaces. It imports no connector, so the panel's services can use it too. */
import { randomBytes } from 'node:crypto';
import type { InterfaceConfig } from '#cluster/schema/interfaces.js';
import { defineSettings } from '../../../base/settings.js';

type Interfaces = readonly InterfaceConfig[];

interface Extra {
  /**
   * The key of all refs and lookup hashes. It is kept here, encrypted, instead of being derived from the site data key, so
   * that the index stays usable when the data key changes or a backup is restored at another site.
   */
  readonly indexKey: string;
}

/** A JSON interface that was saved by an earlier release may have only the requests of flows. */
const withOperations = (one: InterfaceConfig): InterfaceConfig =>
  one.kind === 'http' && !Object.hasOwn(one, 'operations') ? { ...one, operations: [] } : one;

export const storedInterfaces = defineSettings<Interfaces, Extra>({
  kind: 'interfaces',
  initial: [],
  toStored: ({ settings, indexKey = randomBytes(32).toString('hex') }) => ({
    indexKey,
    interfaces: settings,
  }),
  // Release 1.3.0 stores the kinds `sql` and `push` in `added`, and reads them from either list.
  fromStored: ({
    indexKey,
    interfaces,
    added = [],
  }: Extra & { interfaces: Interfaces; added?: Interfaces }) => ({
    indexKey,
    settings: [...interfaces.map(withOperations), ...added],
  }),
});
