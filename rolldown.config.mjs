/**
 * Bundles each program of a node, and the lab's larger ones. Loading a thousand small files is half of the start-up time, which
 * callers wait for after a process crash.
 */
import { execFileSync } from 'node:child_process';
import { basename, resolve } from 'node:path';
import { checkBundle, checkInlinePages, PATIENTS } from './ops/tooling/setup/browser-support.mjs';

const here = import.meta.dirname;

const PROGRAMS = {
  calls: 'appliance/call-control/main',
  // A worker must be next to the program that starts it.
  'validate-worker-main': 'appliance/call-control/config/validate-worker-main',
  'sip-engine': 'appliance/sip-engine/main',
  recorder: 'appliance/recorder/main',
  'opus-worker-main': 'appliance/recorder/capture/opus-worker-main',
  business: 'appliance/business/main',
  'his-worker-main': 'appliance/business/patients/connectors/worker/his-worker-main',
  'signer-main': 'appliance/business/patients/consents/signer/signer-main',
  public: 'appliance/public/main',
  // It runs outside the hospital, and is not a service of a node.
  'survey-service': 'appliance/survey-service/main',
  speech: 'appliance/speech/main',
  'whisper-worker-main': 'appliance/speech/engines/whisper-worker-main',
  'triage-model': 'ops/triage/model-main',
  mixer: 'appliance/mixer/main',
  vault: 'appliance/key-vault/main',
  node: 'appliance/node-service/main',
  'raft-guard': 'cluster/store/raft-guard-main',
  'store-repair': 'cluster/store/snapshots/repair-main',
  host: 'ops/host/main',
  share: 'ops/backup/share/share-main',
  'move-recordings': 'ops/disks/move-main',
  setup: 'ops/init/main',
  shadow: 'ops/shadow/main',
  'store-qualify': 'ops/qualify/main',
  admin: 'web-admin/main',
  'panel-worker-main': 'web-admin/jobs/panel-worker-main',
  'archive-worker-main': 'cluster/archive/archive-worker-main',
  'convert-article-main': 'appliance/business/patients/knowledge/convert-article-main',
  wardline: 'ops/cli/main',
};

/**
 * In these services, code behind an `import()` goes into separate files, so that a start does not parse it. The files lie
 * next to the program, because workers are found through `import.meta.url`. The other programs stay one file each.
 */
const SPLIT = [
  'admin',
  'business',
  'calls',
  'his-worker-main',
  'host',
  'mixer',
  'node',
  'public',
  'recorder',
  'shadow',
  'vault',
];

/** It must run before the files that a program shares with its `import()`s, and so needs a file of its own. */
const START_PROGRESS = { name: 'start-progress', test: /cluster\/base\/start-progress/ };

/** ops/tooling/lab/lab-programs.ts locates them. */
const LAB_PROGRAMS = [
  'lab-main',
  'machine/machine-main',
  'his/his-main',
  'demo/seed-main',
  'demo/agents-main',
];

/** These packages serialise whole messages for `debug` on every call, even when debugging is off. */
const TALKATIVE = /node_modules\/(?:drachtio-srf|rtpengine-client)\//;
const DEBUG_STATEMENT = /^(\s*)(debug(?:Socket)?)\(/gm;

/**
 * A drachtio-srf option that no node sets. It would otherwise be read from the environment for each header of each
 * message.
 */
const NEVER_SET = { 'process.env.DRACHTIO_PRESERVE_HEADER_NAMES': 'undefined' };

const quieten = {
  name: 'quieten',
  // Without the filter, every module of every program would be copied into JavaScript and back.
  transform: {
    filter: { id: TALKATIVE },
    handler: (code) => code.replace(DEBUG_STATEMENT, '$1$2.enabled && $2('),
  },
};

/** axios, which rqlite-js uses, prepares its unused fetch adapter as it loads. That makes Node compile its whole fetch client. */
const lazyFetch = {
  name: 'lazy-fetch',
  transform: {
    filter: { id: /node_modules\/axios\// },
    handler: (code) => code.replace(/^getFetch\(\);$/m, ''),
  },
};

/** Compiles the recorder's addon next to its program. ops/tooling/setup/programs.mjs watches the source. */
const udpBatch = {
  name: 'udp-batch',
  writeBundle() {
    const flags = [
      // C23, by the name that Debian 12's GCC also knows.
      '-std=gnu2x',
      '-shared',
      '-fPIC',
      '-O2',
      '-Wall',
      '-Wextra',
      '-fstack-protector-strong',
      '-fstack-clash-protection',
      '-Wl,-z,relro',
    ];
    const files = ['-o', 'artefacts/programs/udp-batch.node', 'appliance/recorder/capture/udp-batch.c'];
    execFileSync('cc', [...flags, ...files], { cwd: here, stdio: 'inherit' });
  },
};

/** The script that hospitals embed. The target is that of old phones and their built-in WeChat browser. */
const widget = {
  input: resolve(here, 'web-admin/features/channels/chat/ui/widget/widget-main.ts'),
  platform: 'browser',
  output: { file: resolve(here, 'artefacts/programs/chat-widget.js'), format: 'iife', minify: true },
  transform: { target: PATIENTS.target },
  plugins: [checkInlinePages, checkBundle(PATIENTS)],
  logLevel: 'silent',
};

const common = {
  platform: 'node',
  // These packages load files from their own folders: WebAssembly, native addons and static assets.
  external: [
    '@cedar-policy/cedar-wasm/nodejs',
    '@node-rs/argon2',
    '@fastify/swagger-ui',
    'koffi',
    'onnxruntime-node',
    'pdfkit',
    'pkcs11js',
    'sherpa-onnx-node',
    // It assigns to an undeclared variable, which would throw in an ES module.
    'smpp',
    // Its licence (LGPL) requires that users can replace it.
    'openpgp',
    // The database drivers are large, and a site loads at most the one of its HIS.
    'mysql2',
    /^oracledb($|\/)/,
    'pg',
    'tedious',
  ],
  output: {
    format: 'esm',
    // A running lab site may load a file of a newer build, in which short names would mean something else.
    minifyInternalExports: false,
    // V8 keeps the source in memory, with two bytes for each character if any one of them is not Latin-1.
    comments: { legal: true, annotation: false, jsdoc: false },
    minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
  },
  transform: { define: NEVER_SET },
  plugins: [checkInlinePages, quieten, lazyFetch],
  logLevel: 'silent',
};

const programs = Object.entries(PROGRAMS).map(([name, main]) => ({
  ...common,
  input: { [name]: resolve(here, `dist/${main}.js`) },
  output: {
    ...common.output,
    dir: resolve(here, 'artefacts/programs'),
    codeSplitting: SPLIT.includes(name) && { groups: [START_PROGRESS] },
    chunkFileNames: `${name}.[name].js`,
  },
  plugins: [...(name === 'recorder' ? [udpBatch] : []), ...common.plugins],
}));

const lab = LAB_PROGRAMS.map((main) => ({
  ...common,
  input: resolve(here, `dist/ops/tooling/lab/${main}.js`),
  output: {
    ...common.output,
    dir: resolve(here, 'artefacts/lab'),
    chunkFileNames: `${basename(main)}.[name].js`,
  },
}));

/** The installer goes onto the ISO, not into the package. */
const installer = {
  input: resolve(here, 'dist/ops/installer/main.js'),
  platform: 'node',
  output: { file: resolve(here, 'artefacts/installer/installer.js'), format: 'esm', codeSplitting: false },
  plugins: [],
  logLevel: 'silent',
};

export default [...programs, ...lab, widget, installer];
