/** The tests of a line and of the duty mobile. Their traces hold only the test's own messages. */
import Type from 'typebox';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { readSipTrace } from '#appliance/business/telephony/sip-traces/index.js';
import { SipTrace } from '#appliance/business/telephony/sip-traces/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { DIAGNOSES } from '#cluster/schema/diagnosis.js';
import { configErrors } from '#cluster/schema/errors.js';
import { LINE_FINDINGS, LINE_STEPS, LINE_TRIALS } from '#cluster/schema/line-test.js';
import { routeWith } from '#web-admin/http/route.js';
import { servingAddressesOf } from '#web-admin/site-state/model/serving-site.js';
import { askNode } from '../../platform/config-versions/call-nodes.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { runLineTest } from './run-line-test.js';
import { testingNodesOf } from './testing-nodes.js';

const Step = Type.Object({
  step: Type.Enum(LINE_STEPS),
  state: Type.Enum(['passed', 'failed', 'untested']),
  nodes: frozen(Type.Array(Type.String(), { description: 'The nodes that have had this result.' })),
  diagnosis: Type.Optional(Type.Enum(DIAGNOSES)),
  finding: Type.Optional(Type.Enum(LINE_FINDINGS)),
  subject: Type.Optional(
    Type.String({ description: 'The address, trunk or node that the finding is about.' }),
  ),
  status: Type.Optional(Type.Integer()),
  lossPercent: Type.Optional(Type.Number()),
  suggestion: Type.Optional(
    Type.Enum(LINE_TRIALS, { description: 'A setting with which the call got through.' }),
  ),
  trace: Type.Optional(SipTrace),
});

const Refusal = Type.Object({
  trunkId: Type.String(),
  status: Type.Integer(),
  diagnosis: Type.Enum(DIAGNOSES),
  trace: Type.Optional(SipTrace),
});

const optionalNumber = (description: string) =>
  Type.Optional(Type.String({ pattern: '^\\+?\\d{5,15}$', description }));

/** The results are shown without their traces if the store is down. */
function withTraces<T extends { readonly traceId?: string }>(
  { context }: Parts,
  actor: Actor,
  results: readonly T[],
) {
  return Promise.all(
    results.map(async ({ traceId, ...result }) => {
      const trace =
        traceId === undefined
          ? undefined
          : await readSipTrace(context, actor, traceId).catch(() => undefined);
      return { ...result, ...(trace === undefined ? {} : { trace }) };
    }),
  );
}

const route = routeWith<Parts>();

export const routes = {
  'POST /api/trunks/:id/line-test': route({
    summary: "Test a trunk in seven steps, with calls to one of the hospital's own numbers; audited",
    access: OPERATOR_ROLES,
    params: Type.Object({ id: text(64, requestHints.trunk.en) }, strict),
    body: Type.Object({ number: optionalNumber(requestHints.ownOrdinaryNumber.en) }, strict),
    response: Type.Array(Step),
    async handle({ parts, commands, clock, account, params: { id }, body, audit }) {
      const trunk = (await commands.ask('calls', 'devices', {})).trunks.find((one) => one.id === id);
      if (trunk === undefined) throw configErrors.DEVICE_NOT_FOUND({ what: 'trunk', id });
      audit('lineTested', id);
      const steps = await runLineTest({
        trunk,
        nodes: testingNodesOf(parts),
        homeNodeIds: servingAddressesOf(parts.live.siteSnapshot()).map(({ homeNodeId }) => homeNodeId),
        ask: (node, stage, trial) =>
          askNode(parts, node, 'calls', 'testLine', { ...body, id, stage, ...(trial && { trial }) }),
        clock,
      });
      return withTraces(parts, account, steps);
    },
  }),
  'POST /api/go-live/duty-mobile': route({
    summary: 'Call the duty mobile as an emergency would, and wait up to two minutes for the result; audited',
    access: OPERATOR_ROLES,
    body: Type.Object({ caller: optionalNumber(hints.dutyMobileCaller.en) }, strict),
    response: Type.Object({
      outcome: Type.String(),
      status: Type.Optional(Type.Integer()),
      refusals: Type.Array(Refusal, { description: 'Also those before a trunk that took the call.' }),
    }),
    async handle({ parts, commands, account, body, audit }) {
      // The mobile may ring even if the result is lost.
      audit('dutyMobileTested', '');
      const { refusals = [], ...result } = await commands.ask('calls', 'testDutyMobile', body);
      return { ...result, refusals: await withTraces(parts, account, refusals) };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
