/**
 * A desk phone of each vendor, which knows only its provisioning file and its maker's defaults. It shares no code with the
 * renderers. The sources:
 *
 * - Grandstream: the GRP2600 Administration Guide 1.0.5.15, "Dial Plan", gives the syntax, and says that a rule of fixed length
 *   is sent at once. It does not say whether that holds if `x+` matches too; this model assumes so. The maker's commented
 *   template for GXP21xx firmware 1.0.9.127, as FusionPBX ships it, gives the accounts' P-values and their defaults. Wazo's
 *   plugin gives the key modes of GRP, and numbers a key's account from 0. Keys 7 and 8 (P23800 and up) are known only from two
 *   other provisioning programs.
 * - Poly: the SoundPoint IP Administrator's Guide, SIP 3.1, "Digit Map" and "Soft Keys"; the technical bulletin for SIP 2.1
 *   (shortest match, `impossibleMatchHandling`, `removeEndOfDial`); the FAQ "Unable to Dial number if Off Hook" (the default
 *   map, one timeout per rule); the guide for UC Software 5.8, "Macro Actions" (no field names a line); and the VVX addendum for
 *   UC Software 4.1.6 (`reg.x.server.y.*`, a retry of 10 to 120 s).
 * - Yealink: the SIP-T41P user guide, "Dial Plan" (`x`, ranges, and a dial-now rule leaves after 1 s). The maker's commented
 *   T46G templates, as FusionPBX ships them, give the values of the registration retry, keep-alive, `cid_source`, language,
 *   summer time and `dsskey_deal_type`. Wazo's plugin gives SRTP, the second server and `notify_reboot_enable`.
 * - Fanvil: the X5 manual, "Dial Peer" (`x`, ranges, full matching). Wazo's plugin gives the lines, backup server, keys,
 *   language, time zone, DTMF and provisioning, and 3 for TLS, where FusionPBX writes 2. FusionPBX's X5U and V64 templates give
 *   the retry, the TLS version's name and `MatchToSend`, and VoIP Domain's X1SP template the place of `dialplan` and `alertInfo`.
 *
 * Neither Yealink nor Fanvil bars a string by default.
 */
import { DOMParser } from '@xmldom/xmldom';
import type { OpenUaCommand } from '#ops/softphone/ua-commands.js';

export type Vendor = 'yealink' | 'fanvil' | 'grandstream' | 'poly';
type Account = Pick<
  OpenUaCommand,
  'user' | 'password' | 'protocol' | 'isSecure' | 'server' | 'backup' | 'challengesResync'
>;
type Read = (name: string) => string;

export interface VendorPhone {
  readonly account: Account;
  /** What the phone sends after these keys and a pause, with the handset lifted. Undefined if it sends nothing. */
  dial(keys: string): string | undefined;
  /** What the phone sends while these keys are pressed, without waiting for its timeout. */
  sendAtOnce(keys: string): string | undefined;
  /** What each speed-dial key of the chosen line dials, by its label. */
  readonly keys: Readonly<Record<string, string>>;
  /** Whether a speed-dial key transfers the current call instead of placing a new one. */
  readonly transfersWithKeys: boolean;
  readonly retrySeconds: number;
}

const GRANDSTREAM_PLAN = '{ x+ | \\+x+ | *x+ | *xx*x+ }';
const DEFAULTS: Readonly<Record<Vendor, Readonly<Record<string, string>>>> = {
  yealink: {
    'features.key_as_send': '1',
    'transfer.dsskey_deal_type': '2',
    'account.1.reg_fail_retry_interval': '30',
  },
  fanvil: { 'call/basic/DialbyPound': '1', 'sip/RegFailInterval': '32' },
  grandstream: {
    P290: GRANDSTREAM_PLAN,
    P459: GRANDSTREAM_PLAN,
    P72: '1',
    P492: '1',
    P191: '1',
    P420: '1',
    P138: '20',
    P4428: '0',
  },
  poly: {
    'dialplan.digitmap': '[2-9]11|0T|011xxx.T|[0-1][2-9]xxxxxxxxx|[2-9]xxxxxxxxx|[2-9]xxxT',
    'dialplan.impossibleMatchHandling': '0',
    'dialplan.removeEndOfDial': '1',
    'reg.1.server.1.registerRetry.baseTimeOut': '60',
  },
};
const KEY_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8];
const RULE_NUMBERS = Array.from({ length: 20 }, (_, index) => index + 1);

/** Returns the attributes by name, and the leaves by their path below the root, such as `sip/line1/RegisterAddr`. */
function readXml(content: string): Record<string, string> {
  const settings: Record<string, string> = {};
  const root = new DOMParser().parseFromString(content, 'text/xml').documentElement!;
  const visit = (parent: typeof root, path: string): void => {
    for (const element of parent.children) {
      for (const { name, value } of element.attributes) settings[name] = value;
      const name = `${path}${element.tagName}${element.getAttribute('index') ?? ''}`;
      if (element.children.length === 0) settings[name] = element.textContent ?? '';
      else visit(element, element.tagName === 'config' ? '' : `${name}/`);
    }
  };
  visit(root, '');
  return settings;
}

function readLines(content: string): Record<string, string> {
  return Object.fromEntries(
    [...content.matchAll(/^(\S+) = (.*)$/gm)].map(([, name, value]) => [name!, value!]),
  );
}

/** With `#` as the send key, the phone sends what precedes the first one. */
function beforeHash(keys: string, isHashSend: boolean): string | undefined {
  return (isHashSend ? keys.split('#')[0] : keys) || undefined;
}

/** Returns the shortest beginning of `keys` that `isComplete` accepts. */
function findShortest(keys: string, isComplete: (start: string) => boolean): string | undefined {
  return Array.from(keys, (_, index) => keys.slice(0, index + 1)).find(isComplete);
}

/** Returns the shortest beginning of `keys` that one of these rules matches whole. */
function matchRules(rules: readonly string[], keys: string): string | undefined {
  const patterns = rules.map((rule) => new RegExp(`^${rule.replaceAll('*', '\\*').replaceAll('x', '\\d')}$`));
  return findShortest(keys, (start) => patterns.some((pattern) => pattern.test(start)));
}

function account(
  [user, password]: readonly [string, string],
  servers: readonly (readonly [address: string, port: string])[],
  isTls: boolean,
  isSecure: boolean,
): Account {
  const [server, backup] = servers.flatMap(([address, port]) =>
    address === '' ? [] : { address, port: Number(port) },
  );
  return {
    user,
    password,
    protocol: isTls ? 'tls' : 'udp',
    isSecure,
    server: server!,
    ...(backup && { backup }),
  };
}

function yealink(read: Read, line: 1 | 2): VendorPhone {
  const own: Read = (name) => read(`account.1.${name}`);
  const dialNow = RULE_NUMBERS.map((number) => read(`dialplan.dialnow.rule.${String(number)}`));
  const keys = KEY_NUMBERS.map((number) => `linekey.${String(number)}.`).filter(
    (key) => read(`${key}type`) === '13' && read(`${key}line`) === String(line),
  );
  return {
    account: account(
      [own('auth_name'), own('password')],
      ['1', '2'].map((server) => [own(`sip_server.${server}.address`), own(`sip_server.${server}.port`)]),
      own('sip_server.1.transport_type') === '2',
      own('srtp_encryption') === '2',
    ),
    dial: (typed) => matchRules(dialNow, typed) ?? beforeHash(typed, read('features.key_as_send') === '1'),
    sendAtOnce: (typed) => matchRules(dialNow, typed),
    keys: Object.fromEntries(keys.map((key) => [read(`${key}label`), read(`${key}value`)])),
    transfersWithKeys: read('transfer.dsskey_deal_type') !== '0',
    retrySeconds: Number(own('reg_fail_retry_interval')),
  };
}

function fanvil(read: Read, line: 1 | 2): VendorPhone {
  const own: Read = (name) => read(`sip/line1/${name}`);
  const keys = KEY_NUMBERS.map((number) => `dsskey/dssSide1/Fkey${String(number)}/`).filter(
    (key) => read(`${key}Type`) === '1' && read(`${key}Value`).endsWith(`@${String(line)}/f`),
  );
  const rules = RULE_NUMBERS.map((number) => `call/dialplan${String(number)}/`)
    .filter((rule) => read(`${rule}MatchToSend`) === '1')
    .map((rule) => read(`${rule}Number`));
  return {
    // It registers with its backup server only after the first has failed.
    account: account(
      [own('RegisterUser'), own('RegisterPswd')],
      [[own('RegisterAddr'), own('RegisterPort')]],
      own('Transport') === '3',
      own('MediaCrypto') === '1',
    ),
    dial: (typed) => matchRules(rules, typed) ?? beforeHash(typed, read('call/basic/DialbyPound') === '1'),
    sendAtOnce: (typed) => matchRules(rules, typed),
    keys: Object.fromEntries(
      keys.map((key) => [read(`${key}Title`), read(`${key}Value`).replace(/@\d\/f$/, '')]),
    ),
    // The templates do not explain the values of MemoryKeytoBXfer, so the worse case is assumed.
    transfersWithKeys: true,
    retrySeconds: Number(read('sip/RegFailInterval')),
  };
}

function grandstream(read: Read, line: 1 | 2): VendorPhone {
  const [plan = '', sendKey, localCodes] = (
    line === 1 ? ['P290', 'P72', 'P191'] : ['P459', 'P492', 'P420']
  ).map(read);
  const rules = plan.replaceAll(/[{} ]/g, '').split('|');
  const isMatch = (rule: string, text: string): boolean =>
    new RegExp(`^${rule.replaceAll('*', '\\*').replaceAll('x', '\\d')}$`).test(text);
  const fixedRules = rules.filter((rule) => !rule.endsWith('+'));
  // The mode, account, label and value of keys 3 to 8. On a GRP model, mode 0 is speed dial.
  const keys = [
    [1367, 1368, 1469, 1470],
    [1369, 1370, 1471, 1472],
    [1371, 1372, 1473, 1474],
    [1373, 1374, 1475, 1476],
    [23_800, 23_801, 23_802, 23_803],
    [23_804, 23_805, 23_806, 23_807],
  ]
    .map((values) => values.map((value) => read(`P${String(value)}`)))
    .filter(([mode, index]) => mode === '0' && index === String(line - 1));
  return {
    account: {
      ...account(
        [read('P36'), read('P34')],
        ['P47', 'P2312'].map((name) => read(name).split(':') as [string, string]),
        read('P130') === '2',
        read('P183') === '2',
      ),
      challengesResync: read('P4428') === '0',
    },
    dial(typed) {
      const sent = matchRules(fixedRules, typed) ?? beforeHash(typed, sendKey === '1') ?? '';
      // Its own codes, such as *16 and *17 for SRTP, are among those of two digits.
      if (localCodes === '1' && /^\*\d\d$/.test(sent)) return undefined;
      return rules.some((rule) => isMatch(rule, sent)) ? sent : undefined;
    },
    sendAtOnce: (typed) => matchRules(fixedRules, typed),
    keys: Object.fromEntries(keys.map(([, , label = '', value = '']) => [label, value])),
    transfersWithKeys: false,
    retrySeconds: Number(read('P138')),
  };
}

function poly(read: Read, line: 1 | 2): VendorPhone {
  const own: Read = (name) => read(`reg.1.${name}`);
  // A rule is a list of elements, each of which a full stop repeats any number of times.
  const rules = read('dialplan.digitmap')
    .split('|')
    .map((rule) =>
      [...rule.matchAll(/(\[.*?\]|.)(\.?)/g)].map(([, element = '', repeat]) => {
        const one = element === 'x' ? '\\d' : element.length === 1 ? `[${element}]` : element;
        return repeat === '' ? one : `${one}*`;
      }),
    );
  const matches = (text: string): boolean =>
    rules.some((rule) => new RegExp(`^${rule.join('')}$`).test(text));
  const mayMatch = (text: string): boolean =>
    rules.some((rule) =>
      rule.some((_, index) => new RegExp(`^${rule.slice(0, index + 1).join('')}$`).test(text)),
    );
  const sendsImpossible = read('dialplan.impossibleMatchHandling') === '0';
  const keys = KEY_NUMBERS.map((number) => `softkey.${String(number)}.`).filter(
    (key) =>
      line === 1 && read(`${key}enable`) === '1' && read('feature.enhancedFeatureKeys.enabled') === '1',
  );
  return {
    account: account(
      [own('auth.userId'), own('auth.password')],
      ['1', '2'].map((server) => [own(`server.${server}.address`), own(`server.${server}.port`)]),
      own('server.1.transport') === 'TLS',
      own('srtp.require') === '1',
    ),
    dial(typed) {
      const sent = findShortest(
        `${typed}T`,
        (start) => matches(start) || (sendsImpossible && !mayMatch(start)),
      );
      return sent?.replace(read('dialplan.removeEndOfDial') === '1' ? /#?T?$/ : /T$/, '');
    },
    sendAtOnce: (typed) => findShortest(typed, matches),
    keys: Object.fromEntries(
      keys.map((key) => [read(`${key}label`), read(`${key}action`).replace('$Tinvite$', '')]),
    ),
    transfersWithKeys: false,
    retrySeconds: Number(own('server.1.registerRetry.baseTimeOut')),
  };
}

/**
 * @param content The provisioning file; undefined for a phone with only its defaults.
 * @param line The account whose keys and dial plan are used. Only Grandstream has a dial plan for each.
 */
export function openVendorPhone(vendor: Vendor, content: string | undefined, line: 1 | 2 = 1): VendorPhone {
  const parse = vendor === 'yealink' ? readLines : readXml;
  const settings = { ...DEFAULTS[vendor], ...(content === undefined ? {} : parse(content)) };
  return { yealink, fanvil, grandstream, poly }[vendor]((name) => settings[name] ?? '', line);
}

export function settingsFileOf(vendor: Vendor, mac: string): string {
  return {
    yealink: `${mac}.cfg`,
    fanvil: `${mac}.cfg`,
    grandstream: `cfg${mac}.xml`,
    poly: `${mac}-wardline.cfg`,
  }[vendor];
}
