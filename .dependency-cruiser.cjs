/**
 * The project's import rules, one rule per entry of the import table. test/contract/tooling/import-rule-examples.test.ts injects each
 * violation in turn and checks that the matching rule reports it.
 *
 *    cluster <- firmware-config <- appliance | ops <- web-admin        (test sees everything)
 *
 * Type-only imports count (tsPreCompilationDeps): a module that needs the types of another folder depends on that
 * folder. Only the cycle check is limited to runtime imports.
 *
 * @type {import('dependency-cruiser').IConfiguration}
 */
'use strict';

// oxlint-disable-next-line typescript/no-require-imports -- this file is CommonJS
const { readFileSync } = require('node:fs');

const ROOMS = '^(appliance|cluster|firmware-config|ops|web-admin)/';
const BASE = '^cluster/base/';
/** Entry points. Their imports are restricted by layer, not by folder. */
const MAIN = '[/-]main[.]m?ts$';
const CONTRACTS = '^cluster/contracts/';
const SCHEMA = '^(cluster|firmware-config)/schema/';
const RULES = '^cluster/rules/';
/** What never runs on a node. */
const TOOLING = '^ops/tooling/';
/** The entry points of the programs that a release contains. */
const PROGRAMS = readFileSync(`${__dirname}/rolldown.config.mjs`, 'utf8').match(/(?<=: ')[\w/-]+main(?=')/g);
const CALL_CONTROL = '^appliance/call-control/';
/** The folders of call control, lowest first. A folder may import only the folders listed before it. */
const CALL_CONTROL_FOLDERS = [
  'ports',
  'media',
  'signalling',
  'prompts',
  'calls',
  'speech',
  'routing',
  'acd',
  'agents',
  'trunks',
  'config',
  'cdr',
  'callbacks',
  'emergency',
  'transfers',
  'phone-control',
  'diagnostics',
  'ivr',
  'recording',
  'transcripts',
  'conference',
  'dialer',
  'surge',
  'risk',
  'inbound',
  'replication',
  'failover',
  'api',
  'wiring',
];
const BUSINESS = '^appliance/business/';
/** The folders of the business process, lowest first. A folder reaches a later one only through a port. */
const BUSINESS_FOLDERS = ['base', 'telephony', 'patients', 'channels', 'workforce', 'governance'];
/** The folders of the shared layers, lowest first. A folder may import only the folders listed before it. */
const LAYER_FOLDERS = {
  'firmware-config': [
    'schema',
    'derive',
    'paths',
    'secrets',
    'defaults',
    'services',
    'validate',
    'load',
    'changes',
    'render',
    'preflight',
  ],
  cluster: [
    'base',
    'schema',
    'rules',
    'jobs',
    'sm',
    'files',
    'node-link',
    'pdf',
    'pki',
    'tabular',
    'contracts',
    'openpgp',
    'recording',
    'store',
    'archive',
    'dr',
    'health',
    'outbound',
    'audit',
    'ownership',
    'site-role',
    'live-state',
  ],
  ops: [
    'release',
    'prompts',
    'runner',
    'softphone',
    'speech',
    'triage',
    'assistant',
    'witness',
    'backup',
    'qualify',
    'dr',
    'drill',
    'settings',
    'membership',
    'network',
    'addresses',
    'report',
    'upgrade',
    'init',
    'installer',
    'shadow',
    'hardware',
    'disks',
    'tang',
    'start-check',
    'host',
    'reset',
    'console',
    'cli',
    'tooling',
  ],
  'cluster/rules': [
    'appointments',
    'knowledge',
    'qualifications',
    'questionnaires',
    'risk',
    'sms',
    'speech',
    'surveys',
    'triage',
    'specialties',
    'assistant',
    'callees',
    'flows',
  ],
  'ops/tooling': ['setup', 'assistant', 'prompts', 'package', 'image', 'lab'],
};
const PURE = '^(appliance|cluster|web-admin)/.*/model/';
/** Pure modules that models share with the configuration and the store, which may import no model. */
const PURE_RULES =
  '^(cluster/schema/(diagnosis|his-catalogue|risk|start-check|survey-types|tickets)|firmware-config/(derive/digit-rules|schema/default-outbound))[.]ts$';
const BROWSER = '^web-admin/(ui|features/[^/]+/[^/]+/ui)/';
/** The modules of cluster/base that need nothing from Node.js. */
const BROWSER_BASE =
  '^cluster/base/(bytes-text|calendar|hospital-calendar|decode-text|durations|formats|json|lists|lookup-by|masks|national-holidays|next-id|plain-text|recording-policy|request-hints|telephone-number|text-table|trunk-name|vault-pin|written-phones|written-time)[.]ts$';
const MESSAGES = '^web-admin/features/[^/]+/[^/]+/messages[.]ts$';
/** The panel takes the status and the texts of an error from its catalogue, whichever process raises it. */
const CATALOGUES = '[/-]errors[.]ts$';
const FEATURES = '^web-admin/features/';
/** The entry points of the panel, and the two files that combine the features. */
const PANEL_WIRING = '^web-admin/(main|manifests|jobs/panel-worker-main|ui/features)[.]ts$';
/** The panel's features as `<domain>/<feature>`, lowest first. */
const FEATURE_FOLDERS = readFileSync(`${__dirname}/web-admin/features/index.ts`, 'utf8').match(
  /[\w-]+\/[\w-]+(?=\/feature\.js)/g,
);
/** Port files are named after the port: store-port.ts, cdr-read-port.ts. */
const PORT = '[^/]*-port[.]ts$';
const RECORDINGS = '^web-admin/features/recording/recordings/';
/** What other programs may import of the business services (docs/adr/0074). */
const SERVICES = `${BUSINESS}(base/(model/|(alarm|context|directory|schemas)[.]ts$)|[^/]+/[^/]+/(model/|(index|schemas)[.]ts$))`;
const PANEL_IMPORTS = [
  SERVICES,
  CATALOGUES,
  '^(web-admin|ops)/',
  '^firmware-config/preflight/decide-(number|password)-problems[.]ts$',
  '^firmware-config/defaults/starting-config[.]ts$',
  '^firmware-config/derive/(carrier-lines|trunk-requests)[.]ts$',
  BASE,
  SCHEMA,
  RULES,
  CONTRACTS,
  `^cluster/.*${PORT}`,
  '^cluster/pki/(credentials|partner-signature|signature)[.]ts$',
  '^cluster/store/(cdr/(call-numbers|rqlite-cdr-upkeep)|clock-guard|compare-replica|config/proven-settings|identity/account-trust|result-rows|retry-during-election|row-ranges|store|table-rows)[.]ts$',
  '^cluster/store/(archive|seals)/',
  '^cluster/audit/peer-contract[.]ts$',
  '^cluster/jobs/',
  '^cluster/(archive|files|outbound|pdf|tabular)/',
  '^cluster/dr/(held-work|preconditions)[.]ts$',
  '^cluster/(store/crypto-profile|store/recording-codecs|store/reencrypt-fields|sm/sm4)[.]ts$',
];
const NPM = ['npm', 'npm-dev', 'npm-optional', 'npm-peer', 'npm-bundled', 'npm-no-pkg', 'npm-unknown'];
const TYPES_ONLY = ['type-only', 'type-import'];

/** Each package is imported in one place only, so a change of its API affects a single adapter. */
const PACKAGE_ROOMS = [
  { package: 'drachtio-srf', names: 'drachtio-srf', room: '^appliance/call-control/signalling/' },
  { package: 'rtpengine-client', names: 'rtpengine-client', room: '^appliance/call-control/media/' },
  { package: 'rqlite-js', names: 'rqlite-js', room: '^cluster/store/' },
  { package: 'redis', names: 'redis|@redis/[^/]+|ioredis', room: '^cluster/live-state/' },
  { package: 'openpgp', names: 'openpgp', room: '^cluster/openpgp/' },
  {
    package: 'iconv-lite',
    names: 'iconv-lite',
    room: '^appliance/business/base/hl7/charset[.]ts$',
  },
  { package: 'koffi', names: 'koffi', room: '^(cluster/recording/opus|ops/backup/share/share-main)[.]ts$' },
  {
    package: 'onnxruntime',
    names: 'onnxruntime-node',
    room: '^(ops/triage/encoder|appliance/speech/engines/(whisper-model|voice-models))[.]ts$',
  },
  { package: 'sherpa-onnx', names: 'sherpa-onnx-node', room: '^appliance/speech/engines/' },
  {
    package: 'opencc',
    names: 'opencc-js',
    room: '^(appliance/speech/engines/|cluster/base/written-text[.]ts$)',
  },
  { package: 'ws', names: 'ws', room: '^appliance/speech/engines/funasr[.]ts$|^ops/tooling/lab/demo-page/' },
  { package: 'aws4fetch', names: 'aws4fetch', room: '^cluster/outbound/s3[.]ts$' },
  {
    package: 'cockatiel',
    names: 'cockatiel',
    room: '^appliance/business/patients/connectors/(interfaces/interface-link|fhir/answer|mapped/sql/sql-views)[.]ts$',
  },
  {
    package: 'pkcs11js',
    names: 'pkcs11js',
    room: '^appliance/(key-vault/token/token|business/patients/consents/signer/token-key)[.]ts$',
  },
  { package: 'pkijs', names: 'pkijs|asn1js', room: '^appliance/business/patients/consents/signer/' },
  { package: 'node-cron', names: 'node-cron', room: '^cluster/jobs/scheduler[.]ts$' },
  { package: 'systemd-notify', names: 'systemd-notify', room: '^cluster/base/service-notify[.]ts$' },
  {
    package: 'prom-client',
    names: 'prom-client',
    room: '^(appliance/sip-engine/observability|web-admin/features/console/metrics)/',
  },
  {
    package: 'xml',
    names: '@xmldom/xmldom|xpath',
    room: '^appliance/business/patients/connectors/mapped/|^ops/tooling/lab/his/reference/',
  },
  { package: 'jsonpath', names: 'jsonpath-rfc9535', room: '^appliance/business/patients/connectors/mapped/' },
  {
    package: 'sql-drivers',
    names: 'pg|mysql2|tedious|oracledb',
    room: '^appliance/business/patients/connectors/mapped/sql/|^ops/tooling/lab/his/reference/',
  },
  { package: 'csv', names: 'csv-parse|csv-stringify|htmlparser2', room: '^cluster/tabular/' },
  { package: 'luxon', names: 'luxon', room: '^cluster/base/calendar[.]ts$' },
  {
    package: 'pinyin-pro',
    names: 'pinyin-pro',
    room: '^(ops/prompts/dictionary|appliance/business/patients/knowledge/article-store|web-admin/ui/search/pinyin)[.]ts$',
  },
  {
    package: 'sanitize-html',
    names: 'sanitize-html',
    room: '^appliance/business/patients/knowledge/sanitise[.]ts$',
  },
  {
    package: 'document-converters',
    names: 'mammoth|marked',
    room: '^appliance/business/patients/knowledge/convert-article-main[.]ts$',
  },
  { package: 'nodemailer', names: 'nodemailer', room: '^cluster/outbound/mail[.]ts$' },
  {
    package: 'smpp',
    names: 'smpp',
    room: '^(appliance/business/(channels/sms/providers|base/smpp)|ops/tooling/lab/sms)/',
  },
  { package: 'fastify', names: 'fastify|fastify-plugin|@fastify/[^/]+', room: '^web-admin/' },
  { package: 'argon2', names: '@node-rs/argon2', room: '^web-admin/auth/passwords[.]ts$' },
  { package: 'pdfkit', names: 'pdfkit', room: '^cluster/pdf/create-pdf[.]ts$' },
  {
    package: 'cedar',
    names: '@cedar-policy/[^/]+',
    room: '^(web-admin/features/recording/recordings|appliance/business/governance/sharing)/policy[.]ts$',
  },
  {
    package: 'fflate',
    names: 'fflate',
    room: '^cluster/tabular/|/consents/evidence-bundle[.]ts$|^ops/speech/obtain-detector[.]ts$',
  },
  { package: 'otpauth', names: 'otpauth', room: '^web-admin/auth/totp[.]ts$' },
  { package: 'tar-stream', names: 'tar-stream', room: RECORDINGS },
  {
    package: 'jose',
    names: 'jose',
    room: '^(web-admin/auth/session-tokens|appliance/business/channels/chat/sign-in/verify-token)[.]ts$',
  },
  { package: 'ldapts', names: 'ldapts', room: '^web-admin/auth/ldap-directory[.]ts$' },
  { package: 'openid-client', names: 'openid-client', room: '^web-admin/auth/oidc-sign-in[.]ts$' },
  {
    package: 'simplewebauthn-server',
    names: '@simplewebauthn/server',
    room: '^web-admin/auth/passkeys[.]ts$',
  },
  {
    package: 'browser-libraries',
    names:
      'react|react-dom|antd|dayjs|@vant/area-data|@ant-design/[^/]+|echarts|@xyflow/[^/]+|@dagrejs/[^/]+|@simplewebauthn/browser|@tanstack/[^/]+|@tiptap/[^/]+|wouter',
    room: `${BROWSER}|^ops/tooling/lab/demo-page/ui/`,
  },
  {
    package: 'noble-curves',
    names: '@noble/[^/]+',
    room: '^(firmware-config/secrets/panel-certificate|cluster/sm/sm2)[.]ts$',
  },
  { package: 'zxcvbn', names: '@zxcvbn-ts/[^/]+', room: '^cluster/base/password-strength[.]ts$' },
  { package: 'pino', names: 'pino|pino-[^/]+', room: '^cluster/base/' },
  { package: 'uvu', names: 'uvu', room: '^test/support/' },
];

function packageRule({ package: name, names, room }) {
  return {
    name: `package-${name}`,
    comment: `${name} may be imported only in ${room}.`,
    severity: 'error',
    from: { path: `${ROOMS}|^test/`, pathNot: [room, ...(name === 'uvu' ? [] : ['^test/'])] },
    to: { path: `(^|node_modules/)(${names})(/|$)` },
  };
}

/** Builds a rule that restricts a folder to the listed project imports. Packages have separate rules. */
function roomRule(name, comment, from, allowed) {
  return { name, comment, severity: 'error', from, to: { path: `${ROOMS}|^test/`, pathNot: allowed } };
}

function folderOrderRule(folder, index) {
  const allowed = CALL_CONTROL_FOLDERS.slice(0, index + 1).join('|');
  return {
    name: `call-control-order-${folder}`,
    comment: `${folder}/ imports only errors.ts and the call-control folders listed before it.`,
    severity: 'error',
    from: { path: `${CALL_CONTROL}${folder}/` },
    to: {
      path: CALL_CONTROL,
      pathNot: [`${CALL_CONTROL}(${allowed})/`, `${CALL_CONTROL}errors[.]ts$`],
    },
  };
}

function featureOrderRule(folder, index) {
  return {
    name: 'feature-order',
    comment: 'A feature imports only the features listed before it in web-admin/features/index.ts.',
    severity: 'error',
    from: { path: `${FEATURES}${folder}/` },
    to: { path: FEATURES, pathNot: `${FEATURES}(${FEATURE_FOLDERS.slice(0, index + 1).join('|')})/` },
  };
}

/** No folder may import an unlisted one, so a new folder cannot be part of a cycle either. */
function layerOrderRules([layer, folders]) {
  const rule = (from, allowed) => ({
    name: 'layer-folder-order',
    comment: `A folder of ${layer} imports only the folders before it in LAYER_FOLDERS.`,
    severity: 'error',
    from: { path: `^${layer}/${from}/` },
    to: { path: `^${layer}/[^/]+/`, pathNot: `^${layer}/(${allowed.join('|')})/` },
  });
  return [
    ...folders.map((folder, index) => rule(folder, folders.slice(0, index + 1))),
    rule(`(?!(?:${folders.join('|')})/)([^/]+)`, [...folders, '$1']),
  ];
}

module.exports = {
  forbidden: [
    ...Object.entries(LAYER_FOLDERS).flatMap(layerOrderRules),
    {
      name: 'no-import-of-tooling',
      comment: 'What runs on a node does not import the lab or the build tools.',
      severity: 'error',
      from: { path: ROOMS, pathNot: TOOLING },
      to: { path: TOOLING },
    },
    {
      name: 'tooling-in-one-place',
      comment: 'No program of a release imports this file, so it belongs in ops/tooling or test.',
      severity: 'error',
      from: { path: ROOMS, pathNot: TOOLING },
      module: {
        path: '^(cluster|firmware-config|ops)/',
        pathNot: [
          TOOLING,
          '[.]d[.]ts$',
          `^(${PROGRAMS.join('|')})[.]ts$`,
          '^firmware-config/preflight/check-main[.]ts$',
          '^ops/installer/main[.]ts$',
        ],
        numberOfDependentsLessThan: 1,
      },
    },
    {
      name: 'firmware-config-unlisted-folder',
      comment:
        'firmware-config holds what configures a machine: add such a folder to LAYER_FOLDERS. Shared rules belong in cluster/rules.',
      severity: 'error',
      from: {},
      to: { path: `^firmware-config/(?!(${LAYER_FOLDERS['firmware-config'].join('|')})/)` },
    },
    roomRule('base-stands-alone', 'cluster/base imports no other project code.', { path: BASE }, [BASE]),
    roomRule(
      'firmware-config-imports',
      'firmware-config only describes a site, so it imports only the base, schemas and rules of cluster.',
      { path: '^firmware-config/' },
      ['^firmware-config/', BASE, SCHEMA, RULES],
    ),
    roomRule(
      'cluster-imports',
      'cluster is the lowest layer. What it needs of the site or node config is passed in as parameters.',
      { path: '^cluster/' },
      ['^cluster/'],
    ),
    roomRule(
      'process-imports',
      'Processes share only cluster/ and firmware-config/.',
      { path: '^appliance/([^/]+)/' },
      ['^appliance/$1/', '^(cluster|firmware-config)/'],
    ),
    {
      name: 'no-loose-appliance-file',
      comment: 'Every file in appliance/ belongs to the folder of one process.',
      severity: 'error',
      from: { path: '^appliance/[^/]+$' },
      to: {},
    },
    ...BUSINESS_FOLDERS.map((folder, index) => ({
      name: `business-order-${folder}`,
      comment: `${folder}/ imports only errors.ts and the business folders listed before it.`,
      severity: 'error',
      from: { path: `${BUSINESS}${folder}/` },
      to: {
        path: BUSINESS,
        pathNot: `${BUSINESS}((${BUSINESS_FOLDERS.slice(0, index + 1).join('|')})/|errors[.]ts$)`,
      },
    })),
    {
      name: 'service-stands-alone',
      comment:
        'Admin bundles whatever a service reaches, so that must not include a manifest, a gateway or a HIS adapter.',
      severity: 'error',
      from: { path: `${BUSINESS}[^/]+/[^/]+/index[.]ts$` },
      to: {
        path: `${BUSINESS}[^/]+/[^/]+/(feature[.]ts$|(gateways|signer|fhir|hl7|mapped)/)`,
        reachable: true,
      },
    },
    ...CALL_CONTROL_FOLDERS.map(folderOrderRule),
    {
      name: 'call-control-unlisted-folder',
      comment: 'Add a new call-control folder to CALL_CONTROL_FOLDERS.',
      severity: 'error',
      from: { path: `${CALL_CONTROL}(?!(${CALL_CONTROL_FOLDERS.join('|')})/)[^/]+/` },
      to: {},
    },
    roomRule(
      'adapter-imports',
      'The SIP and media adapters import only their own folder, ports, the SDP rules and cluster/base.',
      { path: `${CALL_CONTROL}(signalling|media)/` },
      [`${CALL_CONTROL}($1|ports)/`, `${CALL_CONTROL}media/sdp/dialog`, BASE, `^cluster/.*${PORT}`],
    ),
    {
      name: 'model-imports',
      comment:
        'At run time a model/ folder imports only other models, cluster/base and the listed pure rules.',
      severity: 'error',
      from: { path: PURE },
      to: {
        path: ROOMS,
        pathNot: [PURE, BASE, PURE_RULES],
        dependencyTypesNot: TYPES_ONLY,
      },
    },
    roomRule(
      'call-model-types',
      'A call-control model takes types only from models, ports, contracts and the configuration schema.',
      { path: `${CALL_CONTROL}.*/model/` },
      [PURE, PURE_RULES, BASE, PORT, CONTRACTS, SCHEMA],
    ),
    {
      name: 'pure-core-no-node',
      comment: 'Call-control models are pure: they import no Node.js module, not even through cluster/base.',
      severity: 'error',
      from: { path: PURE },
      to: { path: '^node:|^cluster/base/(log|local-rpc|service-notify)[.]ts$' },
    },
    {
      name: 'pure-core-no-builtin',
      comment: 'Call-control models import no Node.js module without the node: prefix either.',
      severity: 'error',
      from: { path: PURE },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'pure-core-no-npm',
      comment: 'Call-control models depend on no npm package.',
      severity: 'error',
      from: { path: PURE },
      to: { dependencyTypes: NPM },
    },
    roomRule(
      'sip-engine-imports',
      'The SIP engine is independent of the application: it imports only cluster/base, contracts and the node link.',
      { path: '^appliance/sip-engine/', pathNot: '^appliance/sip-engine/main[.]ts$' },
      ['^appliance/sip-engine/', BASE, CONTRACTS, '^cluster/node-link/'],
    ),
    roomRule(
      'sip-engine-main-imports',
      "The SIP engine's main.ts may also import cluster/live-state to implement its continuity port.",
      { path: '^appliance/sip-engine/main[.]ts$' },
      ['^appliance/sip-engine/', BASE, CONTRACTS, '^cluster/live-state/'],
    ),
    roomRule(
      'key-vault-imports',
      'The key vault never reads the store: from cluster it imports only contracts, cryptography and the audit verifier.',
      { path: '^appliance/key-vault/' },
      [
        '^appliance/key-vault/',
        BASE,
        CONTRACTS,
        '^cluster/(openpgp|pki)/',
        '^cluster/sm/(sm2|sm4|recording-envelope)[.]ts$',
        '^cluster/audit/verify[^/]*[.]ts$',
        '^firmware-config/',
      ],
    ),
    roomRule(
      'simulator-imports',
      "The lab's hospital system and SMS centre use the protocol code of the business process.",
      { path: '^ops/tooling/lab/(his|sms)/' },
      ['^(ops|cluster|firmware-config)/', `${BUSINESS}base/(hl7|smpp)/`],
    ),
    roomRule(
      'ops-imports',
      'ops controls a node through its admin socket, so that operations also work at the DR site.',
      { path: '^ops/', pathNot: '^ops/tooling/lab/(demo|his|sms)/' },
      ['^(ops|cluster|firmware-config)/'],
    ),
    roomRule(
      'demo-imports',
      "The lab adds the demo's data through the business services.",
      { path: '^ops/tooling/lab/demo/' },
      ['^(ops|cluster|firmware-config)/', SERVICES],
    ),
    {
      name: 'setup-stands-alone',
      comment:
        'ops/tooling/setup runs before installation and compilation, so it imports only its own files and Node.js modules, except on demand.',
      severity: 'error',
      from: { path: '^ops/tooling/setup/' },
      to: { pathNot: '^ops/tooling/setup/', dependencyTypesNot: ['core'], dynamic: false },
    },
    roomRule(
      'web-admin-imports',
      'The panel imports only ops, the business services, the read ports of cluster, the configuration schema and contracts.',
      { path: '^web-admin/', pathNot: [MAIN, RECORDINGS] },
      PANEL_IMPORTS,
    ),
    roomRule(
      'recordings-imports',
      'Playback is the only part of the panel that also reads the recording formats.',
      { path: RECORDINGS },
      [...PANEL_IMPORTS, '^cluster/(recording/|openpgp/(open-segment|export)[.]ts$)'],
    ),
    roomRule(
      'catalogue-imports',
      'The panel loads the error catalogues of other processes, so a catalogue imports only cluster/base and hints.',
      { path: CATALOGUES, pathNot: '^(web-admin|test)/' },
      [BASE, '/hints[.]ts$'],
    ),
    ...FEATURE_FOLDERS.map(featureOrderRule),
    {
      name: 'unlisted-feature',
      comment: 'Add a new feature to web-admin/features/index.ts.',
      severity: 'error',
      from: { path: `${FEATURES}(?!(${FEATURE_FOLDERS.join('|')})/)[^/]+/` },
      to: {},
    },
    {
      name: 'shell-imports-no-feature',
      comment:
        "The panel's shell imports no feature, not even its types: add a field to the manifest instead. Only the entry points and the lists do.",
      severity: 'error',
      from: { path: '^web-admin/', pathNot: [FEATURES, PANEL_WIRING] },
      to: { path: FEATURES },
    },
    {
      name: 'shell-imports-no-list',
      comment: 'Importing a list of features imports them all. Take what you need as a parameter.',
      severity: 'error',
      from: {
        path: '^web-admin/',
        pathNot: '^web-admin/(main|server|start-features|ui/main)[.]tsx?$',
      },
      to: { path: PANEL_WIRING },
    },
    {
      name: 'browser-imports',
      comment:
        'Browser code imports only types from the server; code that both run belongs in a model/ folder.',
      severity: 'error',
      from: { path: BROWSER },
      to: {
        path: ROOMS,
        pathNot: [BROWSER, MESSAGES, PURE, BROWSER_BASE, SCHEMA],
        dependencyTypesNot: TYPES_ONLY,
      },
    },
    {
      name: 'server-imports-no-browser',
      comment: 'The server imports only types and texts from browser code.',
      severity: 'error',
      from: { path: '^web-admin/', pathNot: BROWSER },
      to: { path: BROWSER, pathNot: '^web-admin/ui/messages[.]ts$', dependencyTypesNot: TYPES_ONLY },
    },
    roomRule(
      'web-admin-layer',
      "The panel's main.ts wires the lower layers and imports nothing from appliance/.",
      { path: '^web-admin/.*main[.]ts$|^web-admin/main[.]ts$' },
      ['^(web-admin|ops|cluster|firmware-config)/'],
    ),
    {
      name: 'no-import-of-main',
      comment: 'Importing a main.ts runs it. Start it as a process instead.',
      severity: 'error',
      from: {},
      to: { path: MAIN, pathNot: 'node_modules' },
    },
    {
      name: 'no-import-of-test',
      comment: 'Product code does not import test code.',
      severity: 'error',
      from: { path: ROOMS },
      to: { path: '^test/' },
    },
    ...PACKAGE_ROOMS.map(packageRule),
    {
      name: 'no-development-package',
      comment: 'Product code does not import development dependencies.',
      severity: 'error',
      from: { path: ROOMS, pathNot: '^ops/tooling/setup/build[.]mjs$' },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: TYPES_ONLY },
    },
    {
      name: 'no-undeclared-package',
      comment: 'Declare the package in package.json: a transitive dependency can disappear in any update.',
      severity: 'error',
      from: { path: `${ROOMS}|^test/` },
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'] },
    },
    {
      name: 'no-unresolvable',
      comment: 'Every import must resolve.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
    {
      name: 'no-runtime-cycle',
      comment: 'Runtime import cycles make the module evaluation order hard to predict.',
      severity: 'error',
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: TYPES_ONLY } },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^(dist|artefacts)/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    combinedDependencies: false,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      mainFields: ['main', 'types'],
    },
  },
};
