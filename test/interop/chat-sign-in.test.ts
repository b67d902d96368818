/** Runs the Java and Python examples of docs/integrator/chat-sign-in.md, with Nimbus JOSE + JWT and PyJWT. */
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { openSignInScene, readExamples, tokenOfLink } from '#test/support/business/sign-in-scene.js';
import { TokenIssuer } from '#test/support/business/token-issuer.js';
import { NIMBUS, PYJWT_PYTHON } from '#test/support/interop/tools.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const ONCE = ['signedIn: patient', 'replayed: anonymous'];

spec('sign-in tokens of other libraries', { deadlineMs: 120_000 }, (it) => {
  it('accepts the link of the Java example once', async (t) => {
    const scene = await openSignInScene(t, await openTestStore(t));
    const { cwd } = await scene.trustGuideKey();
    writeFileSync(`${cwd}/ChatLink.java`, readExamples('java')[0]!);
    const jwt = tokenOfLink(
      execFileSync('java', ['-cp', `${NIMBUS}/*`, 'ChatLink.java', 'P1'], { cwd, encoding: 'utf8' }),
    );
    assert.equal([await scene.visit(jwt), await scene.visit(jwt, scene.b)], ONCE);
  });

  it('accepts the link of the Python example once, with each algorithm, and never unsigned', async (t) => {
    const scene = await openSignInScene(t, await openTestStore(t));
    const { cwd } = await scene.trustGuideKey();
    const run = (code: string): string =>
      tokenOfLink(
        execFileSync(PYJWT_PYTHON, ['-W', 'error', '-c', code, 'P1'], {
          cwd,
          encoding: 'utf8',
        }),
      );
    const [example = ''] = readExamples('python');
    const pairs = {
      RS256: undefined,
      PS256: undefined,
      ES256: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
      EdDSA: generateKeyPairSync('ed25519'),
    };
    for (const [algorithm, pair] of Object.entries(pairs)) {
      if (pair !== undefined) {
        writeFileSync(`${cwd}/private.pem`, pair.privateKey.export({ type: 'pkcs8', format: 'pem' }));
        await scene.trust(new TokenIssuer(Date.now, pair).key);
      }
      const jwt = run(example.replaceAll('RS256', algorithm));
      assert.equal([await scene.visit(jwt), await scene.visit(jwt, scene.b)], ONCE, algorithm);
    }
    const unsigned = run(example.replace(/jwt\.Key\.load\(.*"RS256"\)/, 'None').replace('RS256', 'none'));
    assert.is(await scene.visit(unsigned), 'badSignature: anonymous');
  });
});
