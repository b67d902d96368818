/** Routes for the HIS interfaces, their message log and their outbox. The business process does the work. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { admit } from '#appliance/business/patients/access/index.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { SAMPLE_INPUT_LENGTH_MAX } from '#cluster/contracts/his-sample.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import type { InterfaceConfig, InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { CONFIG_BYTES_MAX, IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { BusinessMonitor } from './business-monitor.js';
import { askEveryNode } from './business-nodes.js';
import type { Parts } from './feature.js';
import { fileRoutes } from './file-routes.js';
import { hints } from './messages.js';
import { interfaceMetrics } from './metrics.js';
import { destinationOf } from './model/destination.js';
import { maskMessage } from './model/mask-message.js';
import { FULL_MESSAGE_READERS, INTERFACE_VIEWERS, MASKED_MESSAGE_READERS } from './model/roles.js';
import { reviewRoutes } from './review-routes.js';
import { Interfaces, NodeStatus, NodeTest, Sample } from './schemas.js';

const PAGE_SIZE = 200;

const Message = Type.Object({
  id: Type.Integer(),
  interfaceId: Type.String(),
  nodeId: Type.String(),
  wallMs: Type.Number(),
  direction: Type.Enum(['in', 'out']),
  type: Type.String(),
  outcome: Type.Enum(['ok', 'duplicate', 'held', 'refused', 'notSent', 'unknown']),
  durationMs: nullable(Type.Number()),
});

const Content = Type.Object({
  request: Type.String(),
  response: Type.Optional(Type.String()),
  problem: Type.Optional(Type.String()),
});

const Write = Type.Object({
  id: Type.String(),
  interfaceId: Type.String(),
  kind: Type.Enum(['confirm', 'cancel', 'book', 'register', 'callNote', 'consent', 'questionnaire', 'http']),
  callId: Type.String(),
  state: Type.Enum(['waiting', 'sending', 'done', 'failed', 'dead', 'unknown', 'discarded']),
  attempts: Type.Integer(),
  createdWallMs: Type.Number(),
  dueWallMs: Type.Number(),
  problem: nullable(Type.String()),
});

/** The business process validates it, and names each invalid field. */
const config = Type.Unsafe<object>({
  type: 'object',
  additionalProperties: true,
  description: hints.interfaceObject.en,
});
const interfaceId = text(32, hints.interfaceId.en);
const MessageParams = Type.Object({ id: Type.Integer({ minimum: 0 }) });

/** @param config Has not been validated yet. */
function addressFieldsOf(config: object) {
  const { url, oauth } = config as Partial<InterfaceOfKind<'fhir'>>;
  const { outbound } = config as Partial<InterfaceOfKind<'hl7'>>;
  const { database } = config as Partial<InterfaceOfKind<'sql'>>;
  return {
    url,
    'database.host': database,
    'oauth.tokenUrl': oauth?.tokenUrl,
    'outbound.host': { port: HL7_PORTS.min, ...outbound },
  };
}

export function setUp({ settings, commands, live, schedule, metricSources }: Parts): void {
  const monitor = new BusinessMonitor(settings.node, () => commands.ask('business', 'status'));
  live.addAlarms(() => monitor.alarms());
  schedule({
    name: 'business-status',
    cron: '*/10 * * * * *',
    run: () => monitor.poll(),
  });
  metricSources.add(() => interfaceMetrics(monitor.status?.interfaces ?? []));
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/his/interfaces': route({
    summary: 'List the HIS interfaces, without their secrets',
    access: INTERFACE_VIEWERS,
    response: Interfaces,
    isPassThrough: true,
    handle: ({ commands }) => commands.ask('business', 'interfaces'),
  }),
  'POST /api/his/interfaces': route({
    summary: 'Add or replace an interface; an omitted secret is kept unless the address changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        config,
        version: Type.Integer({
          minimum: 0,
          description: hints.listVersion.en,
        }),
      },
      strict,
    ),
    async handle({ parts, commands, identity, account, body, audit }) {
      const { id, isEnabled = true } = body.config as Partial<InterfaceConfig>;
      // An interface whose address is refused can still be disabled.
      if (isEnabled) await checkDestinations(parts, account, addressFieldsOf(body.config));
      const { newDestination: subject } = await commands.ask('business', 'checkInterface', body);
      const save = () => commands.ask('business', 'putInterface', { ...body, by: account.name });
      const { interfaces } = await (subject === null
        ? save()
        : withApproval(identity, account, { kind: 'hisDestination', subject }, save));
      for (const { config } of interfaces.filter((one) => one.config.id === id))
        audit('interfaceSaved', config.id, {
          interfaceKind: config.kind,
          destination: destinationOf(config),
          interfaceUses: config.uses.join(', '),
          state: config.isEnabled ? 'enabled' : 'disabled',
        });
    },
  }),
  'DELETE /api/his/interfaces/:interfaceId': route({
    summary: 'Delete an interface',
    access: OPERATOR_ROLES,
    params: Type.Object({ interfaceId }),
    async handle({ commands, account, params, audit }) {
      await commands.ask('business', 'removeInterface', { id: params.interfaceId, by: account.name });
      audit('interfaceDeleted', params.interfaceId);
    },
  }),
  // A firewall may let only some nodes through, and the DR site has its own route to the HIS.
  'POST /api/his/test': route({
    summary: 'Test an interface from every node; it need not be saved',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object({ config }, strict),
    response: Type.Array(NodeTest),
    async handle({ parts, account, body, audit }) {
      await checkDestinations(parts, account, addressFieldsOf(body.config));
      const errors: unknown[] = [];
      const results = await askEveryNode(parts, (ask) =>
        ask('testInterface', body).catch((error: unknown) => {
          errors.push(error);
          return null;
        }),
      );
      if (results.every(({ result }) => result === null))
        throw errors.find((error) => isOperatingError(error) && error.code === 'CONFIG_INVALID') ?? errors[0];
      // A node has accepted the config, so it is valid, although it may lack defaults.
      const config = body.config as InterfaceConfig;
      const outcome = results.every(({ result }) => result?.isOk === true) ? 'done' : 'failed';
      audit('interfaceTested', config.id, { destination: destinationOf(config) }, outcome);
      return results;
    },
  }),
  'POST /api/his/sample': route({
    summary:
      'Read a pasted answer with a mapping, or ask the HIS, which may need a second person; masked and audited',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        config,
        index: Type.Integer({ minimum: 0, description: hints.operationIndex.en }),
        input: Type.Optional(text(SAMPLE_INPUT_LENGTH_MAX, hints.sampleInput.en)),
        answer: Type.Optional(text(SAMPLE_INPUT_LENGTH_MAX, hints.sampleInput.en)),
      },
      strict,
    ),
    response: Sample,
    async handle({ parts, context, identity, account, body, audit }) {
      await checkDestinations(parts, account, addressFieldsOf(body.config));
      const business = admit(context, 'maintainIndex', { actor: account });
      const tried = await business('sampleInterface', body);
      const { approval: subject } = tried;
      const { approval, ...sample } =
        subject === undefined
          ? tried
          : await withApproval(identity, account, { kind: 'hisSample', subject }, () =>
              business('sampleInterface', { ...body, approved: subject }),
            );
      const config = body.config as InterfaceConfig;
      const detail = { destination: destinationOf(config), recordsSampled: String(sample.count) };
      audit('interfaceSampled', config.id, detail, sample.problem === null ? 'done' : 'failed');
      return sample;
    },
  }),
  'GET /api/his/status': route({
    summary: 'Get the health, traffic and backlog of the interfaces on every node',
    access: [...INTERFACE_VIEWERS, 'integration'],
    response: Type.Array(NodeStatus),
    handle: ({ parts }) => askEveryNode(parts, (ask) => ask('status')),
  }),
  'GET /api/his/messages': route({
    summary: 'List up to 200 entries of the message log, newest first, without patient data',
    access: INTERFACE_VIEWERS,
    query: Type.Object(
      {
        interfaceId: Type.Optional(interfaceId),
        only: Type.Optional(Type.Enum(['problems'])),
        beforeId: Type.Optional(Type.Integer({ minimum: 0 })),
      },
      strict,
    ),
    response: frozen(Type.Array(Message)),
    async handle({ commands, query: { only, ...filter } }) {
      const query = { ...filter, onlyProblems: only === 'problems', limit: PAGE_SIZE };
      return (await commands.ask('business', 'messages', query)).messages;
    },
  }),
  'GET /api/his/messages/:id': route({
    summary: 'Open a message with its values masked; audited',
    access: MASKED_MESSAGE_READERS,
    params: MessageParams,
    response: Content,
    async handle({ context, account, params, audit }) {
      const content = await admit(context, 'maintainIndex', { actor: account })('messageContent', params);
      audit('hisMessageOpened', params.id);
      return maskMessage(content);
    },
  }),
  'POST /api/his/messages/:id/reveal': route({
    summary: 'Open a message with its patient data; audited with the reason',
    access: FULL_MESSAGE_READERS,
    params: MessageParams,
    body: Type.Object(
      {
        reason: Type.String({
          pattern: '\\S',
          maxLength: 200,
          description: hints.reasonWithoutPatient.en,
        }),
      },
      strict,
    ),
    response: Content,
    async handle({ context, account, params, body, audit }) {
      const content = await admit(context, 'maintainIndex', { actor: account })('messageContent', params);
      audit('hisMessageRevealed', params.id, { reason: body.reason });
      return content;
    },
  }),
  'GET /api/his/outbox': route({
    summary: 'List up to 200 unfinished writes and dead letters, newest first',
    access: INTERFACE_VIEWERS,
    query: Type.Object({ interfaceId: Type.Optional(interfaceId) }, strict),
    response: frozen(Type.Array(Write)),
    handle: async ({ commands, query }) => (await commands.ask('business', 'outbox', query)).entries,
  }),
  'POST /api/his/outbox/:id/replay': route({
    summary: 'Send a dead letter again, or a waiting write at once',
    access: OPERATOR_ROLES,
    params: IdParams,
    async handle({ commands, params, audit }) {
      await commands.ask('business', 'replay', params);
      audit('hisWriteReplayed', params.id);
    },
  }),
  'DELETE /api/his/outbox/:id': route({
    summary: 'Discard a dead letter or a waiting write',
    access: OPERATOR_ROLES,
    params: IdParams,
    async handle({ commands, params, audit }) {
      await commands.ask('business', 'discard', params);
      audit('hisWriteDiscarded', params.id);
    },
  }),
  ...reviewRoutes,
  ...fileRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
