/** Lists what a change of addresses changes. Pure. */
import type { AddressPlan } from '#cluster/contracts/addresses.js';

export interface AddressChange {
  readonly field: 'subnet' | 'gateway' | 'address' | 'serviceAddress';
  /** The names of the machines concerned, in upper case. */
  readonly hosts: string;
  readonly from: string;
  readonly to: string;
}

export function listChanges({ before, after }: AddressPlan): AddressChange[] {
  const ofLocation = (['subnet', 'gateway'] as const).map((field) => ({
    field,
    hosts: after.hosts.map(({ hostId }) => hostId.toUpperCase()).join(', '),
    from: before[field],
    to: after[field],
  }));
  const ofHosts = after.hosts.flatMap((host, index) =>
    (['address', 'serviceAddress'] as const).map((field) => ({
      field,
      hosts: host.hostId.toUpperCase(),
      from: before.hosts[index]?.[field] ?? '',
      to: host[field] ?? '',
    })),
  );
  return [...ofLocation, ...ofHosts].filter(({ from, to }) => from !== to);
}

/** For the approval and the audit log, which are read in both languages: `A: 10.77.0.1 → 10.77.0.3`. */
export function describeChanges(plan: AddressPlan): string {
  const labels = { subnet: '', gateway: 'GW ', address: '', serviceAddress: 'VIP ' };
  return listChanges(plan)
    .map(({ field, hosts, from, to }) => `${hosts}: ${labels[field]}${from} → ${to}`)
    .join('; ');
}
