/** Routes for the HIS interfaces, their message log and their outbox. */
import { admit } from '#appliance/business/patients/access/index.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import type { InterfaceConfig, InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { BusinessMonitor } from './business-monitor.js';
import { askEveryNode } from './business-nodes.js';
import { destinationOf } from './model/destination.js';
import { maskMessage } from './model/mask-message.js';
import { addReviewRoutes } from './review-routes.js';
import { interfaceMetrics } from './metrics.js';

const PAGE_SIZE = 200;

/** @param config Has not been validated yet. */
function addressFieldsOf(config: object) {
  const { url, oauth } = config as Partial<InterfaceOfKind<'fhir'>>;
  const { outbound } = config as Partial<InterfaceOfKind<'hl7'>>;
  return { url, 'oauth.tokenUrl': oauth?.tokenUrl, 'outbound.host': { port: HL7_PORTS.min, ...outbound } };
}

function addInterfaceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity } = parts;

  routes.add('GET /api/his/interfaces', () => commands.ask('business', 'interfaces'));
  routes.add('GET /api/his/status', () => askEveryNode(parts, (ask) => ask('status')));

  routes.add('POST /api/his/interfaces', async ({ body, session: { account } }) => {
    const { id, isEnabled = true } = body.config as Partial<InterfaceConfig>;
    // An interface whose address is refused can still be disabled.
    if (isEnabled) await checkDestinations(parts, account, addressFieldsOf(body.config));
    const { newDestination: subject } = await commands.ask('business', 'checkInterface', body);
    const save = () => commands.ask('business', 'putInterface', { ...body, by: account.name });
    const { interfaces } = await (subject === null
      ? save()
      : withApproval(identity, account, { kind: 'hisDestination', subject }, save));
    for (const { config } of interfaces.filter((one) => one.config.id === id))
      identity.audit(account.accountId, 'interfaceSaved', config.id, 'done', {
        interfaceKind: config.kind,
        destination: destinationOf(config),
        interfaceUses: config.uses.join(', '),
        state: config.isEnabled ? 'enabled' : 'disabled',
      });
    return { done: true };
  });

  routes.add('DELETE /api/his/interfaces/:interfaceId', async ({ params, session: { account } }) => {
    await commands.ask('business', 'removeInterface', { id: params.interfaceId, by: account.name });
    identity.audit(account.accountId, 'interfaceDeleted', params.interfaceId, 'done', {});
    return { done: true };
  });

  routes.add('POST /api/his/interfaces/:interfaceId/load', async ({ params, body, session: { account } }) => {
    const audit = (outcome: 'done' | 'failed', counts = {}): void => {
      identity.audit(account.accountId, 'hisFileLoaded', params.interfaceId, outcome, {
        fromLine: String(body.position.line),
        ...counts,
      });
    };
    const business = admit(parts.context, 'maintainIndex', { actor: account });
    const result = await business('loadSlice', {
      ...body,
      interfaceId: params.interfaceId,
      by: account.accountId,
    }).catch((error: unknown) => {
      // A part of the slice may have been stored.
      audit('failed');
      throw error;
    });
    audit('done', { recordsStored: String(result.stored), recordsRefused: String(result.problems.length) });
    return result;
  });

  // A firewall may let only some nodes through, and the DR site has its own route to the HIS.
  routes.add('POST /api/his/test', async ({ body, session: { account } }) => {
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
    identity.audit(account.accountId, 'interfaceTested', config.id, outcome, {
      destination: destinationOf(config),
    });
    return results;
  });
}

function addMessageRoutes(routes: RouteRegistry, { commands, context, identity }: RouteParts): void {
  routes.add('GET /api/his/messages', async ({ query: { only, ...filter } }) => {
    const query = { ...filter, onlyProblems: only === 'problems', limit: PAGE_SIZE };
    return (await commands.ask('business', 'messages', query)).messages;
  });

  routes.add('GET /api/his/messages/:id', async ({ params, session: { account } }) => {
    const content = await admit(context, 'maintainIndex', { actor: account })('messageContent', params);
    identity.audit(account.accountId, 'hisMessageOpened', String(params.id), 'done', {});
    return maskMessage(content);
  });

  routes.add('POST /api/his/messages/:id/reveal', async ({ params, body, session: { account } }) => {
    const content = await admit(context, 'maintainIndex', { actor: account })('messageContent', params);
    identity.audit(account.accountId, 'hisMessageRevealed', String(params.id), 'done', {
      reason: body.reason,
    });
    return content;
  });
}

function addOutboxRoutes(routes: RouteRegistry, { commands, identity }: RouteParts): void {
  routes.add(
    'GET /api/his/outbox',
    async ({ query }) => (await commands.ask('business', 'outbox', query)).entries,
  );

  routes.add('POST /api/his/outbox/:id/replay', async ({ params, session: { account } }) => {
    await commands.ask('business', 'replay', params);
    identity.audit(account.accountId, 'hisWriteReplayed', params.id, 'done', {});
    return { done: true };
  });

  routes.add('DELETE /api/his/outbox/:id', async ({ params, session: { account } }) => {
    await commands.ask('business', 'discard', params);
    identity.audit(account.accountId, 'hisWriteDiscarded', params.id, 'done', {});
    return { done: true };
  });
}

export function addHisRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, live, schedule, settings } = parts;
  addInterfaceRoutes(routes, parts);
  addMessageRoutes(routes, parts);
  addReviewRoutes(routes, parts);
  addOutboxRoutes(routes, parts);
  const monitor = new BusinessMonitor(settings.node, () => commands.ask('business', 'status'));
  live.addAlarms(() => monitor.alarms());
  schedule({
    name: 'business-status',
    cron: '*/10 * * * * *',
    run: () => monitor.poll(),
  });
  parts.metricSources.add(() => interfaceMetrics(monitor.status?.interfaces ?? []));
}
