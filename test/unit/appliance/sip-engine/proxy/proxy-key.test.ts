import { ProxyKey } from '#appliance/sip-engine/proxy/proxy-key.js';
import { assert, spec } from '#test/support/spec.js';

const [OLD, NEW] = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];

spec('a replaced proxy key', (it) => {
  it('stays valid only for the calls that the engine already knows', () => {
    const [key, revoked] = [new ProxyKey(OLD), new ProxyKey(OLD)];
    const own = key.routeProof('own', 't');
    assert.ok(key.isRouteProof(revoked.routeProof('adopted', 't'), 'adopted', 't'));
    assert.not.ok(key.isRouteProof('guess', 'later', 't'));
    key.replace(NEW);
    assert.ok(key.isRouteProof(own, 'own', 't'));
    assert.ok(key.isRouteProof(revoked.routeProof('adopted', 't'), 'adopted', 't'));
    assert.not.ok(key.isRouteProof(revoked.routeProof('later', 't'), 'later', 't'));
    assert.ok(key.isRouteProof(new ProxyKey(NEW).routeProof('later', 't'), 'later', 't'));
  });

  it('never again vouches for the origin of a request', () => {
    const key = new ProxyKey(OLD);
    const parts = { origin: '10.0.0.5', uri: 'sip:120@a', callId: 'own', tag: 't', cseqNumber: 1 };
    key.routeProof('own', 't');
    const proof = key.originProof(parts);
    key.replace(NEW);
    assert.not.ok(key.isOriginProof(proof, parts));
  });

  it('is forgotten after a thousand further calls', () => {
    const key = new ProxyKey(OLD);
    const proof = key.routeProof('own', 't');
    key.replace(NEW);
    for (let call = 1; call < 1000; call += 1) key.routeProof(String(call), 't');
    assert.ok(key.isRouteProof(proof, 'own', 't'));
    key.routeProof('last', 't');
    assert.not.ok(key.isRouteProof(proof, 'own', 't'));
  });
});
