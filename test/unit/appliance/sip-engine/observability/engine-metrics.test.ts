import { EngineMetrics, type EngineReadings } from '#appliance/sip-engine/observability/engine-metrics.js';
import { assert, spec } from '#test/support/spec.js';

const READINGS: EngineReadings = {
  stableDialogs: () => ({ uac: 3, uas: 4 }),
  appConnections: () => 2,
  registeredEndpoints: () => 5000,
  transactionsByState: () => ({ 'inviteServer.Proceeding': 7 }),
  controlQueueBytes: () => 1024,
  loopLag: () => ({ p50: 1, p99: 20, max: 300 }),
  isOverloaded: () => true,
  relayedCalls: () => 3,
};

function metricsOf(readings: Partial<EngineReadings> = {}): EngineMetrics {
  return new EngineMetrics({
    version: 'v0.9.0',
    startedWallMs: 1_700_000_000_000,
    readings: { ...READINGS, ...readings },
  });
}

async function samplesOf(metrics: EngineMetrics): Promise<string[]> {
  return (await metrics.text()).split('\n').filter((line) => line !== '' && !line.startsWith('#'));
}

async function valuesOf(metrics: EngineMetrics, prefix: string): Promise<string[]> {
  return (await samplesOf(metrics)).filter((line) => line.startsWith(prefix));
}

spec('engine-metrics', (it) => {
  it("counts messages under drachtio's metric names", async () => {
    const metrics = metricsOf();
    metrics.countRequestIn('INVITE');
    metrics.countRequestIn('INVITE');
    metrics.countRequestOut('BYE');
    metrics.countResponseIn('INVITE', 200);
    metrics.countResponseOut('REGISTER', 401);
    assert.equal(await valuesOf(metrics, 'drachtio_sip_'), [
      'drachtio_sip_requests_in_total{method="INVITE"} 2',
      'drachtio_sip_requests_out_total{method="BYE"} 1',
      'drachtio_sip_responses_in_total{method="INVITE",code="200"} 1',
      'drachtio_sip_responses_out_total{method="REGISTER",code="401"} 1',
    ]);
  });

  it('accumulates counters across scrapes', async () => {
    const metrics = metricsOf();
    const requestsIn = (): Promise<string[]> => valuesOf(metrics, 'drachtio_sip_requests_in_total');
    metrics.countRequestIn('ACK');
    await requestsIn();
    assert.equal(await requestsIn(), ['drachtio_sip_requests_in_total{method="ACK"} 1']);
    metrics.countRequestIn('ACK');
    assert.equal(await requestsIn(), ['drachtio_sip_requests_in_total{method="ACK"} 2']);
  });

  it('reads gauges at scrape time', async () => {
    const samples = await samplesOf(metricsOf());
    for (const line of [
      'drachtio_stable_dialogs{type="uac"} 3',
      'drachtio_stable_dialogs{type="uas"} 4',
      'drachtio_app_connections 2',
      'drachtio_registered_endpoints 5000',
      'drachtio_build_info{version="v0.9.0"} 1',
      'drachtio_time_started 1700000000',
      'wardline_sip_transactions{machine="inviteServer",state="Proceeding"} 7',
      'wardline_sip_control_queue_bytes 1024',
      'wardline_sip_loop_lag_recent_seconds{stat="p99"} 0.02',
      'wardline_sip_loop_lag_recent_seconds{stat="max"} 0.3',
      'wardline_sip_overloaded 1',
    ]) {
      assert.ok(samples.includes(line), `${line} in\n${samples.join('\n')}`);
    }
  });

  it('drops a transaction state that has become empty', async () => {
    const states: Record<string, number>[] = [
      { 'inviteServer.Proceeding': 1 },
      { 'inviteServer.Accepted': 1 },
    ];
    const metrics = metricsOf({ transactionsByState: () => states.shift() ?? {} });
    await metrics.text();
    assert.equal(await valuesOf(metrics, 'wardline_sip_transactions'), [
      'wardline_sip_transactions{machine="inviteServer",state="Accepted"} 1',
    ]);
    assert.equal(await valuesOf(metrics, 'wardline_sip_transactions'), []);
  });

  it('records event loop lag in a histogram', async () => {
    const metrics = metricsOf();
    metrics.observeLoopLag(30);
    const samples = await samplesOf(metrics);
    for (const line of [
      'wardline_sip_loop_lag_seconds_bucket{le="0.02"} 0',
      'wardline_sip_loop_lag_seconds_bucket{le="0.05"} 1',
    ]) {
      assert.ok(samples.includes(line), `${line} in\n${samples.join('\n')}`);
    }
  });

  it('counts rejections by reason', async () => {
    const metrics = metricsOf();
    metrics.countRefused('rate');
    metrics.countRefused('rate');
    assert.equal(await valuesOf(metrics, 'wardline_sip_refused'), [
      'wardline_sip_refused_total{reason="rate"} 2',
    ]);
  });

  it('limits the number of reason labels', async () => {
    const metrics = metricsOf();
    for (let index = 0; index < 1000; index += 1) metrics.countRefused(`reason ${String(index)}`);
    metrics.countRefused('reason 3');
    const lines = await valuesOf(metrics, 'wardline_sip_refused');
    assert.is(lines.length, 65);
    assert.ok(lines.includes('wardline_sip_refused_total{reason="other"} 936'), lines.join('\n'));
    assert.ok(lines.includes('wardline_sip_refused_total{reason="reason 3"} 2'), lines.join('\n'));
  });

  it('uses a separate registry per instance', async () => {
    const [one, other] = [metricsOf(), metricsOf()];
    one.countRequestIn('INVITE');
    assert.equal(await valuesOf(other, 'drachtio_sip_requests_in_total'), []);
  });

  it('reports the Prometheus text content type', () => {
    assert.match(metricsOf().contentType, /^text\/plain; version=0\.0\.4/);
  });
});
