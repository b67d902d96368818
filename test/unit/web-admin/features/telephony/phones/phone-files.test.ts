import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { planPhoneServers } from '#firmware-config/derive/phone-servers.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import {
  findMac,
  renderPhoneFile,
  type Phone,
} from '#web-admin/features/telephony/phones/model/phone-files.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const seat = parseExampleCalls(site).telephony.seats[11]!;
const MAC = '805ec0008012';
const URL = `pbx.example:8443/provision/${seat.provisioningKey ?? ''}`;

/** The file with each vendor's settings, and how it turns on TLS, SRTP and the device's own URL. */
const FILES = {
  yealink: [
    `${MAC}.cfg`,
    'sip_server.2.transport_type = 2',
    'account.2.srtp_encryption = 2',
    `url = https://${URL}`,
  ],
  fanvil: [`${MAC}.cfg`, '<BackupTransport>3<', '<MediaCrypto>1<', `<FlashServerIP>https://${URL}<`],
  grandstream: [`cfg${MAC}.xml`, '<P130>2<', '<P443>2<', `<P237>${URL}<`],
  poly: [`${MAC}-wardline.cfg`, 'server.2.transport="TLS"', 'reg.2.srtp.require="1"', `serverName="${URL}"`],
} as const;

function render(vendor: Phone['vendor'], name: string, media: 'rtp' | 'srtp' = 'srtp') {
  const phone = { ...seat, ...planPhoneServers(site, { ...seat, media }), vendor } as Phone;
  return renderPhoneFile(phone, name, 'pbx.example:8443');
}

spec('provisioning files', (it) => {
  for (const vendor of Object.keys(FILES) as Phone['vendor'][])
    it(`of ${vendor} name the seat's own node, its partner and the DR site, with TLS and SRTP`, () => {
      const [name, tls, srtp, url] = FILES[vendor];
      assert.is(findMac(name), MAC);
      const { content } = render(vendor, name)!;
      assert.equal(content.match(/10\.7\d\.0\.\d+/g), ['10.77.0.12', '10.77.0.11', '10.78.0.11']);
      for (const text of [tls, srtp, url, '5061', 'demo-8012']) assert.match(content, text);
      const plain = render(vendor, name, 'rtp')!.content;
      for (const text of [tls, srtp, '5061']) assert.not.match(plain, text);
    });

  it('map the Alert-Info text of an emergency to another ring tone, on both lines', () => {
    const rules = {
      yealink: /alert_info\.1\.text = emergency\n.*alert_info\.1\.ringer = [2-5]\n/,
      fanvil: /<call>\s<alertInfo index="1">\s<Text>emergency<.*\s<Line>-1<.*\s<RingType>Type [2-9]</,
      grandstream: /<P1488>emergency<.*\s<P1489>[1-3]<[^]*<P1494>emergency<.*\s<P1495>[1-3]</,
      poly: /alertInfo\.1\.value="emergency"\s.*alertInfo\.1\.class="(\w+)"[^]*se\.rt\.\1\.ringer="ringer[3-9]"/,
    };
    for (const vendor of Object.keys(FILES) as Phone['vendor'][])
      assert.match(render(vendor, FILES[vendor][0])!.content, rules[vendor]);
  });

  it("start with a master file for Poly, and do not exist under another vendor's name", () => {
    const master = render('poly', `${MAC}.cfg`);
    assert.match(master?.content ?? '', `CONFIG_FILES="${MAC}-wardline.cfg"`);
    assert.not.match(master?.content ?? '', /demo-8012|provision/);
    assert.is(render('grandstream', `${MAC}.cfg`), undefined);
    assert.equal(['000000000000.cfg', 'y000000000028.cfg', 'cfg.xml'].map(findMac), [
      undefined,
      undefined,
      undefined,
    ]);
  });
});
