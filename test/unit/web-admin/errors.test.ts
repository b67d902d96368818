/** Which HTTP status an error has: programs wait and ask again after some of them, and tell a person of others. */
import { applianceErrors } from '../../../appliance/call-control/errors.js';
import { baseErrors } from '../../../cluster/base/base-errors.js';
import type { ErrorFactory } from '../../../cluster/base/errors.js';
import { clusterErrors } from '../../../cluster/errors.js';
import { configErrors } from '../../../firmware-config/errors.js';
import { HTTP_STATUS, panelErrors } from '../../../web-admin/errors.js';
import { assert, spec } from '../../support/spec.js';

/** Something is away, or has failed: 503. What others do at the same time is a conflict, and stands in HTTP_STATUS. */
const AWAY = [
  'LIVE_STATE_AWAY',
  'NODE_MOVE_FAILED',
  'NODE_RESTART_FAILED',
  'PANEL_CANNOT_LISTEN',
  'PANEL_DIRECTORY_AWAY',
  'PANEL_NODE_AWAY',
  'RETRY_ATTEMPTS_EXHAUSTED',
  'RETRY_DEADLINE_EXCEEDED',
  'RPC_NO_ANSWER',
  'RPC_UNREACHABLE',
  'STORE_AWAY',
  'STORE_CLOSED',
  'STORE_NO_LEADER',
  'STORE_NO_TABLES',
];

/** Whatever detail a text names. */
const DETAILS = new Proxy({}, { getOwnPropertyDescriptor: () => ({ value: '', configurable: true }) });

spec('errors that may be over soon', (it) => {
  it('say that the service is away only when it is', () => {
    const catalogues: readonly Readonly<Record<string, ErrorFactory>>[] = [
      panelErrors,
      clusterErrors,
      applianceErrors,
      configErrors,
      baseErrors,
    ];
    const others = catalogues
      .flatMap((catalogue) => Object.values(catalogue).map((make) => make(DETAILS)))
      .filter(({ code, retryable }) => retryable && HTTP_STATUS[code] === undefined);
    assert.equal(others.map(({ code }) => code).sort(), AWAY);
  });
});
