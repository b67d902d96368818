/**
 * The programs that a node runs, each with everything it imports in one file: a thousand small files are half of what its
 * start costs, and callers wait for it when a process has died.
 */
import { resolve } from 'node:path';
import { shareShapes } from './ops/setup/share-shapes.mjs';

const here = import.meta.dirname;

const PROGRAMS = {
  calls: 'appliance/call-control/main',
  // Beside the program that starts it.
  'validate-worker-main': 'appliance/call-control/config/validate-worker-main',
  'sip-engine': 'appliance/sip-engine/main',
  node: 'cluster/main',
  admin: 'web-admin/main',
};

/** They put whole messages into text for `debug` at each call, whether anybody reads it or not. */
const TALKATIVE = /node_modules\/(?:drachtio-srf|rtpengine-client)\//;
const DEBUG_STATEMENT = /^(\s*)(debug(?:Socket)?)\(/gm;

/** A switch of drachtio-srf that no node sets; it asks the environment for it at each header of each message. */
const NEVER_SET = { 'process.env.DRACHTIO_PRESERVE_HEADER_NAMES': 'undefined' };

const quieten = {
  name: 'quieten',
  transform(code, id) {
    if (!TALKATIVE.test(id)) return null;
    return code.replace(DEBUG_STATEMENT, '$1$2.enabled && $2(');
  },
};

/** Last of all: the bundler takes out what adds nothing. */
const shapes = {
  name: 'shapes',
  generateBundle(_options, bundle) {
    for (const chunk of Object.values(bundle)) chunk.code = shareShapes(chunk.code, this.parse(chunk.code));
  },
};

export default Object.entries(PROGRAMS).map(([name, main]) => ({
  input: resolve(here, `dist/${main}.js`),
  platform: 'node',
  // A part of it is machine code, which lies in its own folder.
  external: ['@node-rs/argon2'],
  output: { file: resolve(here, `artefacts/programs/${name}.js`), format: 'esm', codeSplitting: false },
  transform: { define: NEVER_SET },
  plugins: [quieten, shapes],
  logLevel: 'silent',
}));
