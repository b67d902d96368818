/** Serves the metrics. A scrape reads only what the panel has already polled, so it adds no load to other processes. */
import { Counter, Gauge, Registry } from 'prom-client';
import Type from 'typebox';
import type { Metric } from '#web-admin/feature.js';
import { VIEWERS_AND_API_CLIENTS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { readReplication } from '../../site/dr-status/read-replication.js';
import type { Parts } from './feature.js';
import { listMetrics } from './list-metrics.js';

function render(metrics: readonly Metric[]): Promise<string> {
  const registry = new Registry();
  for (const [name, help, samples] of metrics) {
    const labelNames = Object.keys(samples[0]?.[1] ?? {});
    const options = { name: `wardline_${name}`, help, labelNames, registers: [registry] };
    const metric = name.endsWith('_total') ? new Counter(options) : new Gauge(options);
    // A metric without labels starts at 0, which would pass for a measurement.
    metric.remove({});
    for (const [value, labels = {}] of samples)
      if (value !== undefined && value !== null) metric.inc(labels, Number(value));
  }
  return registry.metrics();
}

const route = routeWith<Parts>();

export const routes = {
  'GET /metrics': route({
    summary: "Get this node's metrics in the Prometheus text format",
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    produces: 'text/plain',
    response: Type.String(),
    async handle({
      parts,
      status,
      settings,
      live,
      archives,
      vaults,
      credentials,
      alerts,
      metricSources,
      reply,
    }) {
      const own = await status.read();
      const metrics = listMetrics({
        settings,
        snapshot: live.siteSnapshot(),
        raft:
          own.state === 'fresh'
            ? own.report.replicas?.find(({ nodeId }) => nodeId === settings.node)
            : undefined,
        replication: await readReplication(parts),
        recorder: archives.all.find(({ id }) => id === settings.node)?.status,
        vaults: vaults.all,
        speech: live.findControlStatus(settings.node)?.speech?.status,
        credentials: await credentials().catch(() => undefined),
        channels: alerts.channels.all.map((one) => ({
          name: one.name,
          pending: alerts.listPending(one).length,
        })),
      });
      const ofFeatures = [...metricSources].flatMap((source) => source());
      return reply.type(Registry.PROMETHEUS_CONTENT_TYPE).send(await render([...metrics, ...ofFeatures]));
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
