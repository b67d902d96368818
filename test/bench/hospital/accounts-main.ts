/**
 * Adds an account for each agent, and prints their session tokens as JSON. Enrolling 65 users with passwords and 2FA
 * would take most of a quick run.
 *
 * Arguments: those of `openDemoContext` for node A, and then the account names.
 */
import { accountRowOf } from '#cluster/store/identity/account-rows.js';
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { addDemoArticles } from '#ops/tooling/lab/demo/articles.js';
import { openDemoContext } from '#ops/tooling/lab/demo/open-context.js';
import { openPanelKeys } from '#web-admin/auth/panel-keys.js';
import { SessionTokens } from '#web-admin/auth/session-tokens.js';

const ADDED_AT_ONCE = 8;

const [stateFolder = '', root = '', ...names] = process.argv.slice(2);
const context = await openDemoContext(stateFolder, root);
const { seals, clock } = context;
const { privateKey } = await openPanelKeys(
  root + panelFiles(parseNode({ version: 1, nodeId: 'a' })).tokenKey,
);
const issuer = new SessionTokens({ clock, keys: { nodeId: 'a', privateKey, publicKeyOf: () => undefined } });
const wallMs = Math.floor(clock.wallMs());

async function addAccount(name: string): Promise<string> {
  const row = accountRowOf({
    accountId: name,
    name,
    displayName: name,
    roles: ['agent'],
    departments: ['reception'],
    passkeys: [],
    isDisabled: false,
    trust: CONFIRMED,
    revision: 1,
    changedBy: 'bench',
    changedWallMs: wallMs,
  });
  await seals.add('accounts', row);
  return issuer.issue('session', { accountId: name, sessionId: name, startedWallMs: wallMs, revision: 1 });
}

const tokens: string[] = [];
while (names.length > 0) tokens.push(...(await Promise.all(names.splice(0, ADDED_AT_ONCE).map(addAccount))));
// The agents search the knowledge base.
await addDemoArticles(context);
process.stdout.write(JSON.stringify(tokens), () => process.exit(0));
