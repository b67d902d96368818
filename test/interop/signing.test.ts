/** Signs through the Certomancer CSC server with Certomancer's time-stamp service, and validates the result with pyHanko. */
import { execFile, spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { runSigner } from '#appliance/business/patients/consents/signer/run-signer.js';
import { RealClock } from '#cluster/base/clock.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { createDemoSigningCa } from '#firmware-config/secrets/demo-signing-ca.js';
import { exampleConsent } from '#test/support/business/example-consent.js';
import { PYHANKO_PYTHON } from '#test/support/interop/tools.js';
import { connector } from '#test/support/loopback-connector.js';
import { BASE_SETTINGS } from '#test/support/pki/signing-peers.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const validity = { 'valid-from': '2020-01-01T00:00:00+0000', 'valid-to': '2049-01-01T00:00:00+0000' };
const extension = (id: string, params: readonly string[]) => ({
  id,
  critical: true,
  'smart-value': { schema: 'key-usage', params },
});
const ca = [
  { id: 'basic_constraints', critical: true, value: { ca: true } },
  extension('key_usage', ['key_cert_sign']),
];
const signing = extension('key_usage', ['digital_signature', 'non_repudiation']);
const CERTIFICATES = {
  root: { issuer: 'root', validity, extensions: ca },
  rsa: { issuer: 'root', validity, extensions: [signing] },
  ecdsa: { issuer: 'root', validity, extensions: [signing] },
  tsa: {
    issuer: 'root',
    validity,
    extensions: [signing, { id: 'extended_key_usage', critical: true, value: ['time_stamping'] }],
  },
};
const NAMES = Object.keys(CERTIFICATES);
const CONFIG = {
  keysets: { keys: { keys: Object.fromEntries(NAMES.map((name) => [name, { path: `${name}.key` }])) } },
  'pki-architectures': {
    test: {
      keyset: 'keys',
      entities: Object.fromEntries(NAMES.map((name) => [name, { 'common-name': name }])),
      certs: CERTIFICATES,
      services: { 'time-stamping': { tsa: { 'signing-key': 'tsa', 'signing-cert': 'tsa' } } },
    },
  },
};

/** Prints its port. */
const SERVER = `
import socket
from aiohttp import web
from asn1crypto import pem, tsp
from certomancer.registry import ArchLabel, CertLabel, CertomancerConfig, ServiceLabel
from csc_dummy.csc_dummy_server import CSCWithCertomancer
config = CertomancerConfig.from_file('config.json', key_search_dir='.')
pki = config.get_pki_arch(ArchLabel('test'))
with open('root.pem', 'wb') as file: file.write(pem.armor('CERTIFICATE', pki.get_cert(CertLabel('root')).dump()))
async def stamp(request):
    service = pki.service_registry.summon_timestamper(ServiceLabel('tsa'))
    return web.Response(body=service.request_tsa_response(tsp.TimeStampReq.load(await request.read())).dump())
server = CSCWithCertomancer(config)
server.register_routes()
server.app.add_routes([web.post('/tsa', stamp)])
listener = socket.create_server(('127.0.0.1', 0))
print(listener.getsockname()[1], flush=True)
web.run_app(server.app, sock=listener, print=None)`;

const VALIDATOR = `
import sys
from pyhanko.keys import load_certs_from_pemder
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.validation import validate_pdf_signature
from pyhanko_certvalidator import ValidationContext
context = ValidationContext(trust_roots=list(load_certs_from_pemder(['roots.pem'])))
for name in sys.argv[1:]:
    status = validate_pdf_signature(PdfFileReader(open(name, 'rb')).embedded_signatures[0], context, context)
    print(status.bottom_line, status.coverage.name, status.timestamp_validity.trusted)`;

spec('signing with third-party software', { deadlineMs: 120_000 }, (it) => {
  it('makes PDFs that pyHanko finds valid, with RSA and ECDSA keys at a CSC service and with the demo CA', async (t) => {
    const cwd = makeFolder(t);
    for (const name of NAMES) {
      const { privateKey } =
        name === 'ecdsa'
          ? generateKeyPairSync('ec', { namedCurve: 'P-256' })
          : generateKeyPairSync('rsa', { modulusLength: 2048 });
      writeFileSync(join(cwd, `${name}.key`), privateKey.export({ format: 'pem', type: 'pkcs8' }));
    }
    writeFileSync(join(cwd, 'config.json'), JSON.stringify(CONFIG));
    const server = spawn(PYHANKO_PYTHON, ['-c', SERVER], { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    t.defer(() => server.kill('SIGKILL') && once(server, 'close'));
    const port = String((await createInterface(server.stdout)[Symbol.asyncIterator]().next()).value);
    const trustedRoots = readFileSync(join(cwd, 'root.pem'), 'utf8');
    const remote = (key: string): ConsentSettings => ({
      ...BASE_SETTINGS,
      provider: 'remote',
      serviceUrl: `http://127.0.0.1:${port}/csc/v1`,
      credentialId: `test/${key}`,
      timeStampUrl: `http://127.0.0.1:${port}/tsa`,
      trustedRoots,
    });
    const demoCa = createDemoSigningCa();
    writeFileSync(join(cwd, 'roots.pem'), trustedRoots + demoCa.root);
    const cases = { rsa: remote('rsa'), ecdsa: remote('ecdsa'), demo: BASE_SETTINGS };
    for (const [name, settings] of Object.entries(cases)) {
      const nowWallMs = Date.now();
      const document = { kind: 'consent', consent: exampleConsent(nowWallMs) } as const;
      const job = {
        job: 'sign',
        policy: connector.options.policy,
        config: { settings, demoCa },
        document,
        isRetry: false,
        timeZone: 'UTC',
        nowWallMs,
      } as const;
      const signed = await runSigner(job, new RealClock(), 60_000);
      if ('problem' in signed) throw new Error(signed.problem);
      writeFileSync(join(cwd, name), signed.pdf, 'base64');
    }
    const { stdout } = await promisify(execFile)(PYHANKO_PYTHON, ['-c', VALIDATOR, ...Object.keys(cases)], {
      cwd,
    });
    assert.is(stdout, 'True ENTIRE_FILE True\n'.repeat(3));
  });
});
