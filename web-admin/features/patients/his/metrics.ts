/** The Prometheus metrics of the HIS interfaces. Pure. */
import type { InterfaceStatus } from '#cluster/contracts/business.js';
import type { Sample, Metric } from '#web-admin/feature.js';

export function interfaceMetrics(interfaces: readonly InterfaceStatus[]): readonly Metric[] {
  const active = interfaces.filter(({ health }) => health !== 'disabled' && health !== 'standby');
  const perInterface = (read: (status: InterfaceStatus) => Sample[0]): readonly Sample[] =>
    active.map((status) => [read(status), { interface: status.id }]);
  return [
    [
      'his_interface_up',
      'Whether a HIS interface is usable on this node.',
      perInterface(({ health }) => health !== 'down'),
    ],
    [
      'his_messages_total',
      'Messages since the business process started.',
      active.flatMap(({ id, counts }) =>
        Object.entries(counts).map(([result, count]): Sample => [count, { interface: id, result }]),
      ),
    ],
    [
      'his_unindexed_messages',
      'Acknowledged messages that wait to be indexed, site-wide.',
      perInterface(({ unindexed }) => unindexed?.count ?? 0),
    ],
    [
      'his_waiting_writes',
      'Writes that wait for a retry, site-wide.',
      perInterface(({ backlog }) => backlog.waiting),
    ],
    [
      'his_dead_letters',
      'Writes that need a decision, site-wide.',
      perInterface(({ backlog }) => backlog.dead),
    ],
  ];
}
