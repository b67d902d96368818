/**
 * Measures the SIP engine under load: CPU time per call in the engine and in the drachtio-srf application, call setup
 * time, and memory per established call. SIPp is both caller and callee. Everything runs on one machine over loopback,
 * so other load on it affects the figures.
 */
import type { BenchContext } from './frame.js';
import type { Metrics } from './figures.js';
import { ApplicationProcess } from '#test/support/sip/application-process.js';
import { EngineProcess } from '#test/support/sip/engine-process.js';
import { calleeScenario, callerScenario } from '#test/support/sip/sipp-scenarios.js';
import { Sipp, type SippReport } from '#test/support/sip/sipp.js';
import { clock } from '#test/support/box/test-box.js';

export const name = 'sip';

const CPU = 'CPU time per call of engine and application (INVITE, 200, ACK, BYE, 200)';
const SETUP = 'time from INVITE to 200 at the caller';

export const metrics: Metrics = {
  uasCpuMsPerCall: { unit: 'ms', help: `${CPU}; UAS application at 100 calls/s` },
  uasEngineCpuMsPerCall: { unit: 'ms', help: "the engine's part of that CPU time" },
  uasEngineShare: {
    unit: '',
    help: 'ratio of engine to application CPU time, for comparison across machines',
  },
  uasCpuMsPerCallAt200: { unit: 'ms', help: 'the same at 200 calls/s' },
  uasCpuMsPerCallAt400: { unit: 'ms', help: 'the same at 400 calls/s' },
  b2buaCpuMsPerCall: { unit: 'ms', help: `${CPU}; B2BUA application at 100 calls/s` },
  b2buaEngineCpuMsPerCall: { unit: 'ms', help: "the engine's part of that CPU time" },
  b2buaEngineShare: { unit: '', help: 'ratio of engine to application CPU time' },
  b2buaCpuMsPerCallAt200: { unit: 'ms', help: 'the same at 200 calls/s, for 60 s without --quick' },
  uasSetupMs: { unit: 'ms', help: `${SETUP}; UAS application at 100 calls/s` },
  b2buaSetupMs: { unit: 'ms', help: `${SETUP}; B2BUA application (createB2BUA) at 100 calls/s` },
  b2buaSetupMsAt200: { unit: 'ms', help: 'the same at 200 calls/s' },
  rssKiBPerCall: { unit: 'KiB', help: 'engine memory growth per call with 1000 established calls' },
  failedCalls: { unit: 'calls', help: 'failed calls in each of the runs above' },
};
export const trials = { full: 3, quick: 1 };
export const deadlineMs = 30 * 60_000;

const CALLEE_PORT = 25_060;
const HELD_CALLS = 1000;
/** SIPp exceeds the engine's rate limit for unknown sources, so loopback is trusted. */
const CONFIG = { limits: { trustedSources: ['127.0.0.0/8'] }, log: { level: 'warn' } };

interface Setting {
  readonly engine: EngineProcess;
  readonly application: ApplicationProcess;
  /** Undefined when the application answers the calls itself. */
  readonly callee: Sipp | undefined;
}

type Kind = 'uas' | 'b2bua';

async function withSetting(kind: Kind, work: (setting: Setting) => Promise<void>): Promise<void> {
  const engine = await EngineProcess.start({ config: CONFIG });
  const callee = kind === 'b2bua' ? new Sipp({ scenario: calleeScenario(), port: CALLEE_PORT }) : undefined;
  const uri = `sip:callee@127.0.0.1:${String(CALLEE_PORT)}`;
  const application = await ApplicationProcess.start(kind, engine, { uri, options: { quiet: true } });
  try {
    await work({ engine, application, callee });
  } finally {
    await callee?.stop();
    await application.stop();
    await engine.kill();
  }
}

interface Load {
  readonly callsPerSecond: number;
  readonly seconds: number;
  readonly holdMs?: number;
}

interface LoadReport {
  readonly sipp: SippReport;
  readonly calls: number;
  readonly engineMsPerCall: number;
  readonly totalMsPerCall: number;
}

async function load(
  { engine, application }: Setting,
  { callsPerSecond, seconds, holdMs }: Load,
): Promise<LoadReport> {
  const calls = callsPerSecond * seconds;
  const before = [engine.usage().cpuMs, application.usage().cpuMs] as const;
  const sipp = await new Sipp({
    scenario: callerScenario(holdMs),
    target: engine.at(),
    calls,
    callsPerSecond,
    callsAtOnceMax: 10 * callsPerSecond,
    deadlineMs: (seconds + 45) * 1000,
  }).report();
  const [engineMs, applicationMs] = [engine.usage().cpuMs - before[0], application.usage().cpuMs - before[1]];
  return {
    sipp,
    calls,
    engineMsPerCall: engineMs / calls,
    totalMsPerCall: (engineMs + applicationMs) / calls,
  };
}

interface Plan {
  readonly kind: Kind;
  readonly callsPerSecond: number;
  readonly seconds: number;
  readonly cpu: string;
  readonly engineCpu?: string;
  readonly share?: string;
  readonly setup?: string;
}

function plans({ quick }: BenchContext): readonly Plan[] {
  const seconds = quick ? 5 : 15;
  return [
    {
      kind: 'uas',
      callsPerSecond: 100,
      seconds,
      cpu: 'uasCpuMsPerCall',
      engineCpu: 'uasEngineCpuMsPerCall',
      share: 'uasEngineShare',
      setup: 'uasSetupMs',
    },
    { kind: 'uas', callsPerSecond: 200, seconds, cpu: 'uasCpuMsPerCallAt200' },
    { kind: 'uas', callsPerSecond: 400, seconds, cpu: 'uasCpuMsPerCallAt400' },
    {
      kind: 'b2bua',
      callsPerSecond: 100,
      seconds,
      cpu: 'b2buaCpuMsPerCall',
      engineCpu: 'b2buaEngineCpuMsPerCall',
      share: 'b2buaEngineShare',
      setup: 'b2buaSetupMs',
    },
    {
      kind: 'b2bua',
      callsPerSecond: 200,
      seconds: quick ? 5 : 60,
      cpu: 'b2buaCpuMsPerCallAt200',
      setup: 'b2buaSetupMsAt200',
    },
  ];
}

/** Keeps JIT compilation during the first calls out of the per-call cost. */
const WARM_UP: Load = { callsPerSecond: 200, seconds: 10 };

async function measure(plan: Plan, context: BenchContext): Promise<void> {
  await withSetting(plan.kind, async (setting) => {
    await load(setting, WARM_UP);
    const report = await load(setting, plan);
    const { sipp, calls, totalMsPerCall } = report;
    context.add(plan.cpu, totalMsPerCall);
    if (plan.engineCpu !== undefined) context.add(plan.engineCpu, report.engineMsPerCall);
    if (plan.share !== undefined)
      context.add(plan.share, report.engineMsPerCall / (totalMsPerCall - report.engineMsPerCall));
    if (plan.setup !== undefined) for (const ms of sipp.responseMs) context.add(plan.setup, ms);
    context.add('failedCalls', calls - sipp.successful);
    const rate = `${plan.kind} ${String(plan.callsPerSecond)}/s x ${String(plan.seconds)} s`;
    const cost = `${totalMsPerCall.toFixed(2)} ms CPU per call (engine ${report.engineMsPerCall.toFixed(2)})`;
    const ends = `${String(sipp.successful)} of ${String(calls)} calls, ${String(sipp.retransmissions)} retransmissions`;
    context.log(`${rate}: ${cost}, ${ends}`);
  });
}

/** Measures memory per call. The hold time is long enough for all calls to be established before the first one ends. */
async function measureMemory(context: BenchContext): Promise<void> {
  await withSetting('uas', async (setting) => {
    await load(setting, WARM_UP);
    const before = setting.engine.usage().rssKiB;
    const seconds = 5;
    const running = load(setting, { callsPerSecond: HELD_CALLS / seconds, seconds, holdMs: seconds * 2000 });
    await clock.sleep(seconds * 1000 + 2000);
    const grown = setting.engine.usage().rssKiB - before;
    const { sipp, calls } = await running;
    context.add('rssKiBPerCall', grown / HELD_CALLS);
    context.add('failedCalls', calls - sipp.successful);
  });
}

export async function run(context: BenchContext): Promise<void> {
  for (let trial = 1; trial <= context.trials && !context.signal.aborted; trial += 1) {
    for (const plan of plans(context)) {
      if (context.remainingMs() < (plan.seconds + 60) * 1000) return;
      await measure(plan, context);
    }
    await measureMemory(context);
  }
}
