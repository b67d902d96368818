import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exampleRouting } from '../../../../firmware-config/defaults/example-routing.js';
import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { examplePassword, exampleTelephony } from '../../../../firmware-config/defaults/example-telephony.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { planPhones } from '../../../../firmware-config/phones/plan-phones.js';
import { renderBaresip, renderYealink } from '../../../../firmware-config/phones/render-phone.js';
import { sealConfig } from '../../../../firmware-config/load/sealed-config.js';
import { parseExampleCalls } from '../../../support/example-calls.js';
import { projectRoot } from '../../../support/project-files.js';
import { assert, spec } from '../../../support/spec.js';
import { makeFolder } from '../../../support/store/make-folder.js';

const site = parseSite(exampleSite());
const { telephony } = parseExampleCalls(site);
const secretOf = (extension: string) => ({ extension, password: examplePassword(extension) });

spec('desk phone settings', (it) => {
  it("list both service addresses, starting with the seat's own node, and DR", () => {
    const [odd, even] = planPhones(site, telephony, [secretOf('8001'), secretOf('8002')]);
    assert.equal(odd?.servers, ['10.77.0.11', '10.77.0.12']);
    assert.equal(even?.servers, ['10.77.0.12', '10.77.0.11']);
    assert.equal(even?.drServers, ['10.78.0.11']);
  });

  it('start with the default dispatch node if the seat names none', () => {
    const seats = telephony.seats.map((seat) => {
      const copy = { ...seat };
      delete copy.dispatchNode;
      return copy;
    });
    // The digit sums are 9 and 10, which select nodes b and a.
    const [odd, even] = planPhones(site, { ...telephony, seats }, [secretOf('8001'), secretOf('8002')]);
    assert.equal(odd?.servers, ['10.77.0.12', '10.77.0.11']);
    assert.equal(even?.servers, ['10.77.0.11', '10.77.0.12']);
  });

  it("are rejected, naming the seat, if the password does not match the registrar's hash", () => {
    const secrets = [secretOf('8001'), { extension: '8002', password: 'typo' }, secretOf('9999')];
    assert.throws(
      () => planPhones(site, telephony, secrets),
      /seats\[1\]\.ha1: .*8002[^]*there is no seat 9999/,
    );
  });

  it('encrypt signalling and media for an SRTP seat', () => {
    const [phone] = planPhones(site, telephony, [secretOf('8012')]);
    assert.ok(phone);
    const yealink = renderYealink(phone);
    for (const line of [
      'account.1.sip_server.1.address = 10.77.0.12',
      'account.1.sip_server.2.address = 10.77.0.11',
      'account.1.sip_server.2.port = 5061',
      'account.1.sip_server.2.transport_type = 2',
      'account.1.srtp_encryption = 2',
      'account.2.sip_server.1.address = 10.78.0.11',
    ])
      assert.match(yealink, `${line}\n`);
    const [first] = renderBaresip(phone).split('\n');
    const login = 'auth_user=8012;auth_pass=demo-8012';
    assert.is(first, `<sip:8012@10.77.0.12:5061;transport=tls>;${login};regint=90;mediaenc=srtp-mand`);
  });

  it("make the phone trust the nodes' certificates", () => {
    const [plain, encrypted] = planPhones(site, telephony, [secretOf('8001'), secretOf('8012')]);
    assert.ok(plain && encrypted);
    assert.not.match(renderYealink(plain, 'http://10.77.0.30/ca.pem'), 'static.');
    assert.match(renderYealink(encrypted), '\nstatic.security.trust_certificates = 0\n');
    const signed = renderYealink(encrypted, 'http://10.77.0.30/ca.pem');
    assert.match(signed, '\nstatic.trusted_certificates.url = http://10.77.0.30/ca.pem\n');
    assert.match(signed, '\nstatic.security.trust_certificates = 1\n');
  });

  it('use the ports of the site', () => {
    const moved = parseSite({ ...(exampleSite() as object), ports: { sip: 5070, sipTls: 5071 } });
    const [plain, encrypted] = planPhones(moved, telephony, [secretOf('8001'), secretOf('8012')]);
    assert.ok(plain && encrypted);
    assert.match(renderYealink(plain), 'account.1.sip_server.2.port = 5070\n');
    assert.match(renderYealink(encrypted), 'account.2.sip_server.1.port = 5071\n');
    assert.match(renderBaresip(plain), '<sip:8001@10.77.0.11:5070>');
  });

  it('are written to private files by the command', (t) => {
    const folder = makeFolder(t);
    const put = (name: string, content: string): string => {
      writeFileSync(join(folder, name), content);
      return join(folder, name);
    };
    const configs = [
      // Sealed, as in /etc/wardline.
      put('site.json', sealConfig('site', site)),
      '--telephony',
      put('telephony.json', JSON.stringify(exampleTelephony())),
      '--routing',
      put('routing.json', JSON.stringify(exampleRouting)),
    ];
    const program = join(projectRoot, 'dist/firmware-config/phones/phones-main.js');
    const words = [program, ...configs, '--kind', 'yealink', '--to', join(folder, 'out'), '--phones'];
    const list = put('phones', '# reception\n8001 demo-8001\n8003  demo-8003\n');
    assert.match(execFileSync(process.execPath, [...words, list], { encoding: 'utf8' }), /^2 phones/);
    assert.match(readFileSync(join(folder, 'out/8003.cfg'), 'utf8'), /account\.1\.user_name = 8003/);
    const wrong = spawnSync(process.execPath, [...words, put('wrong', '8001\n')], { encoding: 'utf8' });
    assert.match(wrong.stderr, /line 1 of the phone list/);
    assert.is(wrong.status, 1);
  });
});
