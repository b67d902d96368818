/** Tests the HTTP status of errors. API clients retry after some statuses and report others to a user. */
import { applianceErrors } from '#appliance/call-control/errors.js';
import { baseErrors } from '#cluster/base/base-errors.js';
import type { ErrorCatalogue } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { clusterErrors } from '#cluster/errors.js';
import { configErrors } from '#cluster/schema/errors.js';
import { panelErrors } from '#web-admin/errors.js';
import { assert, spec } from '#test/support/spec.js';

/**
 * Retryable errors that mean a dependency is unavailable or has failed, and so map to 503. Concurrent-change errors are
 * conflicts and have their own `status`.
 */
const UNAVAILABLE_CODES = [
  'CONFERENCE_MIXER_DOWN',
  'LIVE_STATE_UNAVAILABLE',
  'NODE_MOVE_FAILED',
  'NODE_RESTART_FAILED',
  'PANEL_BUSY',
  'PANEL_CANNOT_LISTEN',
  'PANEL_DIRECTORY_UNAVAILABLE',
  'PANEL_NODE_UNAVAILABLE',
  'PANEL_NO_RECORDER',
  'PANEL_RECORDING_UNAVAILABLE',
  'PANEL_VAULT_UNAVAILABLE',
  'RETRY_ATTEMPTS_EXHAUSTED',
  'RETRY_DEADLINE_EXCEEDED',
  'RPC_TIMEOUT',
  'RPC_UNREACHABLE',
  'STORE_CLOSED',
  'STORE_NO_LEADER',
  'STORE_NO_TABLES',
  'STORE_UNAVAILABLE',
];

spec('retryable errors', (it) => {
  it('map to 503 only when a service is unavailable', () => {
    const catalogues: readonly ErrorCatalogue[] = [
      panelErrors,
      requestErrors,
      clusterErrors,
      applianceErrors,
      configErrors,
      baseErrors,
    ];
    const others = catalogues
      .flatMap((catalogue) => Object.entries(catalogue))
      .filter(([, { definition }]) => definition.retryable && definition.status === undefined);
    assert.equal(others.map(([code]) => code).sort(), UNAVAILABLE_CODES);
  });
});
