/**
 * Checks that the import rules (.dependency-cruiser.cjs) catch what they forbid. A small tree with every folder of the
 * product, including planned ones, satisfies all rules. Each forbidden import is then added in turn, and the named rule
 * must report it. A rule without an example also fails.
 */
import extractOptions from 'dependency-cruiser/config-utl/extract-depcruise-options';
import { cruise, type ICruiseOptions, type ICruiseResult } from 'dependency-cruiser';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const CONFIGURATION = join(projectRoot, '.dependency-cruiser.cjs');
const ROOMS = ['appliance', 'cluster', 'firmware-config', 'ops', 'web-admin', 'test'];
const PACKAGES = [
  'iconv-lite',
  'koffi',
  'onnxruntime-node',
  'sherpa-onnx-node',
  'opencc-js',
  'ws',
  'csv-parse',
  'luxon',
  'pinyin-pro',
  'sanitize-html',
  'mammoth',
  'smpp',
  'fflate',
  'otpauth',
  'tar-stream',

  'drachtio-srf',
  'rtpengine-client',
  'rqlite-js',
  '@redis/client',
  'openpgp',
  'pkcs11js',
  'aws4fetch',
  'node-cron',
  'systemd-notify',
  'prom-client',
  'fastify',
  '@fastify/static',
  'pino',
  'typebox',
];
const DEVELOPMENT_PACKAGES = ['uvu', 'typescript'];
const UNDECLARED_PACKAGES = ['brought-along'];

/** Imports by file: a project path (optionally prefixed with `type:`), a package or a Node module. */
const TREE: Readonly<Record<string, readonly string[]>> = {
  'cluster/base/clock.ts': [],
  'cluster/base/errors.ts': ['node:util'],
  'cluster/base/log.ts': ['pino'],
  'cluster/base/local-rpc.ts': ['node:net', 'cluster/base/errors.ts'],
  'cluster/base/service-notify.ts': ['systemd-notify'],
  'cluster/schema/routing.ts': ['typebox'],
  'cluster/rules/triage/model/triage.ts': ['type:cluster/schema/routing.ts'],
  'firmware-config/schema/site.ts': ['typebox', 'cluster/schema/routing.ts'],
  'firmware-config/load/parse-routing.ts': ['cluster/rules/triage/model/triage.ts'],
  'firmware-config/render/keepalived.ts': ['firmware-config/schema/site.ts', 'cluster/base/errors.ts'],
  'cluster/store/store-port.ts': [],
  'cluster/store/rqlite-state-store.ts': [
    'rqlite-js',
    'type:cluster/store/store-port.ts',
    'cluster/schema/routing.ts',
  ],
  'cluster/store/call-list-read-port.ts': [],
  'cluster/live-state/live-state-port.ts': [],
  'cluster/live-state/redis-live-state.ts': ['@redis/client', 'type:cluster/live-state/live-state-port.ts'],
  'cluster/audit/audit-port.ts': [],
  'cluster/audit/verify-chain.ts': ['cluster/base/errors.ts'],
  'cluster/audit/append-entry.ts': ['cluster/audit/verify-chain.ts', 'cluster/store/rqlite-state-store.ts'],
  'appliance/node-service/main.ts': [
    'cluster/store/rqlite-state-store.ts',
    'cluster/jobs/scheduler.ts',
    'cluster/base/service-notify.ts',
    'firmware-config/load/parse-routing.ts',
    'firmware-config/render/keepalived.ts',
  ],
  'appliance/call-control/calls/model/call-state.ts': [
    'type:cluster/base/clock.ts',
    'cluster/base/errors.ts',
  ],
  'appliance/call-control/calls/model/effects.ts': ['type:appliance/call-control/calls/model/call-state.ts'],
  'appliance/call-control/routing/model/route-contact.ts': [
    'appliance/call-control/calls/model/call-state.ts',
  ],
  'appliance/call-control/acd/model/offer-call.ts': [
    'appliance/call-control/calls/model/call-state.ts',
    'appliance/call-control/calls/model/effects.ts',
  ],
  'appliance/sip-engine/engine.ts': ['node:dgram', 'cluster/base/clock.ts'],
  'appliance/sip-engine/main.ts': [
    'appliance/sip-engine/engine.ts',
    'cluster/live-state/redis-live-state.ts',
  ],
  'appliance/call-control/signalling/drachtio-signalling.ts': [
    'drachtio-srf',
    'type:appliance/call-control/ports/signalling-port.ts',
    'cluster/base/log.ts',
  ],
  'appliance/call-control/media/rtpengine-media.ts': [
    'rtpengine-client',
    'type:cluster/live-state/live-state-port.ts',
  ],
  'cluster/openpgp/segment.ts': ['openpgp'],
  'appliance/recorder/encrypt-segment.ts': [
    'cluster/openpgp/segment.ts',
    'cluster/contracts/key-vault.ts',
    'type:cluster/audit/audit-port.ts',
  ],
  'cluster/contracts/key-vault.ts': ['cluster/base/errors.ts'],
  'appliance/key-vault/token/token.ts': ['pkcs11js'],
  'appliance/key-vault/unwrap-key.ts': [
    'cluster/openpgp/segment.ts',
    'cluster/contracts/key-vault.ts',
    'cluster/audit/verify-chain.ts',
  ],
  'appliance/key-vault/main.ts': ['appliance/key-vault/unwrap-key.ts', 'cluster/base/local-rpc.ts'],
  'appliance/call-control/compose.ts': [
    'appliance/call-control/calls/model/effects.ts',
    'appliance/call-control/media/rtpengine-media.ts',
  ],
  'appliance/call-control/main.ts': [
    'appliance/call-control/compose.ts',
    'appliance/call-control/acd/model/offer-call.ts',
    'appliance/call-control/routing/model/route-contact.ts',
    'appliance/call-control/signalling/drachtio-signalling.ts',
    'cluster/live-state/redis-live-state.ts',
    'firmware-config/schema/site.ts',
  ],
  'appliance/call-control/ports/signalling-port.ts': [],
  'appliance/call-control/errors.ts': [],
  'appliance/call-control/acd/acd.ts': [
    'appliance/call-control/acd/model/offer-call.ts',
    'appliance/call-control/errors.ts',
    'cluster/base/log.ts',
  ],
  'appliance/call-control/failover/takeover.ts': ['appliance/call-control/acd/acd.ts'],
  'web-admin/features/telephony/calls/schemas.ts': ['typebox'],
  'web-admin/features/telephony/calls/model/describe-call.ts': [
    'type:web-admin/features/telephony/calls/schemas.ts',
  ],
  'web-admin/features/telephony/calls/ui/calls-page.ts': [
    'type:web-admin/features/telephony/calls/schemas.ts',
    'web-admin/features/telephony/calls/model/describe-call.ts',
    'web-admin/ui/api.ts',
  ],
  'web-admin/ui/api.ts': [],
  'web-admin/manifests.ts': ['web-admin/features/patients/tickets/routes.ts'],
  'ops/drill/plan-drill.ts': ['firmware-config/render/keepalived.ts', 'cluster/audit/append-entry.ts'],
  'cluster/jobs/scheduler.ts': ['node-cron'],
  'appliance/business/features.ts': [],
  'appliance/business/patients/tickets/feature.ts': [],
  'appliance/business/patients/tickets/sla.ts': [],
  'appliance/business/patients/tickets/index.ts': ['appliance/business/patients/tickets/sla.ts'],
  'web-admin/features/patients/tickets/routes.ts': ['appliance/business/patients/tickets/index.ts'],
  'ops/cli/main.ts': ['ops/drill/plan-drill.ts'],
  'ops/tooling/lab/shuttle-main.ts': ['cluster/base/clock.ts'],
  'ops/tooling/setup/runner.mjs': ['node:child_process'],
  'ops/tooling/setup/bootstrap.mjs': ['ops/tooling/setup/runner.mjs', 'node:fs'],
  'web-admin/server.ts': [
    'fastify',
    '@fastify/static',
    'ops/drill/plan-drill.ts',
    'type:cluster/store/call-list-read-port.ts',
  ],
  'web-admin/recordings.ts': [
    'type:cluster/contracts/key-vault.ts',
    'firmware-config/schema/site.ts',
    'cluster/base/errors.ts',
  ],
  'web-admin/main.ts': [
    'web-admin/server.ts',
    'web-admin/recordings.ts',
    'cluster/store/rqlite-state-store.ts',
  ],
  'test/support/spec.ts': ['uvu'],
  'test/unit/queue.test.ts': [
    'test/support/spec.ts',
    'appliance/call-control/acd/model/offer-call.ts',
    'appliance/key-vault/unwrap-key.ts',
    'typescript',
  ],
};

interface Violation {
  readonly rule: string;
  readonly from: string;
  readonly to: string;
  /** Kind of import. Default: a plain import. */
  readonly how?: 'type' | 'dynamic' | 'export';
}

const ORDER_RULE = 'call-control-order-';

const VIOLATIONS: readonly Violation[] = [
  ...['base', 'telephony', 'patients', 'channels', 'workforce', 'governance'].map((folder) => ({
    rule: `business-order-${folder}`,
    from: `appliance/business/${folder}/service.ts`,
    to: 'appliance/business/features.ts',
  })),
  ...ruleNames()
    .filter((rule) => rule.startsWith(ORDER_RULE))
    .map((rule) => ({
      rule,
      from: `appliance/call-control/${rule.slice(ORDER_RULE.length)}/service.ts`,
      to: 'appliance/call-control/compose.ts',
    })),
  {
    rule: 'process-imports',
    from: 'appliance/call-control/compose.ts',
    to: 'appliance/sip-engine/engine.ts',
    how: 'type',
  },
  { rule: 'layer-folder-order', from: 'cluster/contracts/key-vault.ts', to: 'cluster/store/store-port.ts' },
  {
    rule: 'layer-folder-order',
    from: 'firmware-config/schema/site.ts',
    to: 'firmware-config/render/keepalived.ts',
  },
  { rule: 'layer-folder-order', from: 'ops/runner/plan.ts', to: 'ops/drill/plan-drill.ts' },
  {
    rule: 'layer-folder-order',
    from: 'cluster/rules/triage/model/triage.ts',
    to: 'cluster/store/store-port.ts',
  },
  { rule: 'layer-folder-order', from: 'ops/tooling/package/sbom.ts', to: 'ops/tooling/lab/shuttle-main.ts' },
  { rule: 'no-import-of-tooling', from: 'web-admin/server.ts', to: 'ops/tooling/lab/shuttle-main.ts' },
  { rule: 'no-import-of-tooling', from: 'ops/drill/plan-drill.ts', to: 'ops/tooling/setup/runner.mjs' },
  { rule: 'tooling-in-one-place', from: 'ops/drill/seed-main.ts', to: 'cluster/base/clock.ts' },
  // The check starts at `from`, so the lab is the only importer that it sees.
  { rule: 'tooling-in-one-place', from: 'ops/tooling/lab/shuttle-main.ts', to: 'ops/drill/plan-drill.ts' },
  {
    rule: 'firmware-config-unlisted-folder',
    from: 'firmware-config/triage/signs.ts',
    to: 'firmware-config/triage/signs.ts',
  },
  { rule: 'no-loose-appliance-file', from: 'appliance/loose.ts', to: 'cluster/base/clock.ts' },
  {
    rule: 'call-control-unlisted-folder',
    from: 'appliance/call-control/misc/helper.ts',
    to: 'cluster/base/clock.ts',
  },
  {
    rule: 'call-control-order-failover',
    from: 'appliance/call-control/failover/takeover.ts',
    to: 'appliance/call-control/compose.ts',
  },
  {
    rule: 'call-control-order-acd',
    from: 'appliance/call-control/acd/acd.ts',
    to: 'appliance/call-control/compose.ts',
    how: 'type',
  },
  {
    rule: 'call-model-types',
    from: 'appliance/call-control/acd/model/offer-call.ts',
    to: 'appliance/call-control/acd/acd.ts',
    how: 'type',
  },
  {
    rule: 'pure-core-no-builtin',
    from: 'web-admin/features/telephony/calls/model/describe-call.ts',
    to: 'node:fs',
  },
  { rule: 'browser-imports', from: 'web-admin/ui/api.ts', to: 'web-admin/server.ts' },
  {
    rule: 'browser-imports',
    from: 'web-admin/features/telephony/calls/ui/calls-page.ts',
    to: 'web-admin/recordings.ts',
    how: 'dynamic',
  },
  {
    rule: 'feature-order',
    from: 'web-admin/features/platform/audit/routes.ts',
    to: 'web-admin/features/telephony/calls/schemas.ts',
  },
  {
    rule: 'feature-order',
    from: 'web-admin/features/telephony/routing/routes.ts',
    to: 'web-admin/features/telephony/calls/schemas.ts',
  },
  {
    rule: 'unlisted-feature',
    from: 'web-admin/features/console/unlisted/routes.ts',
    to: 'web-admin/features/telephony/calls/schemas.ts',
  },
  {
    rule: 'shell-imports-no-feature',
    from: 'web-admin/server.ts',
    to: 'web-admin/features/telephony/calls/schemas.ts',
    how: 'type',
  },
  {
    rule: 'shell-imports-no-feature',
    from: 'web-admin/ui/frame.ts',
    to: 'web-admin/features/telephony/calls/ui/calls-page.ts',
    how: 'dynamic',
  },
  { rule: 'shell-imports-no-list', from: 'web-admin/http/access.ts', to: 'web-admin/manifests.ts' },
  {
    rule: 'web-admin-imports',
    from: 'web-admin/server.ts',
    to: 'appliance/business/patients/tickets/sla.ts',
  },
  {
    rule: 'service-stands-alone',
    from: 'appliance/business/patients/tickets/index.ts',
    to: 'appliance/business/patients/tickets/feature.ts',
  },
  { rule: 'server-imports-no-browser', from: 'web-admin/server.ts', to: 'web-admin/ui/api.ts' },
  { rule: 'base-stands-alone', from: 'cluster/base/clock.ts', to: 'cluster/store/store-port.ts' },
  {
    rule: 'base-stands-alone',
    from: 'cluster/base/clock.ts',
    to: 'firmware-config/schema/site.ts',
    how: 'type',
  },
  {
    rule: 'firmware-config-imports',
    from: 'firmware-config/schema/site.ts',
    to: 'cluster/store/store-port.ts',
  },
  {
    rule: 'cluster-imports',
    from: 'cluster/store/store-port.ts',
    to: 'appliance/call-control/calls/model/call-state.ts',
    how: 'type',
  },
  {
    rule: 'cluster-imports',
    from: 'cluster/audit/append-entry.ts',
    to: 'firmware-config/render/keepalived.ts',
  },
  { rule: 'cluster-imports', from: 'cluster/live-state/redis-live-state.ts', to: 'ops/drill/plan-drill.ts' },
  {
    rule: 'cluster-imports',
    from: 'cluster/contracts/key-vault.ts',
    to: 'firmware-config/schema/site.ts',
    how: 'type',
  },
  { rule: 'cluster-imports', from: 'cluster/store/raft-guard-main.ts', to: 'firmware-config/schema/site.ts' },
  { rule: 'pure-core-no-builtin', from: 'cluster/rules/triage/model/triage.ts', to: 'node:fs' },
  {
    rule: 'call-control-order-calls',
    from: 'appliance/call-control/calls/model/call-state.ts',
    to: 'appliance/call-control/acd/model/offer-call.ts',
    how: 'type',
  },
  {
    rule: 'model-imports',
    from: 'appliance/call-control/calls/model/effects.ts',
    to: 'firmware-config/schema/site.ts',
  },
  {
    rule: 'model-imports',
    from: 'appliance/call-control/routing/model/route-contact.ts',
    to: 'appliance/call-control/media/rtpengine-media.ts',
  },
  {
    rule: 'call-control-order-routing',
    from: 'appliance/call-control/routing/model/route-contact.ts',
    to: 'appliance/call-control/acd/model/offer-call.ts',
  },
  {
    rule: 'call-model-types',
    from: 'appliance/call-control/acd/model/offer-call.ts',
    to: 'cluster/store/rqlite-state-store.ts',
    how: 'type',
  },
  {
    rule: 'model-imports',
    from: 'appliance/call-control/acd/model/offer-call.ts',
    to: 'appliance/call-control/acd/acd.ts',
    how: 'export',
  },
  {
    rule: 'pure-core-no-node',
    from: 'appliance/call-control/acd/model/offer-call.ts',
    to: 'cluster/base/local-rpc.ts',
  },
  {
    rule: 'pure-core-no-node',
    from: 'appliance/call-control/calls/model/call-state.ts',
    to: 'cluster/base/log.ts',
    how: 'type',
  },
  { rule: 'pure-core-no-builtin', from: 'appliance/call-control/calls/model/call-state.ts', to: 'node:fs' },
  {
    rule: 'pure-core-no-builtin',
    from: 'appliance/call-control/acd/model/offer-call.ts',
    to: 'fs',
    how: 'dynamic',
  },
  {
    rule: 'pure-core-no-builtin',
    from: 'appliance/call-control/routing/model/route-contact.ts',
    to: 'node:net',
    how: 'type',
  },
  { rule: 'pure-core-no-npm', from: 'appliance/call-control/acd/model/offer-call.ts', to: 'typebox' },
  {
    rule: 'pure-core-no-npm',
    from: 'appliance/call-control/calls/model/effects.ts',
    to: 'brought-along',
    how: 'type',
  },
  {
    rule: 'sip-engine-imports',
    from: 'appliance/sip-engine/engine.ts',
    to: 'cluster/live-state/live-state-port.ts',
  },
  {
    rule: 'sip-engine-imports',
    from: 'appliance/sip-engine/engine.ts',
    to: 'appliance/call-control/calls/model/call-state.ts',
    how: 'type',
  },
  {
    rule: 'sip-engine-main-imports',
    from: 'appliance/sip-engine/main.ts',
    to: 'cluster/store/rqlite-state-store.ts',
  },
  {
    rule: 'sip-engine-main-imports',
    from: 'appliance/sip-engine/main.ts',
    to: 'appliance/call-control/acd/model/offer-call.ts',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/media/rtpengine-media.ts',
    to: 'appliance/call-control/signalling/drachtio-signalling.ts',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/media/rtpengine-media.ts',
    to: 'appliance/call-control/acd/model/offer-call.ts',
    how: 'type',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/media/rtpengine-media.ts',
    to: 'cluster/store/rqlite-state-store.ts',
    how: 'dynamic',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/signalling/drachtio-signalling.ts',
    to: 'appliance/sip-engine/engine.ts',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/media/rtpengine-media.ts',
    to: 'appliance/call-control/compose.ts',
    how: 'type',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/media/rtpengine-media.ts',
    to: 'appliance/call-control/calls/model/call-state.ts',
  },
  {
    rule: 'adapter-imports',
    from: 'appliance/call-control/signalling/drachtio-signalling.ts',
    to: 'appliance/call-control/calls/model/effects.ts',
  },
  { rule: 'process-imports', from: 'appliance/call-control/main.ts', to: 'ops/drill/plan-drill.ts' },
  {
    rule: 'process-imports',
    from: 'appliance/call-control/compose.ts',
    to: 'web-admin/server.ts',
    how: 'type',
  },
  {
    rule: 'key-vault-imports',
    from: 'appliance/key-vault/unwrap-key.ts',
    to: 'cluster/audit/append-entry.ts',
  },
  {
    rule: 'key-vault-imports',
    from: 'appliance/key-vault/unwrap-key.ts',
    to: 'appliance/call-control/calls/model/call-state.ts',
    how: 'type',
  },
  {
    rule: 'key-vault-imports',
    from: 'appliance/key-vault/main.ts',
    to: 'cluster/store/rqlite-state-store.ts',
  },
  {
    rule: 'process-imports',
    from: 'appliance/recorder/encrypt-segment.ts',
    to: 'appliance/key-vault/unwrap-key.ts',
  },
  {
    rule: 'process-imports',
    from: 'appliance/call-control/main.ts',
    to: 'appliance/key-vault/unwrap-key.ts',
    how: 'dynamic',
  },
  {
    rule: 'web-admin-imports',
    from: 'web-admin/recordings.ts',
    to: 'appliance/key-vault/unwrap-key.ts',
    how: 'type',
  },
  {
    rule: 'ops-imports',
    from: 'ops/drill/plan-drill.ts',
    to: 'appliance/call-control/calls/model/call-state.ts',
    how: 'type',
  },
  { rule: 'ops-imports', from: 'ops/drill/plan-drill.ts', to: 'web-admin/recordings.ts' },
  { rule: 'demo-imports', from: 'ops/tooling/lab/demo/tickets.ts', to: 'web-admin/recordings.ts' },
  { rule: 'simulator-imports', from: 'ops/tooling/lab/his/demo-his.ts', to: 'web-admin/recordings.ts' },
  { rule: 'setup-stands-alone', from: 'ops/tooling/setup/runner.mjs', to: 'typebox' },
  { rule: 'setup-stands-alone', from: 'ops/tooling/setup/bootstrap.mjs', to: 'cluster/base/errors.ts' },
  { rule: 'web-admin-imports', from: 'web-admin/server.ts', to: 'cluster/store/rqlite-state-store.ts' },
  {
    rule: 'catalogue-imports',
    from: 'appliance/call-control/errors.ts',
    to: 'cluster/store/rqlite-state-store.ts',
  },
  {
    rule: 'web-admin-imports',
    from: 'web-admin/server.ts',
    to: 'appliance/call-control/calls/model/call-state.ts',
    how: 'type',
  },
  { rule: 'web-admin-imports', from: 'web-admin/recordings.ts', to: 'firmware-config/render/keepalived.ts' },
  {
    rule: 'web-admin-layer',
    from: 'web-admin/main.ts',
    to: 'appliance/call-control/compose.ts',
    how: 'type',
  },
  {
    rule: 'no-import-of-main',
    from: 'ops/drill/plan-drill.ts',
    to: 'ops/tooling/lab/shuttle-main.ts',
    how: 'dynamic',
  },
  {
    rule: 'no-import-of-main',
    from: 'appliance/call-control/compose.ts',
    to: 'appliance/sip-engine/main.ts',
  },
  { rule: 'no-import-of-main', from: 'test/unit/queue.test.ts', to: 'web-admin/main.ts', how: 'type' },
  { rule: 'no-import-of-test', from: 'ops/drill/plan-drill.ts', to: 'test/support/spec.ts', how: 'type' },
  {
    rule: 'no-import-of-test',
    from: 'appliance/call-control/acd/model/offer-call.ts',
    to: 'test/support/spec.ts',
    how: 'dynamic',
  },
  {
    rule: 'package-drachtio-srf',
    from: 'appliance/call-control/media/rtpengine-media.ts',
    to: 'drachtio-srf',
    how: 'type',
  },
  {
    rule: 'package-rtpengine-client',
    from: 'appliance/call-control/signalling/drachtio-signalling.ts',
    to: 'rtpengine-client',
  },
  { rule: 'package-rqlite-js', from: 'cluster/audit/append-entry.ts', to: 'rqlite-js' },
  { rule: 'package-redis', from: 'appliance/sip-engine/main.ts', to: '@redis/client' },
  { rule: 'package-openpgp', from: 'web-admin/recordings.ts', to: 'openpgp' },
  { rule: 'package-pkcs11js', from: 'appliance/recorder/encrypt-segment.ts', to: 'pkcs11js' },
  { rule: 'package-cockatiel', from: 'appliance/recorder/main.ts', to: 'cockatiel' },
  { rule: 'package-jsonpath', from: 'appliance/recorder/main.ts', to: 'jsonpath-rfc9535' },
  { rule: 'package-sql-drivers', from: 'appliance/recorder/main.ts', to: 'mysql2' },
  { rule: 'package-xml', from: 'appliance/recorder/main.ts', to: '@xmldom/xmldom' },
  { rule: 'package-aws4fetch', from: 'appliance/recorder/main.ts', to: 'aws4fetch' },
  { rule: 'package-node-cron', from: 'ops/drill/plan-drill.ts', to: 'node-cron', how: 'dynamic' },
  { rule: 'package-systemd-notify', from: 'cluster/base/log.ts', to: 'systemd-notify' },
  { rule: 'package-prom-client', from: 'appliance/sip-engine/main.ts', to: 'prom-client' },
  { rule: 'package-noble-curves', from: 'firmware-config/secrets/telephony-secrets.ts', to: '@noble/curves' },
  { rule: 'package-zxcvbn', from: 'web-admin/auth/passwords.ts', to: '@zxcvbn-ts/core' },
  { rule: 'package-argon2', from: 'web-admin/main.ts', to: '@node-rs/argon2' },
  { rule: 'package-ldapts', from: 'web-admin/auth/identity.ts', to: 'ldapts' },
  { rule: 'package-openid-client', from: 'web-admin/auth/identity.ts', to: 'openid-client' },
  {
    rule: 'recordings-imports',
    from: 'web-admin/features/recording/recordings/routes.ts',
    to: 'cluster/store/rqlite-state-store.ts',
  },
  { rule: 'package-cedar', from: 'web-admin/http/access.ts', to: '@cedar-policy/cedar-wasm' },
  { rule: 'package-nodemailer', from: 'web-admin/http/access.ts', to: 'nodemailer' },
  { rule: 'package-pdfkit', from: 'web-admin/http/access.ts', to: 'pdfkit' },
  { rule: 'package-pkijs', from: 'web-admin/http/access.ts', to: 'pkijs' },
  { rule: 'package-jose', from: 'web-admin/http/access.ts', to: 'jose' },
  { rule: 'package-simplewebauthn-server', from: 'web-admin/server.ts', to: '@simplewebauthn/server' },
  { rule: 'package-browser-libraries', from: 'web-admin/http/status-page.ts', to: 'react' },
  { rule: 'package-fastify', from: 'appliance/key-vault/main.ts', to: '@fastify/static' },
  { rule: 'package-fastify', from: 'ops/drill/plan-drill.ts', to: 'fastify', how: 'type' },
  { rule: 'package-iconv-lite', from: 'web-admin/http/access.ts', to: 'iconv-lite' },
  { rule: 'package-koffi', from: 'web-admin/http/access.ts', to: 'koffi' },
  { rule: 'package-onnxruntime', from: 'web-admin/http/access.ts', to: 'onnxruntime-node' },
  { rule: 'package-sherpa-onnx', from: 'web-admin/http/access.ts', to: 'sherpa-onnx-node' },
  { rule: 'package-opencc', from: 'web-admin/http/access.ts', to: 'opencc-js' },
  { rule: 'package-ws', from: 'web-admin/http/access.ts', to: 'ws' },
  { rule: 'package-csv', from: 'web-admin/http/access.ts', to: 'csv-parse' },
  { rule: 'package-luxon', from: 'web-admin/http/access.ts', to: 'luxon' },
  { rule: 'package-pinyin-pro', from: 'web-admin/http/access.ts', to: 'pinyin-pro' },
  { rule: 'package-sanitize-html', from: 'web-admin/http/access.ts', to: 'sanitize-html' },
  { rule: 'package-document-converters', from: 'web-admin/http/access.ts', to: 'mammoth' },
  { rule: 'package-smpp', from: 'web-admin/http/access.ts', to: 'smpp' },
  { rule: 'package-fflate', from: 'web-admin/http/access.ts', to: 'fflate' },
  { rule: 'package-otpauth', from: 'web-admin/http/access.ts', to: 'otpauth' },
  { rule: 'package-tar-stream', from: 'web-admin/http/access.ts', to: 'tar-stream' },
  { rule: 'package-pino', from: 'cluster/store/rqlite-state-store.ts', to: 'pino' },
  { rule: 'package-uvu', from: 'test/unit/queue.test.ts', to: 'uvu' },
  { rule: 'no-development-package', from: 'ops/drill/plan-drill.ts', to: 'typescript' },
  { rule: 'no-undeclared-package', from: 'cluster/store/rqlite-state-store.ts', to: 'brought-along' },
  { rule: 'no-unresolvable', from: 'ops/drill/plan-drill.ts', to: 'ops/drill/nowhere.ts', how: 'type' },
  { rule: 'no-runtime-cycle', from: 'cluster/audit/verify-chain.ts', to: 'cluster/audit/append-entry.ts' },
];

/** Imports that resemble the violations above but are allowed. */
const ALLOWED: readonly Omit<Violation, 'rule'>[] = [
  { from: 'cluster/audit/verify-chain.ts', to: 'cluster/audit/append-entry.ts', how: 'type' },
  { from: 'ops/cli/main.ts', to: 'typescript', how: 'type' },
  {
    from: 'appliance/call-control/calls/model/effects.ts',
    to: 'firmware-config/schema/site.ts',
    how: 'type',
  },
];

function specifier(from: string, to: string): string {
  if (!ROOMS.includes(to.split('/')[0] ?? '')) return to;
  const up = '../'.repeat(from.split('/').length - 1);
  return `${up === '' ? './' : up}${to.replace(/\.ts$/, '.js')}`;
}

function importLine(from: string, to: string, how?: Violation['how']): string {
  const source = JSON.stringify(specifier(from, to));
  if (how === 'type') return `import type { A } from ${source};\n`;
  if (how === 'dynamic') return `export const later = () => import(${source});\n`;
  if (how === 'export') return `export * from ${source};\n`;
  return `import { a } from ${source};\n`;
}

function codeOf(file: string): string {
  const lines = (TREE[file] ?? []).map((target) =>
    target.startsWith('type:') ? importLine(file, target.slice(5), 'type') : importLine(file, target),
  );
  return `${lines.join('')}export const a = 1;\n${file.endsWith('.ts') ? 'export type A = number;\n' : ''}`;
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function versionsOf(names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, '1.0.0']));
}

function writeTree(folder: string): void {
  const manifest = { dependencies: versionsOf(PACKAGES), devDependencies: versionsOf(DEVELOPMENT_PACKAGES) };
  write(join(folder, 'package.json'), JSON.stringify({ type: 'module', ...manifest }));
  for (const name of [...PACKAGES, ...DEVELOPMENT_PACKAGES, ...UNDECLARED_PACKAGES]) {
    write(join(folder, 'node_modules', name, 'package.json'), JSON.stringify({ name, main: 'index.js' }));
    write(join(folder, 'node_modules', name, 'index.js'), '');
  }
  for (const file of Object.keys(TREE)) write(join(folder, file), codeOf(file));
}

/** Returns the violations in `starts` and their imports, as `rule: from -> to`. */
async function violationsIn(folder: string, options: ICruiseOptions, starts = ROOMS): Promise<string[]> {
  const { output } = await cruise(starts, { ...options, baseDir: folder, validate: true });
  const { summary } = output as ICruiseResult;
  return summary.violations.map(({ rule, from, to }) => `${rule.name}: ${from} -> ${to}`);
}

function ruleNames(): string[] {
  const { forbidden } = createRequire(import.meta.url)(CONFIGURATION) as { forbidden: { name: string }[] };
  return forbidden.map((rule) => rule.name);
}

spec('import rules', { deadlineMs: 60_000 }, (it, before) => {
  let folder = '';
  let options: ICruiseOptions = {};

  const seenWith = async ({ from, to, how }: Omit<Violation, 'rule'>, used = options): Promise<string[]> => {
    write(join(folder, from), `${importLine(from, to, how).replace('{ a }', '{ a as b }')}${codeOf(from)}`);
    try {
      return await violationsIn(folder, used, [from]);
    } finally {
      if (from in TREE) write(join(folder, from), codeOf(from));
      else rmSync(join(folder, from));
    }
  };

  before({ deadlineMs: 60_000 }, async (t) => {
    folder = mkdtempSync(join(tmpdir(), 'wardline-imports-'));
    t.defer(() => {
      rmSync(folder, { recursive: true });
    });
    writeTree(folder);
    options = await extractOptions(CONFIGURATION);
  });

  it('report nothing in a compliant tree', async () => {
    assert.equal(await violationsIn(folder, options), []);
  });

  for (const violation of VIOLATIONS) {
    const { rule, from, to, how } = violation;
    it(`${rule} catches ${from} -> ${to}${how === undefined ? '' : ` (${how})`}`, async () => {
      // Each run validates the patterns of all its rules, which is slow.
      const forbidden = options.ruleSet?.forbidden?.filter(({ name }) => name === rule) ?? [];
      const seen = await seenWith(violation, { ...options, ruleSet: { ...options.ruleSet, forbidden } });
      const names = seen.map((text) => text.split(':')[0] ?? '');
      assert.ok(names.includes(rule), `seen: ${seen.join('; ') || 'nothing'}`);
    });
  }

  for (const import_ of ALLOWED) {
    it(`allow ${import_.from} -> ${import_.to} (${import_.how ?? 'plain'})`, async () => {
      assert.equal(await seenWith(import_), []);
    });
  }

  it('each have an example violation', () => {
    const shown = new Set(VIOLATIONS.map((violation) => violation.rule));
    assert.equal(
      ruleNames().filter((name) => !shown.has(name)),
      [],
    );
  });
});
