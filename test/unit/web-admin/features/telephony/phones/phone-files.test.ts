import { readFileSync } from 'node:fs';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { planCompleteNumbers } from '#firmware-config/derive/complete-numbers.js';
import { planPhoneServers } from '#firmware-config/derive/phone-servers.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { findMac, renderPhoneFile } from '#web-admin/features/telephony/phones/model/phone-files.js';
import type { Phone } from '#web-admin/features/telephony/phones/model/vendor-files/settings.js';
import { EXAMPLE_PROFILE } from '#test/support/phones/example-phone.js';
import { openVendorPhone } from '#test/support/phones/vendor-phone.js';
import { projectRoot } from '#test/support/project-files.js';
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

const VENDORS = Object.keys(FILES) as Phone['vendor'][];

function render(
  vendor: Phone['vendor'],
  name: string,
  media: 'rtp' | 'srtp' = 'srtp',
  profile = EXAMPLE_PROFILE,
  userAgent = 'Grandstream Model HW GRP2614 SW 1.0.5.15',
) {
  const phone = { ...seat, ...planPhoneServers(site, { ...seat, media }), ...profile, vendor } as Phone;
  return renderPhoneFile(phone, name, 'pbx.example:8443', userAgent);
}

function provision(vendor: Phone['vendor'], profile = EXAMPLE_PROFILE, line: 1 | 2 = 1) {
  return openVendorPhone(vendor, render(vendor, FILES[vendor][0], 'srtp', profile)!.content, line);
}

const GUIDE = readFileSync(`${projectRoot}/docs/agent/guide.md`, 'utf8');
const GUIDE_CODES = [...GUIDE.matchAll(/`(\*\d[\d*]*\d?#?)`/g)].flatMap(([, code = '']) =>
  code.endsWith('*') ? [] : code,
);
const NUMBERS = {
  emergency: ['110', '119', '120', '122', '999'],
  service: ['114', '10086', '12123', '12320', '12345', '95588', '96120', '4008123123', '8008101234'],
  extension: ['0', '801', '8005', '8110', '2119', '1210', '61234'],
  local: ['65129000', '80051234', '2345678'],
  national: ['01065129000', '02162345678', '075582345678', '13800138000', '013800138000', '1795113800138000'],
  prefixed: ['9120', '913800138000'],
  international: ['0085221234567', '+861065129000'],
};
const withoutHash = (keys: string | undefined): string | undefined => keys?.replace(/#$/, '');

spec('the dial plan of a provisioned phone', (it) => {
  it('is needed, because the defaults of Grandstream and Poly bar or cut codes and numbers', () => {
    const [grandstream, poly] = [
      openVendorPhone('grandstream', undefined),
      openVendorPhone('poly', undefined),
    ];
    assert.equal(
      ['*11*1005*4005', '*8*8005'].map((keys) => grandstream.dial(keys)),
      [undefined, undefined],
    );
    assert.equal(
      ['*99', '110', '8110'].map((keys) => poly.dial(keys)),
      ['*', '11', '811'],
    );
  });

  for (const vendor of VENDORS) {
    it(`of ${vendor} sends every code of the agent's guide and every Chinese number whole, on both lines`, () => {
      assert.ok(GUIDE_CODES.includes('*11*1001*4001#') && GUIDE_CODES.includes('*99'));
      const all = [...GUIDE_CODES, '*88005', ...Object.values(NUMBERS).flat()].map((keys) =>
        withoutHash(keys)!,
      );
      for (const line of [1, 2] as const)
        for (const end of ['', '#']) {
          const phone = provision(vendor, EXAMPLE_PROFILE, line);
          assert.equal(
            all.map((keys) => phone.dial(`${keys}${end}`)),
            all,
          );
        }
    });

    it(`of ${vendor} sends an emergency number, a mobile and a whole national number at once`, () => {
      const mobiles = ['13800138000', '17012345678', '19912345678', '013800138000'];
      const all = [
        '110',
        '119',
        '120',
        '122',
        ...mobiles,
        '01065129000',
        '02162345678',
        '075582345678',
        '*99',
      ];
      for (const line of [1, 2] as const) {
        const phone = provision(vendor, EXAMPLE_PROFILE, line);
        assert.equal(
          all.map((keys) => phone.sendAtOnce(keys)),
          all,
        );
      }
    });

    it(`of ${vendor} waits after 120 at a site that has extension 1201`, () => {
      const { routing, telephony } = parseExampleCalls(site);
      const devices = { seats: [{ ...seat, extension: '1201' }], trunks: telephony.trunks };
      const completeNumbers = planCompleteNumbers({ devices, routing });
      const phone = provision(vendor, { ...EXAMPLE_PROFILE, completeNumbers });
      assert.equal([phone.dial('1201'), phone.dial('120'), phone.sendAtOnce('119')], ['1201', '120', '119']);
    });

    it(`of ${vendor} follows the site's own codes, also if one begins another or starts with #`, () => {
      const featureCodes = {
        ...EXAMPLE_PROFILE.featureCodes,
        login: '#700',
        ready: '*1',
        logout: '*88',
        emergency: '#9',
      };
      const phone = provision(vendor, { ...EXAMPLE_PROFILE, featureCodes });
      const all = ['#700', '#700*1005*4005#', '*1', '*14*2#', '*16', '*88', '*88005', '#9', '13800138000'];
      assert.equal(
        all.map((keys) => withoutHash(phone.dial(keys))),
        all.map(withoutHash),
      );
    });
  }
});

spec('provisioning files', (it) => {
  for (const vendor of VENDORS)
    it(`of ${vendor} name the seat's own node, its partner and the DR site, with TLS and SRTP`, () => {
      const [name, tls, srtp, url] = FILES[vendor];
      assert.is(findMac(name), MAC);
      const { content } = render(vendor, name)!;
      assert.equal(content.match(/10\.7\d\.0\.\d+/g), ['10.77.0.12', '10.77.0.11', '10.78.0.11']);
      for (const text of [tls, srtp, url, '5061', 'demo-8012']) assert.match(content, text);
      const plain = render(vendor, name, 'rtp')!.content;
      for (const text of [tls, srtp, '5061']) assert.not.match(plain, text);
    });

  it('give each vendor keys for the emergency code, login and ready, labelled in a language that it shows', () => {
    const chinese = { 急救: '*99', 签入: '*11', 示闲: '*13' };
    assert.equal(
      VENDORS.map((vendor) => provision(vendor).keys),
      [chinese, chinese, chinese, { Emergency: '*99', 'Log in': '*11', Ready: '*13' }],
    );
    assert.not.ok(provision('yealink').transfersWithKeys);
    const gxp2140 = render(
      'grandstream',
      FILES.grandstream[0],
      'srtp',
      EXAMPLE_PROFILE,
      'Grandstream Model HW GXP2140',
    );
    assert.match(gxp2140!.content, /<P1367>10<[^]*<P1369>10<[^]*<P1371>0</);
  });

  it("give the DR site's line keys of its own, except on Poly, whose macros cannot choose a line", () => {
    const keys = { 灾备急救: '*99', 灾备签入: '*11', 灾备示闲: '*13' };
    assert.equal(
      VENDORS.map((vendor) => provision(vendor, EXAMPLE_PROFILE, 2).keys),
      [keys, keys, keys, {}],
    );
  });

  it("replace every rule of an earlier file when the site's list gets shorter", () => {
    const rules = { yealink: /dialnow\.rule\.\d+ =/g, fanvil: /<dialplan index="\d+">/g };
    for (const vendor of ['yealink', 'fanvil'] as const) {
      const [long, short] = [EXAMPLE_PROFILE.completeNumbers, []].map((completeNumbers) =>
        render(vendor, FILES[vendor][0], 'srtp', { ...EXAMPLE_PROFILE, completeNumbers })!.content.match(
          rules[vendor],
        ),
      );
      assert.ok(long!.length <= 20);
      assert.equal(short, long);
    }
  });

  it('retry a failed registration after 5 s, or as soon as the vendor allows', () => {
    assert.equal(
      VENDORS.map((vendor) => provision(vendor).retrySeconds),
      [5, 5, 5, 10],
    );
  });

  it("set the site's time zone in each vendor's unit and sign", () => {
    const zones = {
      yealink: ['time_zone = +8\n', 'time_zone = -3:30\n'],
      fanvil: ['<TimeZone>32<', '<TimeZone>-14<'],
      grandstream: ['<P246>MTZ-8<', '<P246>MTZ+3:30<'],
      poly: ['gmtOffset="28800"', 'gmtOffset="-12600"'],
    };
    for (const vendor of VENDORS)
      for (const [index, utcOffsetMinutes] of [480, -210].entries()) {
        const file = render(vendor, FILES[vendor][0], 'srtp', { ...EXAMPLE_PROFILE, utcOffsetMinutes });
        assert.match(file!.content, zones[vendor][index]!);
      }
  });

  it('map the Alert-Info text of an emergency to another ring tone, on both lines', () => {
    const rules = {
      yealink: /alert_info\.1\.text = emergency\n.*alert_info\.1\.ringer = [2-5]\n/,
      fanvil: /<call>[^]*<alertInfo index="1">\s<Text>emergency<.*\s<Line>-1<.*\s<RingType>Type [2-9]</,
      grandstream: /<P1488>emergency<.*\s<P1489>[1-3]<[^]*<P1494>emergency<.*\s<P1495>[1-3]</,
      poly: /alertInfo\.1\.value="emergency"\s.*alertInfo\.1\.class="(\w+)"[^]*se\.rt\.\1\.ringer="ringer[3-9]"/,
    };
    for (const vendor of VENDORS) assert.match(render(vendor, FILES[vendor][0])!.content, rules[vendor]);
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
