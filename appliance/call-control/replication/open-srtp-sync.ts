/** Connects the SRTP counter sync to the call records of both nodes' rtpengine instances. */
import { RelayRecords, type RelayRecordsOptions } from '#cluster/live-state/relay-records.js';
import { findPartner, relayDatabaseOf, type Site } from '#firmware-config/derive/site-nodes.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { Partner } from './partner-sync.js';
import { SrtpCounterSync, type SrtpCounterSyncOptions } from './srtp-counter-sync.js';

const LOOPBACK = '127.0.0.1';

interface OpenSrtpSyncOptions
  extends Pick<SrtpCounterSyncOptions, 'media' | 'clock' | 'log'>, Pick<RelayRecordsOptions, 'access'> {
  readonly site: Site;
  readonly node: string;
  readonly control: { readonly calls: Pick<CallRegistry, 'states'>; readonly partner: Pick<Partner, 'isUp'> };
  readonly partner: RelayRecords | undefined;
}

/** Opens the local replica of the partner's rtpengine records; returns undefined if there is no partner. */
export function openPartnerRecords(
  site: Site,
  node: string,
  parts: Pick<RelayRecordsOptions, 'access' | 'clock' | 'log'>,
): RelayRecords | undefined {
  const partner = findPartner(site, node);
  if (partner === undefined) return undefined;
  const database = relayDatabaseOf(site, partner.id);
  const records = new RelayRecords({ ...parts, host: LOOPBACK, port: site.ports.redisPartner, database });
  void records.open();
  return records;
}

/** Creates the SRTP counter sync without starting it. */
export function openSrtpSync({
  site,
  node,
  control,
  media,
  partner,
  ...parts
}: OpenSrtpSyncOptions): SrtpCounterSync {
  const own = new RelayRecords({
    ...parts,
    host: LOOPBACK,
    port: site.ports.redisOwn,
    database: relayDatabaseOf(site, node),
    onWritten: (mediaCallId) => {
      counters.onWritten(mediaCallId);
    },
  });
  const counters = new SrtpCounterSync({
    ...parts,
    own,
    partner,
    media,
    calls: () => control.calls.states,
    isPartnerUp: () => control.partner.isUp,
  });
  void own.open();
  return counters;
}
