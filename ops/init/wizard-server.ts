/** Serves the setup wizard, which is part of the panel's pages, until the first node is installed. */
import { randomBytes, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import { formatCode, normaliseCode } from '#cluster/base/base32.js';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { readBody } from '#cluster/pki/rpc-body.js';
import { createClusterCa, issueCertificate } from '#firmware-config/secrets/cluster-ca.js';
import { membershipErrors } from '../membership/errors.js';
import type { SetupDefaults, SetupResult } from './answers.js';

export interface WizardOptions {
  readonly port: number;
  /** The folder of the panel's pages. */
  readonly pages: string;
  readonly defaults: SetupDefaults;
  /** Checks the answers, and returns the function that installs the node. */
  readonly prepare: (answers: unknown) => Promise<() => Promise<SetupResult>>;
  /** Shows the secret path, and the SHA-256 fingerprint of the wizard's certificate. */
  readonly onListening: (path: string, fingerprint: string) => void;
  readonly clock: Clock;
}

const TYPES: Readonly<Record<string, string>> = {
  js: 'text/javascript',
  css: 'text/css',
  json: 'application/json',
};

function sendJson(response: ServerResponse, status: number, body: object): void {
  response
    .writeHead(status, { 'content-type': 'application/json', connection: 'close' })
    .end(JSON.stringify(body));
}

function sendError(response: ServerResponse, error: unknown): void {
  const { code, message, action, details } = isOperatingError(error)
    ? error
    : { code: 'INTERNAL', message: describeErrorChain(error), action: 'See the console.', details: {} };
  const fields = 'problems' in details ? details['problems'] : undefined;
  sendJson(response, 400, { error: { code, message, action, retryable: false, fields } });
}

async function sendPage(pages: string, url: string, response: ServerResponse): Promise<void> {
  const [, asset, extension = ''] = /^\/(assets\/[\w.-]+\.(js|css|json))$/.exec(url) ?? [];
  if (asset !== undefined) {
    const content = await readFile(`${pages}/${asset}`);
    response.writeHead(200, { 'content-type': TYPES[extension] }).end(content);
  } else if (url === '/setup') {
    const nonce = randomBytes(16).toString('hex');
    const page = (await readFile(`${pages}/index.html`, 'utf8')).replaceAll('__NONCE__', nonce);
    const headers = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' };
    response.writeHead(200, { ...headers, 'x-frame-options': 'DENY' }).end(page);
  } else response.writeHead(302, { location: '/setup', 'cache-control': 'no-store' }).end();
}

/** Resolves when the node is installed. Answers with mistakes are reported to the browser, which can try again. */
export async function runWizard(options: WizardOptions): Promise<SetupResult> {
  const code = formatCode(randomBytes(16));
  const { certificate, key } = issueCertificate(createClusterCa('setup'), 'wardline', options.clock.wallMs());
  const server = createServer({ cert: certificate, key });
  let isInstalling = false;
  const result = new Promise<SetupResult>((resolve, reject) => {
    const handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
      if (request.method !== 'POST') return sendPage(options.pages, request.url ?? '', response);
      if (sha256Of(normaliseCode(String(request.headers['x-setup-code']))) !== sha256Of(normaliseCode(code)))
        throw membershipErrors.SETUP_WRONG_CODE();
      if (request.url !== '/setup/install') {
        sendJson(response, 200, options.defaults);
        return;
      }
      const install = await options.prepare(await readBody(request));
      if (isInstalling) throw membershipErrors.SITE_ALREADY_MEMBER();
      isInstalling = true;
      // The panel needs the port. This request's connection stays open.
      server.close();
      const installed = install();
      // The console shows the result too, in case the browser has gone.
      installed.then(resolve, reject);
      sendJson(response, 200, await installed);
    };
    server.on('request', (request, response) => {
      handle(request, response).catch((error: unknown) => {
        sendError(response, error);
      });
    });
  });
  await once(server.listen(options.port, '0.0.0.0'), 'listening');
  options.onListening(`/setup#${code}`, new X509Certificate(certificate).fingerprint256);
  return result;
}
