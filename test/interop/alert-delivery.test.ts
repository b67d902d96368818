/** Sends alerts to aiosmtpd and to Python's HTTP server, which checks the signatures with Python's own HMAC. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { ChannelInput } from '#web-admin/features/platform/alerts/schemas.js';
import { sendMessage } from '#web-admin/features/platform/alerts/send-message.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { PYTHON_PACKAGES } from '#test/support/interop/tools.js';
import { connector } from '#test/support/loopback-connector.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';

const SECRET = 'SEC0123456789abcdef';
const MESSAGE = {
  id: 'a-1-critical',
  subject: '[严重] 节点 B 离线',
  text: '处理建议：检查电源',
  json: { code: '离线' },
};

/** Listens on four ports from the first argument: STARTTLS, TLS, plain SMTP and HTTPS. Prints what it accepts. */
const SERVERS = `
import base64, email, email.policy, hmac, http.server, json, ssl, sys, urllib.parse
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
port, tls = int(sys.argv[1]), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(sys.argv[2], sys.argv[3])
show = lambda *values: print(json.dumps(values), flush=True)
sign = lambda data: hmac.new(b'${SECRET}', data, 'sha256').digest()

class Mail:
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith('gone@'): return '550 no such user'
        envelope.rcpt_tos.append(address)
        return '250 OK'
    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        show(bool(session.authenticated), message['subject'], message.get_content().strip())
        return '250 OK'

def login(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b'wardline', b'right'), handled=False)

common = dict(hostname='127.0.0.1', server_hostname='test', authenticator=login, ready_timeout=30)
Controller(Mail(), port=port, tls_context=tls, require_starttls=True, **common).start()
Controller(Mail(), port=port + 1, ssl_context=tls, auth_require_tls=False, **common).start()
Controller(Mail(), port=port + 2, **common).start()

class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body, url = self.rfile.read(int(self.headers['content-length'])), urllib.parse.urlparse(self.path)
        query = dict(urllib.parse.parse_qsl(url.query))
        if url.path == '/webhook':
            signed = self.headers['x-wardline-timestamp'].encode() + b'.' + body
            ok = self.headers['x-wardline-signature'] == 'sha256=' + sign(signed).hex()
        elif url.path == '/dingtalk':
            signed = (query['timestamp'] + '\\n${SECRET}').encode()
            ok = query['access_token'] == 'k' and query['sign'] == base64.b64encode(sign(signed)).decode()
        else:
            ok = query['key'] == 'k'
        if ok: show(json.loads(body))
        self.send_response(200 if ok or url.path != '/webhook' else 403)
        self.end_headers()
        self.wfile.write(json.dumps({'errcode': 0 if ok else 310000}).encode())

web = http.server.HTTPServer(('127.0.0.1', port + 3), Hook)
web.socket = tls.wrap_socket(web.socket, server_side=True)
show('ready')
web.serve_forever()
`;

const BASE = { name: 'test', language: 'zh', severity: 'warning', isEnabled: true } as const;
const MAIL = { kind: 'email' as const, host: '127.0.0.1', from: 'w@example.org', to: ['duty@example.org'] };

type Settings = Omit<ChannelInput, keyof typeof BASE>;

async function outcomeOf(settings: Settings, deadlineMs?: number): Promise<string> {
  const problem = await sendMessage(
    connector,
    { ...BASE, ...settings },
    MESSAGE,
    1_800_000_000_000,
    deadlineMs,
  );
  return problem?.kind ?? 'sent';
}

/** Starts a TCP server that misbehaves in the given way. */
async function listen(t: TestContext, behave: (socket: Socket) => void) {
  const open = new Set<Socket>();
  const server = createServer((socket) => {
    open.add(socket);
    behave(
      socket
        .resume()
        .on('error', () => undefined)
        .on('close', () => open.delete(socket)),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => void server.close());
  return { port: (server.address() as AddressInfo).port, open };
}

spec('alert delivery to other servers', { deadlineMs: 60_000 }, (it, before) => {
  const received: unknown[] = [];
  let [port, caCertificate] = [0, ''];
  const take = async (count: number): Promise<unknown[]> => {
    await waitFor('the server has reported', () => received.length >= count, { deadlineMs: 50_000 });
    return received.splice(0);
  };

  before({ deadlineMs: 60_000 }, async (t) => {
    const { key, certificate } = makeLoopbackCertificate(makeFolder(t));
    [port, caCertificate] = [await findFreePortRange(4), readFileSync(certificate, 'utf8')];
    const python = spawn('/usr/bin/python3', ['-c', SERVERS, String(port), certificate, key], {
      env: { PYTHONPATH: PYTHON_PACKAGES },
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    t.defer(() => void python.kill());
    createInterface(python.stdout).on('line', (line) => received.push(JSON.parse(line)));
    await take(1);
  });

  it('sends Chinese e-mail with STARTTLS, TLS and no encryption', async () => {
    const login = { ...MAIL, username: 'wardline', password: 'right', caCertificate };
    assert.is(await outcomeOf({ ...login, port, security: 'starttls' }), 'sent');
    assert.is(await outcomeOf({ ...login, port: port + 1, security: 'tls' }), 'sent');
    assert.is(await outcomeOf({ ...MAIL, port: port + 2, security: 'none' }), 'sent');
    const expected = [true, true, false].map((isLoggedIn) => [isLoggedIn, MESSAGE.subject, MESSAGE.text]);
    assert.equal(await take(3), expected);
  });

  it('names the cause of a failure, and never falls back to plain text', async () => {
    const mail = { ...MAIL, port, security: 'starttls', username: 'wardline', password: 'wrong' } as const;
    assert.is(await outcomeOf({ ...mail, caCertificate }), 'login');
    assert.is(await outcomeOf(mail), 'tls');
    assert.is(await outcomeOf({ ...mail, port: port + 1, security: 'tls' }), 'tls');
    assert.is(await outcomeOf({ ...mail, port: port + 2, caCertificate }), 'tls');
    assert.is(await outcomeOf({ ...mail, port: 1 }), 'connection');
    assert.is(
      await outcomeOf({ ...MAIL, port: port + 2, security: 'none', to: ['gone@example.org'] }),
      'rejected',
    );
    assert.equal(received, []);
    const to = ['gone@example.org', ...MAIL.to];
    assert.is(await outcomeOf({ ...MAIL, port: port + 2, security: 'none', to }), 'partial');
    await take(1);
  });

  it('signs webhooks, and notices a refusal that comes with status 200', async () => {
    const hook = (kind: Settings['kind'], query: string, secret = SECRET): Promise<string> =>
      outcomeOf({
        kind,
        url: `https://127.0.0.1:${String(port + 3)}/${kind}?${query}`,
        secret,
        caCertificate,
      });
    const all = async (key: string, secret: string) => [
      await hook('webhook', '', secret),
      await hook('dingtalk', 'access_token=k', secret),
      await hook('wecom', `key=${key}`),
    ];
    assert.equal(await all('k', SECRET), ['sent', 'sent', 'sent']);
    const robot = { msgtype: 'text', text: { content: MESSAGE.text } };
    assert.equal(await take(3), [[MESSAGE.json], [robot], [robot]]);
    assert.equal(await all('wrong', 'wrong'), ['rejected', 'rejected', 'rejected']);
    assert.is(await outcomeOf({ kind: 'wecom', url: `https://127.0.0.1:${String(port + 3)}/` }), 'tls');
  });

  it('gives up on a server that trickles or floods, and closes the connection', async (t) => {
    const repeat = (start: string, chunk: string) => (socket: Socket) => {
      socket.write(start);
      const timer = setInterval(() => socket.write(chunk), 10);
      socket.on('close', () => clearInterval(timer));
    };
    const OK = 'HTTP/1.1 200 OK\r\n\r\n';
    for (const [kind, behave, deadlineMs, expected] of [
      ['email', repeat('220-', 'x'), 300, 'timeout'],
      ['email', repeat('220-', 'x'.repeat(65_536)), 30_000, 'connection'],
      ['wecom', repeat(OK, ' '), 300, 'timeout'],
      ['wecom', repeat(OK, ' '.repeat(65_536)), 30_000, 'rejected'],
      ['webhook', repeat('HTTP/1.1 307 Moved\r\nLocation: /\r\n\r\n', ' '), 30_000, 'rejected'],
    ] as const) {
      // Node drops a connection on which a response arrives before the request.
      const server = await listen(t, (socket) => {
        if (kind === 'email') behave(socket);
        else socket.once('data', () => behave(socket));
      });
      const url = `http://127.0.0.1:${String(server.port)}/`;
      assert.is(
        await outcomeOf({ ...MAIL, kind, url, port: server.port, security: 'none' }, deadlineMs),
        expected,
      );
      await waitFor('the connection is closed', () => server.open.size === 0);
    }
  });
});
