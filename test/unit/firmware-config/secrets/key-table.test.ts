/** The table "Keys of each process" of docs/developer/threat-model.md, against the files that a node is given. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { pkiFolder } from '#firmware-config/paths/recording-files.js';
import { rqlitedFiles, storeLogin } from '#firmware-config/paths/store-files.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { createPrivatePem, mapKeys, toPublicPem } from '#ops/membership/state-files.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const node = parseNode({ version: 1, nodeId: 'a' });
const request = {
  site,
  hostId: 'a',
  ca: createClusterCa('test'),
  dataKey: 'data key',
  folder: pkiFolder(node),
  nowWallMs: 0,
};
const files = [...renderPki(request), ...renderNode(site, node, parseExampleCalls(site))];
const secrets = files.filter(({ isSecret }) => isSecret === true);
const services = ['a', 'd'].flatMap((nodeId) => planServices(site, { ...node, nodeId }));
const users = [...new Set(services.map(({ user }) => user))].filter((user) => user !== 'root');

/** A secret is written for root alone, so a user can read only those that root's steps of its services name. */
function secretsOf(user: string): typeof secrets {
  const named = services.flatMap((one) => (one.user === user ? one.prepare.flat() : []));
  return secrets.filter(({ path }) => named.includes(path));
}

const contentOf = (path: string, among = files): string =>
  among.find((file) => file.path === path)?.content ?? '';

spec('the keys of each process', (it) => {
  it('are those that the threat model lists', () => {
    const text = readFileSync(`${projectRoot}/docs/developer/threat-model.md`, 'utf8');
    const section = /^## Keys of each process$(.*?)^## /ms.exec(text)?.[1] ?? '';
    const listed = [...section.matchAll(/^\| `(.+?)` +\|(.*)\|(.*)\|$/gm)].map(
      ([, user, rights = '', names = '']) => [
        user,
        {
          rights: rights.trim(),
          names: [...names.matchAll(/`(.+?)`/g)].map(([, name = '']) => name).toSorted(),
        },
      ],
    );
    const logins = JSON.parse(contentOf(rqlitedFiles(node).users)) as { password: string; perms: string[] }[];
    const found = users.map((user) => {
      const own = secretsOf(user);
      const known = logins.filter(({ password }) => own.some(({ content }) => content.includes(password)));
      const rights = known.length === logins.length ? 'all' : known.flatMap(({ perms }) => perms).join(', ');
      return [user, { rights, names: own.map(({ path }) => basename(path)).toSorted() }];
    });
    assert.equal(Object.fromEntries(found), Object.fromEntries(listed));
  });

  it('include no private key or store password of another user', () => {
    for (const { path, content } of secrets.filter((one) => /(-key\.pem|-store-password)$/.test(one.path))) {
      const holders = users.filter((user) => secretsOf(user).some((one) => one.content === content));
      assert.ok(holders.length <= 1, `${holders.join(' and ')} share ${path}`);
    }
  });

  it("do not let call control compute the panel's or the public listener's", () => {
    const own = renderNode(site, node, { ...parseExampleCalls(site), panelSecret: 'ab'.repeat(32) });
    for (const { path, content } of ['wardline-admin', 'wardline-public'].flatMap(secretsOf))
      assert.is.not(contentOf(path, [...own]), content, path);
  });

  it('do not let call control compute the set-up code of a site without a panel secret', () => {
    const path = `${node.paths.config}/panel-first-code-key`;
    const codes = [{}, { storeKey: createPrivatePem() }, { storeKey: createPrivatePem() }].map((secret) =>
      contentOf(path, [...renderNode(site, node, { ...parseExampleCalls(site), ...secret })]),
    );
    assert.is(new Set(codes).size, 3);
  });

  it('identify the business process on a host that joined without a key for it', () => {
    const publicKeys = mapKeys(() => toPublicPem(createPrivatePem()));
    const issue = (more: object) => [...renderPki({ ...request, publicKeys, ...more })];
    const { cert, key } = storeLogin(node, 'business');
    const certificate = new X509Certificate(contentOf(cert, issue({})));
    const fits = (more: object) => certificate.checkPrivateKey(createPrivateKey(contentOf(key, issue(more))));
    assert.is(certificate.subject, 'CN=business.a');
    assert.equal([{}, { hostId: 'b' }, { storeKey: createPrivatePem() }].map(fits), [true, false, false]);
  });
});
