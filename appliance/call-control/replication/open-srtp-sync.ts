/** How far encrypted calls are, with the records in which the relays of both nodes say it. */
import { RelayRecords, type RelayRecordsOptions } from '../../../cluster/live-state/relay-records.js';
import { findPartner, relayDatabaseOf, type Site } from '../../../firmware-config/derive/site-nodes.js';
import type { CallControl } from '../call-control.js';
import { CopiedCounters, type CopiedCountersOptions } from './srtp-counter-sync.js';

const LOOPBACK = '127.0.0.1';

interface Surroundings
  extends Pick<CopiedCountersOptions, 'media' | 'clock' | 'log'>, Pick<RelayRecordsOptions, 'access'> {
  readonly site: Site;
  readonly node: string;
  readonly control: Pick<CallControl, 'calls' | 'partner'>;
  readonly partner: RelayRecords | undefined;
}

/** @returns what the partner's relay has written down, in the local replica; undefined: there is no partner */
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

/** @returns it has to be started */
export function openCounters({
  site,
  node,
  control,
  media,
  partner,
  ...parts
}: Surroundings): CopiedCounters {
  const own = new RelayRecords({
    ...parts,
    host: LOOPBACK,
    port: site.ports.redisOwn,
    database: relayDatabaseOf(site, node),
    onWritten: (mediaCallId) => {
      counters.onWritten(mediaCallId);
    },
  });
  const counters = new CopiedCounters({
    ...parts,
    own,
    partner,
    media,
    calls: () => control.calls,
    isPartnerThere: () => control.partner.isUp,
  });
  void own.open();
  return counters;
}
