/** The top of docs/performance.md: what a buyer asks first, answered with the recorded results. */
import type { Statistic } from './targets.js';

/** Each function takes `<source>.<metric>`, and throws a RangeError if that statistic is not recorded. */
export interface Figures {
  /** Returns a figure in milliseconds as seconds, with the unit. */
  readonly seconds: (name: string, statistic: Statistic, msPerUnit?: number) => string;
  readonly number: (name: string, statistic: Statistic | 'n') => string;
}

const PACKET_MS = 20;

function tableOf(...rows: readonly (readonly [string, string, string])[]): string {
  const [head = '', ...body] = rows.map((cells) => `| ${cells.join(' | ')} |`);
  return [head, '| --- | --- | --- |', ...body].join('\n');
}

function renderWaits({ seconds, number }: Figures): string {
  const usually = (name: string, tail: 'p95' | 'p99'): string =>
    `Usually ${seconds(name, 'median')}, and ${tail.slice(1)} times in 100 within ${seconds(name, tail)}`;
  return tableOf(
    ['Situation', 'Measured', 'Benchmark'],
    [
      "An agent waits for the caller's record in the busiest hour",
      usually('hospital.screenPopMs', 'p95'),
      '`hospital`',
    ],
    ['An agent clicks something in that hour', usually('hospital.apiMs', 'p99'), '`hospital`'],
    ['A patient sends a chat message in that hour', usually('hospital.chatDeliveryMs', 'p95'), '`hospital`'],
    ['An agent books an appointment', usually('desk.bookingMs', 'p95'), '`desk`'],
    [
      'An emergency call arrives among three times as many calls as the agents can take',
      `${number('surge.emergencyWithin10s', 'min')}% ring within 10 s`,
      '`surge`',
    ],
    [
      'A node loses power during a conversation',
      `${number('takeover.lostEstablished', 'max')} calls lost in ${number('takeover.lostEstablished', 'n')} failures. The audio pauses for ${seconds('takeover.mediaGapPackets', 'median', PACKET_MS)}, ` +
        `and for ${seconds('takeover.srtpAgedGapMs', 'median')} in an encrypted call.`,
      '`takeover`',
    ],
    [
      'The whole site is lost, and two people promote the DR site',
      `The first call is answered after ${seconds('dr.firstCallMs', 'max')}, or ${seconds('aged.firstCallMs', 'max')} with a year of calls`,
      '`dr`, `aged`',
    ],
    [
      "A supervisor searches a year of calls for a patient's number",
      usually('aged.numberSearchMs', 'p95'),
      '`aged`',
    ],
    [
      'The nodes are upgraded during 20 calls',
      `${number('lifecycle.upgradeDroppedCalls', 'max')} calls dropped`,
      '`lifecycle`',
    ],
  );
}

function renderCapacity({ number }: Figures): string {
  return tableOf(
    ['One node on two cores', 'Measured', 'Benchmark'],
    [
      'The busiest hour, with 1,000 calls',
      `65 agents, ${number('hospital.recordedCalls', 'median')} calls at a time recorded in G.711, 20 chats and 5 HL7 messages a second, ` +
        `with ${number('hospital.failedCalls', 'max')} failed calls and ${number('hospital.failedSamples', 'max')} failed requests`,
      '`hospital`',
    ],
    [
      '300 agents, with sparse audio and no recording',
      `A free seat rings within ${number('scale.ringMs', 'p99')} ms, 99 times in 100`,
      '`scale`',
    ],
    [
      'HL7 messages a second on one connection, [unless the DR node leads the store](integrator/hl7.md#message-rate)',
      number('his.hl7PerSecond', 'median'),
      '`his`',
    ],
    ['SMS a second', number('channels.smsPerSecond', 'median'), '`channels`'],
    [
      'Recording 100 calls',
      `${number('recording.recorderCoresAt100Opus', 'median')} cores and ${number('recording.mbPerHourWithFallback', 'median')} MB for each hour of a call in Opus, ` +
        `which fell back to G.711 for ${number('recording.opusFallbackPercent', 'median')}% of the audio; ` +
        `${number('recording.recorderCoresAt100', 'median')} cores and ${number('recording.mbPerHourG711', 'median')} MB in G.711`,
      '`recording`',
    ],
    ['Memory with 100 calls', `${number('asterisk.nodePssMiB', 'max')} MiB`, '`asterisk`'],
  );
}

const NOTES = `**The busiest hour was measured with recordings in G.711.** A new site records in Opus. On these two cores that left too little CPU for a valid
result, and about doubled the times; nothing failed.`;

const UNMEASURED = `- **A pair in the busiest hour.** Two nodes, the callers and a browser need more than two cores. The pair's CPU time is measured, but its waiting times would
  describe the test machine. Either node of a pair must be able to carry the whole load, which is what the figures above show.
- **More than 65 agents with full audio and recording.** The load generator and the node share the two cores, so the limit of a larger server is unknown.
- **Audio forwarded by rtpengine's kernel module,** which the machine cannot load. Every CPU figure here includes forwarding in user space.
- **Real disks and networks.** All nodes share one virtual disk, and the WAN is simulated.`;

export function renderOverview(figures: Figures): string {
  return [
    '## What people wait for',
    'To repeat a measurement, run `npm run bench -- NAME` with the name of its benchmark.',
    renderWaits(figures),
    NOTES,
    '## What one node carries',
    renderCapacity(figures),
    'These are loads that were carried, not limits. [Sizing](administrator/deployment.md#sizing) turns them into hardware.',
    '## What this machine cannot measure',
    UNMEASURED,
  ].join('\n\n');
}
