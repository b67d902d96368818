/**
 * The panel's HTTP server. It reads state from the nodes' processes and sends changes to them as commands. Nothing on
 * the call path depends on it.
 */
import { randomBytes } from 'node:crypto';
import { createServer, maxHeaderSize, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import cookie from '@fastify/cookie';
import rateLimit from '@fastify/rate-limit';
import staticFiles from '@fastify/static';
import swagger from '@fastify/swagger';
import swaggerUi from '@fastify/swagger-ui';
import {
  fastify,
  LogController,
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
} from 'fastify';
import helmet from 'helmet';
import { findBrowserId } from './auth/known-browser.js';
import { findCookie, guardRoutes, SECURITY_SCHEMES } from './http/access.js';
import { VIEWERS_AND_API_CLIENTS } from './http/endpoint.js';
import type { SettingsView } from './features/console/settings/api.js';
import { addSealRoutes } from './features/platform/seals/routes.js';
import { sendError, sendNotFound } from './http/error-responses.js';
import { lazySerializer, lazyValidator } from './http/lazy-compilers.js';
import { panelErrors } from './errors.js';
import { renderPage } from './http/status-page.js';
import { describePanel, type PanelNode, type PanelStatus } from './site-state/panel-status.js';
import { addAccountRoutes } from './features/platform/accounts/routes.js';
import { addApprovalRoutes } from './features/platform/accounts/approval-routes.js';
import { addConfirmationRoutes } from './features/platform/accounts/confirmation-routes.js';
import { addAlertRoutes } from './features/platform/alerts/routes.js';
import { addDrStatusRoutes } from './features/site/dr-status/routes.js';
import { addChatRoutes } from './features/channels/chat/routes.js';
import { addCampaignRoutes } from './features/channels/campaigns/routes.js';
import { addSmsRoutes } from './features/channels/sms/routes.js';
import { addAccessReportRoutes } from './features/governance/access-report/routes.js';
import { addSharingRoutes } from './features/governance/sharing/routes.js';
import { addRiskRoutes } from './features/governance/risk/routes.js';
import { addSurgeRoutes } from './features/channels/surge/routes.js';
import { addSurveyRoutes } from './features/channels/surveys/routes.js';
import { addConsentRoutes } from './features/patients/consents/routes.js';
import { addHisRoutes } from './features/patients/his/routes.js';
import { addMetricsRoutes } from './features/console/metrics/routes.js';
import { addAuditRoutes } from './features/platform/audit/routes.js';
import { addBackupRoutes } from './features/site/backups/routes.js';
import { addCallRoutes } from './features/telephony/calls/routes.js';
import { addConferenceRoutes } from './features/telephony/conference/routes.js';
import { addDrillRoutes } from './features/site/drills/routes.js';
import { addFlowRoutes } from './features/telephony/flows/routes.js';
import { addMembershipRoutes } from './features/site/membership/routes.js';
import { addMachineRoutes } from './features/site/machines/routes.js';
import { addUpgradeRoutes } from './features/site/upgrade/routes.js';
import { addInboxRoutes } from './features/channels/inbox/routes.js';
import { addKeyRoutes } from './features/recording/keys/routes.js';
import { addKnowledgeRoutes } from './features/patients/knowledge/routes.js';
import { addOperationRoutes } from './features/platform/operations/routes.js';
import { addQualificationRoutes } from './features/workforce/qualifications/routes.js';
import { addQualityRoutes } from './features/workforce/quality/routes.js';
import { addQueueMetricsRoutes } from './features/telephony/queue-metrics/routes.js';
import { addSupervisionRoutes } from './features/workforce/supervision/routes.js';
import { addPromotionRoutes } from './features/site/promotion/routes.js';
import { addReportRoutes } from './features/workforce/reports/routes.js';
import { addCryptoProfileRoutes } from './features/governance/crypto-profile/routes.js';
import { addKeyRotationRoutes } from './features/governance/key-rotation/routes.js';
import { addComplianceRoutes } from './features/governance/compliance/routes.js';
import { addRetentionRoutes } from './features/recording/retention/routes.js';
import { addRecordingRoutes } from './features/recording/recordings/routes.js';
import { addConfigRoutes } from './features/platform/config-versions/routes.js';
import { addConfigFileRoutes } from './features/telephony/config-file/routes.js';
import { addDeviceRoutes } from './features/telephony/phones/routes.js';
import { addAgentRoutes } from './features/telephony/agents/routes.js';
import { addRecordingStorageRoutes } from './features/recording/recording-storage/routes.js';
import { addTicketRoutes } from './features/patients/tickets/routes.js';
import { addStaffingRoutes } from './features/workforce/staffing/routes.js';
import { addVoicemailRoutes } from './features/patients/voicemail/routes.js';
import { addSpeechRoutes } from './features/patients/speech/routes.js';
import { addPromptRoutes } from './features/telephony/prompts/routes.js';
import { RouteRegistry, type PanelDependencies } from './http/route-registry.js';
import { addScreenPopRoutes } from './features/patients/screen-pop/routes.js';
import { addSessionRoutes } from './features/platform/login/routes.js';
import { addSiteRoutes } from './features/site/nodes/routes.js';

export interface PanelOptions {
  readonly node: PanelNode;
  /** Home node IDs of the whole site, keyed by service address. */
  readonly homeNodeIds: ReadonlyMap<string, string>;
  readonly settings: SettingsView;
  /** Where the partner API listens. Default: every address. */
  readonly listenAddress?: string | undefined;
  /** Without it the server uses plain HTTP, over which users cannot log in. */
  readonly tls?: { readonly key: string; readonly cert: string };
  /** The build output of web-admin/ui. Without it, / serves only the node status page. */
  readonly pages?: { readonly folder: string; readonly template: string };
}

/** Default body limit. Validation reports every invalid field, so a body with very many would tie up the panel. */
const BODY_BYTES_MAX = 32 * 1024;
const REQUEST_TIMEOUT_MS = 10_000;
/**
 * Rate limit per known browser, or else per client address. It is high because many users may share an address, and
 * only stops runaway clients.
 */
const REQUESTS_MAX = { max: 30_000, timeWindow: 60_000 } as const;
const ASSET_DAYS = 365;
/** The nonce placeholder in Vite's HTML output. */
const NONCE_PLACEHOLDER = '__NONCE__';

const POLICY = {
  'default-src': ["'none'"],
  'script-src': ["'self'"],
  'style-src': ["'self'"],
  'connect-src': ["'self'"],
  'img-src': ["'self'", 'data:'],
  'media-src': ["'self'", 'blob:'],
  'font-src': ["'self'"],
  'base-uri': ["'none'"],
  'form-action': ["'none'"],
  'frame-ancestors': ["'none'"],
};

/** Headers that helmet does not set. `EARLY_HEADERS` adds those needed by responses sent before any plugin runs. */
const OWN_HEADERS = {
  'permissions-policy': 'camera=(), microphone=(), geolocation=()',
  // Responses vary by time, node and user.
  'cache-control': 'no-store',
} as const;
const EARLY_HEADERS = {
  ...OWN_HEADERS,
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
} as const;

function makeHttpServer(tls: PanelOptions['tls'], listener: RequestListener): Server {
  const server =
    tls === undefined ? createServer(listener) : createTlsServer({ ...tls, minVersion: 'TLSv1.2' }, listener);
  server.requestTimeout = REQUEST_TIMEOUT_MS;
  return server;
}

async function addSecurity(server: FastifyInstance, { dataKey }: PanelDependencies): Promise<void> {
  // Fastify's helmet plugin would rebuild the headers, and draw nonces, for every request.
  const setHeaders = helmet({
    contentSecurityPolicy: { useDefaults: false, directives: POLICY },
    xFrameOptions: { action: 'deny' },
    referrerPolicy: { policy: 'no-referrer' },
    strictTransportSecurity: { maxAge: 31_536_000, includeSubDomains: false },
  });
  server.addHook('onRequest', (request, reply, done) => {
    setHeaders(request.raw, reply.raw, () => {
      done();
    });
  });
  await server.register(cookie);
  await server.register(rateLimit, {
    ...REQUESTS_MAX,
    global: false,
    keyGenerator: (request) => findBrowserId(dataKey, findCookie(request, 'browser')) ?? request.ip,
    errorResponseBuilder: (_request, { ttl }) =>
      panelErrors.PANEL_TOO_MANY_REQUESTS({ seconds: Math.ceil(ttl / 1000) }),
  });
  // A per-route limit would run after `guardRoutes`, so rejected requests would never be limited.
  server.addHook('onRequest', server.rateLimit());
}

async function addDescription(server: FastifyInstance, { settings }: PanelOptions): Promise<void> {
  await server.register(swagger, {
    openapi: {
      openapi: '3.1.0',
      info: {
        title: 'Wardline',
        version: settings.version,
        description: 'Requests that change state must send the header x-wardline: 1.',
      },
      components: { securitySchemes: SECURITY_SCHEMES },
    },
  });
}

/** Serves the OpenAPI description, and Swagger UI at /api. Register it as a plugin, so that its hook stays local. */
async function addApiReference(scope: FastifyInstance): Promise<void> {
  scope.addHook('onRoute', (route) => {
    route.config = { ...route.config, access: VIEWERS_AND_API_CLIENTS };
  });
  scope.get('/api/openapi.json', { schema: { hide: true } }, () => scope.swagger());
  await scope.register(swaggerUi, {
    routePrefix: '/api',
    theme: { title: 'Wardline API' },
    uiConfig: {
      // The default layout has a logo with an inline style, which the content security policy blocks.
      layout: 'BaseLayout',
      // The page is a reference. "Try it out" would send real commands with the reader's session.
      supportedSubmitMethods: [],
    },
  });
}

async function addPages(server: FastifyInstance, options: PanelOptions, show: PageMaker): Promise<void> {
  const { pages } = options;
  const access = 'public' as const;
  server.get('/status', { config: { access }, schema: { hide: true } }, show);
  if (pages === undefined) {
    server.get('/', { config: { access }, schema: { hide: true } }, show);
    return;
  }
  await server.register(staticFiles, {
    root: `${pages.folder}/assets`,
    prefix: '/assets/',
    preCompressed: true,
    // Asset names contain a content hash.
    immutable: true,
    maxAge: ASSET_DAYS * 86_400_000,
    index: false,
  });
  server.get('/', { config: { access }, schema: { hide: true } }, (_request, reply) =>
    reply
      .type('text/html; charset=utf-8')
      .send(pages.template.replaceAll(NONCE_PLACEHOLDER, addNonce(reply))),
  );
}

type PageMaker = (request: FastifyRequest, reply: FastifyReply) => Promise<string>;

/** Adds a new nonce for a page's inline scripts and styles to the response's policy, and returns it. */
function addNonce(reply: FastifyReply): string {
  const nonce = randomBytes(16).toString('hex');
  const policy = String(reply.getHeader('content-security-policy'));
  void reply.header(
    'content-security-policy',
    policy.replace(/(?:script|style)-src 'self'/g, `$& 'nonce-${nonce}'`),
  );
  return nonce;
}

/** Builds the panel's Fastify server, which is not listening yet. */
export function buildServer(deps: PanelDependencies, options: PanelOptions): FastifyInstance {
  const server: FastifyInstance = fastify({
    // Adding the routes can take longer than the default 10 s on a busy node. systemd limits the start instead.
    pluginTimeout: 0,
    loggerInstance: deps.log,
    // Request logging would bury important lines, because every open page polls every two seconds.
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit: BODY_BYTES_MAX,
    // The schemas limit path parameters, and their errors name the field. The router would stop at 100 characters.
    routerOptions: { maxParamLength: maxHeaderSize },
    serverFactory: (listener) => makeHttpServer(options.tls, listener),
    // Shutdown must not wait for browsers' keep-alive connections.
    forceCloseConnections: true,
    frameworkErrors: (error, request, reply) => {
      void reply.headers(EARLY_HEADERS);
      sendError(error, request, reply);
    },
  }) as unknown as FastifyInstance;
  const readStatus = async (request: FastifyRequest): Promise<PanelStatus> =>
    describePanel({
      ...options,
      status: await deps.status.read(),
      askedAddress: request.socket.localAddress,
      nowMs: deps.clock.wallMs(),
    });
  const showStatus: PageMaker = async (request, reply) => {
    void reply.type('text/html; charset=utf-8');
    return renderPage(await readStatus(request), addNonce(reply));
  };
  server.setValidatorCompiler(lazyValidator);
  server.setSerializerCompiler(lazySerializer);
  server.setNotFoundHandler(sendNotFound);
  server.setErrorHandler(sendError);
  server.addHook('onRequest', (_request, reply, done) => {
    void reply.headers(OWN_HEADERS);
    done();
  });
  const addAll = async (scope: FastifyInstance): Promise<void> => {
    await addSecurity(scope, deps);
    // This must come after the cookie plugin.
    guardRoutes(scope, { identity: deps.identity, tokens: deps.identity.options.tokens });
    await addDescription(scope, options);
    await addPages(scope, options, showStatus);
    scope.addContentTypeParser('audio/wav', { parseAs: 'buffer' }, (_request, body, done) => {
      done(null, body);
    });
    const routes = new RouteRegistry(scope);
    const parts = { ...deps, settings: options.settings, listenAddress: options.listenAddress, readStatus };
    addSessionRoutes(routes, parts);
    addAccountRoutes(routes, parts);
    addApprovalRoutes(routes, parts);
    addConfirmationRoutes(routes, parts);
    addAlertRoutes(routes, parts);
    addDrStatusRoutes(routes, parts);
    addChatRoutes(routes, parts);
    addCampaignRoutes(routes, parts);
    addSmsRoutes(routes, parts);
    addAccessReportRoutes(routes, parts);
    const partnerListener = addSharingRoutes(routes, parts, options.tls);
    scope.addHook('onClose', () => {
      partnerListener.close();
    });
    addRiskRoutes(routes, parts);
    addSealRoutes(routes, parts);
    addSurgeRoutes(routes, parts);
    addSurveyRoutes(routes, parts);
    addConsentRoutes(routes, parts);
    const business = addHisRoutes(routes, parts);
    addMetricsRoutes(routes, parts, business);
    addAuditRoutes(routes, parts);
    addBackupRoutes(routes, parts);
    addCallRoutes(routes, parts);
    addConferenceRoutes(routes, parts);
    addDrillRoutes(routes, parts);
    addFlowRoutes(routes, parts);
    addInboxRoutes(routes, parts);
    addKeyRoutes(routes, parts);
    addKnowledgeRoutes(routes, parts);
    addMembershipRoutes(routes, parts);
    addMachineRoutes(routes, parts);
    addUpgradeRoutes(routes, parts);
    addOperationRoutes(routes, parts);
    addQualificationRoutes(routes, parts);
    addQualityRoutes(routes, parts);
    addQueueMetricsRoutes(routes, parts);
    addSupervisionRoutes(routes, parts);
    addPromotionRoutes(routes, parts);
    addReportRoutes(routes, parts);
    addRetentionRoutes(routes, parts);
    addCryptoProfileRoutes(routes, parts);
    addKeyRotationRoutes(routes, parts);
    addComplianceRoutes(routes, parts);
    addRecordingRoutes(routes, parts);
    addSiteRoutes(routes, parts);
    addConfigRoutes(routes, parts);
    addDeviceRoutes(routes, parts);
    addConfigFileRoutes(routes, parts);
    addRecordingStorageRoutes(routes, parts);
    addPromptRoutes(routes, parts);
    addTicketRoutes(routes, parts);
    addSpeechRoutes(routes, parts);
    addStaffingRoutes(routes, parts);
    addVoicemailRoutes(routes, parts);
    addAgentRoutes(routes, parts);
    addScreenPopRoutes(routes, parts);
    routes.close();
    await scope.register(addApiReference);
  };
  // Skip encapsulation, so that 404 responses also get the plugins' headers.
  void server.register(Object.assign(addAll, { [Symbol.for('skip-override')]: true }));
  return server;
}
