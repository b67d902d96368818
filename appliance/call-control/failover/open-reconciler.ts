/** Wires the reconciler to the components that it checks. */
import { RelayRecords, type RelayRecordsOptions } from '#cluster/live-state/relay-records.js';
import { relayDatabaseOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { Reconciler, type ReconcilerOptions } from './reconciler.js';
import type { DrachtioSignalling } from '../signalling/drachtio-signalling.js';
import type { Takeover } from './takeover.js';

interface OpenReconcilerOptions
  extends
    Pick<ReconcilerOptions, 'control' | 'media' | 'counters' | 'clock' | 'log'>,
    Pick<RelayRecordsOptions, 'access'> {
  readonly site: Site;
  readonly node: string;
  readonly signalling: Pick<DrachtioSignalling, 'endOrphanedDialogs'>;
  readonly takeover: Pick<Takeover, 'settled' | 'runExclusive'>;
}

/** Creates the reconciler without starting it. */
export function openReconciler({
  site,
  node,
  signalling,
  takeover,
  ...parts
}: OpenReconcilerOptions): Reconciler {
  const database = relayDatabaseOf(site, node);
  const relayRecords = new RelayRecords({
    ...parts,
    host: '127.0.0.1',
    port: site.ports.redisOwn,
    database,
  });
  void relayRecords.open();
  return new Reconciler({
    ...parts,
    relayRecords,
    settled: () => takeover.settled,
    endOrphanedDialogs: () => takeover.runExclusive(() => signalling.endOrphanedDialogs()),
  });
}
