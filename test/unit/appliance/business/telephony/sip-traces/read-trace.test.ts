import { readSipTrace } from '#appliance/business/telephony/sip-traces/read-trace.js';
import { encryptPart } from '#cluster/store/sip-trace-port.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows } from '#test/support/store/test-tables.js';

interface Given {
  readonly role?: string;
  readonly isWithheld?: true;
  readonly privacy?: 'in' | 'out';
  readonly part?: object;
}

async function read({ role = 'dutyManager', isWithheld, privacy, part }: Given, t: TestContext) {
  const context = await openTableContext(t, ['sip_traces']);
  const messages = [
    { wallMs: 2, direction: privacy ?? 'in', text: `ACK sip:h SIP/2.0\r\n${privacy ? 'Privacy: id' : ''}` },
    { wallMs: 1, direction: 'in', text: 'INVITE sip:h SIP/2.0\r\nFrom: <sip:13800138000@h>' },
  ];
  const stored = encryptPart(context.dataKey, {
    traceId: 'c',
    partId: '1',
    node: 'a',
    isCut: false,
    messages,
    ...part,
  } as never);
  await putRows(context.store.port, 'sip_traces', { trace_id: 'c', part_id: '1', part: stored });
  return readSipTrace(context, { roles: [role] }, 'c', isWithheld);
}

cases(
  "the caller's number in a SIP trace",
  async (given: Given, t) => /sip:(.+)@/.exec((await read(given, t)).messages[0]?.text ?? '')?.[1],
  [
    ['is whole for the duty manager', {}, '13800138000'],
    ['is masked for operations staff', { role: 'operations' }, '138****8000'],
    ['is hidden from all if it was withheld', { isWithheld: true }, '***********'],
    ['is hidden from all if the carrier asks for privacy', { privacy: 'in' }, '***********'],
    ["is not hidden by the hospital's own request", { privacy: 'out' }, '13800138000'],
    ["is absent if another call's part was put in its place", { part: { traceId: 'd' } }, undefined],
  ],
);

cases('a SIP trace is incomplete', async (part: object, t) => (await read({ part }, t)).isIncomplete, [
  ['not by default', {}, false],
  ['if a part was cut', { isCut: true }, true],
  ['if a part is missing', { previousPartId: '0' }, true],
  ["if a part is another call's", { traceId: 'd' }, true],
]);
