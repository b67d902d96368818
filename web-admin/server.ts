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
import { readBeforeClosingIdle } from '#cluster/base/idle-connections.js';
import { findBrowserId } from './auth/known-browser.js';
import { PendingChanges } from './auth/pending-changes.js';
import { acceptFirst } from './http/accept-first.js';
import { sendTo } from './http/apply-approved.js';
import { findCookie, guardRoutes, SECURITY_SCHEMES } from './http/access.js';
import { FORM_BYTES_MAX } from './http/body-limit.js';
import { VIEWERS_AND_API_CLIENTS } from './http/endpoint.js';
import type { SettingsView } from './site-state/settings-view.js';
import { sendClientError, sendError, sendNotFound } from './http/error-responses.js';
import { lazySerializer, lazyValidator } from './http/lazy-compilers.js';
import { Overload } from './http/overload.js';
import { panelErrors } from './errors.js';
import { serviceContextOf } from './http/service-context.js';
import { renderPage } from './http/status-page.js';
import { describePanel, type PanelNode, type PanelStatus } from './site-state/panel-status.js';
import type { PanelDependencies } from './http/route-registry.js';
import { UserJobs } from './jobs/user-jobs.js';
import { Workers } from './jobs/workers.js';
import { startFeatures } from './start-features.js';
import { ERRORS, FEATURES, MESSAGES } from './manifests.js';
import { withoutHintKeys } from '#cluster/base/text-table.js';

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
  /** The generated manual. */
  readonly manualFolder?: string | undefined;
}

const REQUEST_TIMEOUT_MS = 10_000;
/**
 * Outlasts the minute between an idle page's requests, because a busy server accepts only one new connection in each turn
 * of its event loop. A page drops its idle connections when the node fails (page-link.ts).
 */
const KEEP_ALIVE_MS = 75_000;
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
  const server = tls === undefined ? createServer() : createTlsServer({ ...tls, minVersion: 'TLSv1.2' });
  acceptFirst(server, listener);
  server.requestTimeout = REQUEST_TIMEOUT_MS;
  server.keepAliveTimeout = KEEP_ALIVE_MS;
  readBeforeClosingIdle(server);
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
    // Behind a proxy, strangers have the address of a webhook's sender and could use up its limit. Its token is the filter.
    allowList: (request) => request.routeOptions.config.isWebhook === true,
    keyGenerator: (request) => findBrowserId(dataKey, findCookie(request, 'browser')) ?? request.ip,
    errorResponseBuilder: (_request, { ttl }) =>
      panelErrors.PANEL_TOO_MANY_REQUESTS({ seconds: Math.ceil(ttl / 1000) }),
  });
  // A per-route limit would run after `guardRoutes`, so rejected requests would never be limited.
  server.addHook('onRequest', server.rateLimit());
}

interface ObjectSchema {
  readonly required?: string[];
  readonly properties?: Readonly<Record<string, { readonly default?: unknown }>>;
}

/** A request's schema requires a field that has a default, because the handler always gets it. A client may leave it out. */
function withOptionalDefaults(schema: unknown): unknown {
  if (schema === undefined) return undefined;
  return JSON.parse(JSON.stringify(schema), (_key, value: ObjectSchema | null) => {
    if (!Array.isArray(value?.required)) return value;
    const required = value.required.filter((name) => value.properties?.[name]?.default === undefined);
    return { ...value, required };
  });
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
    transform: ({ schema, url }) => ({
      schema: {
        ...schema,
        body: withOptionalDefaults(schema.body),
        querystring: withOptionalDefaults(schema.querystring),
      },
      url,
    }),
    // The description of a request field is its hint.
    transformObject: (made) =>
      JSON.parse(
        withoutHintKeys(JSON.stringify('openapiObject' in made ? made.openapiObject : {})),
      ) as object,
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

/** The manual needs no login: it says nothing about this site, and is needed most when logging in fails. */
async function addManual(server: FastifyInstance, { manualFolder }: PanelOptions): Promise<void> {
  if (manualFolder === undefined) return;
  await server.register(staticFiles, {
    root: manualFolder,
    prefix: '/manual/',
    preCompressed: true,
    dotfiles: 'ignore',
    decorateReply: false,
  });
  server.get('/manual', { schema: { hide: true } }, (_request, reply) => reply.redirect('/manual/'));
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
    bodyLimit: FORM_BYTES_MAX,
    // The schemas limit path parameters, and their errors name the field. The router would stop at 100 characters.
    routerOptions: { maxParamLength: maxHeaderSize },
    serverFactory: (listener) => makeHttpServer(options.tls, listener),
    // Shutdown must not wait for browsers' keep-alive connections.
    forceCloseConnections: true,
    clientErrorHandler: sendClientError,
    frameworkErrors: (error, request, reply) => {
      void reply.headers(EARLY_HEADERS);
      sendError(ERRORS, error, request, reply);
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
  server.setNotFoundHandler((request, reply) => sendNotFound(ERRORS, request, reply));
  server.setErrorHandler((error, request, reply) => sendError(ERRORS, error, request, reply));
  server.addHook('onRequest', (_request, reply, done) => {
    void reply.headers(OWN_HEADERS);
    done();
  });
  const pendingChanges = new PendingChanges(deps, sendTo(server));
  const addAll = async (scope: FastifyInstance): Promise<void> => {
    await addSecurity(scope, deps);
    // This must come after the cookie plugin.
    guardRoutes(scope, { identity: deps.identity, tokens: deps.identity.options.tokens, pendingChanges });
    await addDescription(scope, options);
    await addPages(scope, options, showStatus);
    await addManual(scope, options);
    scope.addContentTypeParser('audio/wav', { parseAs: 'buffer' }, (_request, body, done) => {
      done(null, body);
    });
    const overload = new Overload(deps.clock, options.settings.node);
    deps.live.addAlarms(() => overload.alarms);
    const workers = new Workers(deps.clock);
    const onClose = (stop: () => void): void => void scope.addHook('onClose', stop);
    onClose(() => {
      workers.endSpare();
    });
    startFeatures(scope, FEATURES, {
      ...deps,
      context: serviceContextOf(deps, options.settings.zone),
      workers,
      userJobs: new UserJobs(deps.identity),
      overload,
      pendingChanges,
      settings: options.settings,
      listenAddress: options.listenAddress,
      tls: options.tls,
      onClose,
      messages: MESSAGES,
      metricSources: new Set([() => overload.metrics]),
      readStatus,
    });
    await scope.register(addApiReference);
  };
  // Skip encapsulation, so that 404 responses also get the plugins' headers.
  void server.register(Object.assign(addAll, { [Symbol.for('skip-override')]: true }));
  return server;
}
