/**
 * Resets the account of a user who has lost the password or 2FA device (docs/administrator/panel.md). Run it as root on any node:
 *
 *     node dist/web-admin/reset-account-main.js SITE.json NODE.json NAME
 */
import { RealClock } from '../cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '../cluster/base/errors.js';
import { createIdSource } from '../cluster/base/ids.js';
import { systemRng } from '../cluster/base/rng.js';
import type { OutboxEntry } from '../cluster/store/journal-line.js';
import { OutboxIdentity } from '../cluster/store/identity/outbox-identity.js';
import { planPanelStatements } from '../cluster/store/identity/plan-panel-statements.js';
import { openStoreNode } from '../cluster/store/open-store.js';
import { RqliteIdentity } from '../cluster/store/identity/rqlite-identity.js';
import { readConfigs } from '../firmware-config/load/read-config.js';
import { storeLogin } from '../firmware-config/paths/store-files.js';
import { argon2Passwords } from './auth/passwords.js';
import { resetAccount } from './auth/reset-account.js';

const STORE_TIMEOUT_MS = 5000;
const PASSWORD_BYTES = 12;

async function main(): Promise<number> {
  const [sitePath, nodePath, name, ...rest] = process.argv.slice(2);
  if (sitePath === undefined || nodePath === undefined || name === undefined || rest.length > 0) {
    process.stderr.write('usage: reset-account-main.js SITE.json NODE.json NAME\n');
    return 2;
  }
  const { site, node, own } = await readConfigs(['--site', sitePath, '--node', nodePath]);
  const [clock, rng] = [new RealClock(), systemRng()];
  const store = openStoreNode(own, { site, login: storeLogin(node, 'admin'), clock });
  const entries: OutboxEntry[] = [];
  const password = Buffer.from(rng.bytes(PASSWORD_BYTES)).toString('base64url');
  const account = await resetAccount(name, password, {
    store: new RqliteIdentity({ store, clock, deadlineMs: STORE_TIMEOUT_MS }),
    journal: new OutboxIdentity({ put: (entry) => void entries.push(entry) }),
    passwords: argon2Passwords,
    nextId: createIdSource({ node: own.id, clock, rng }),
    node: own.id,
    clock,
  });
  await store.execute(entries.flatMap(planPanelStatements), STORE_TIMEOUT_MS);
  const how = account.passwordHash === undefined ? 'the existing password' : `the password ${password}`;
  process.stdout.write(`${account.name} can log in with ${how} and must enrol in 2FA again\n`);
  return 0;
}

try {
  process.exitCode = await main();
} catch (error) {
  const action = isOperatingError(error) ? `\n${error.action}` : '';
  process.stderr.write(`${describeErrorChain(error)}${action}\n`);
  process.exitCode = 1;
}
