/** Measures one run of the signer program, with an RSA key in SoftHSM2 and OpenSSL as the time-stamp service. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSigner } from '#appliance/business/patients/consents/signer/run-signer.js';
import { RealClock } from '#cluster/base/clock.js';
import { createDemoSigningCa } from '#firmware-config/secrets/demo-signing-ca.js';
import { exampleConsent } from '#test/support/business/example-consent.js';
import { connector } from '#test/support/loopback-connector.js';
import { SigningPeers } from '#test/support/pki/signing-peers.js';
import type { BenchContext } from '../frame.js';

const DURATION_MS = 16_000;
const SAMPLES_MAX = 20;

export async function measureSignPdf({ add, signal }: BenchContext): Promise<void> {
  const clock = new RealClock();
  const endMs = clock.monotonicMs() + DURATION_MS;
  const folder = await mkdtemp(join(tmpdir(), 'wardline-bench-'));
  const peers = await SigningPeers.start(folder);
  try {
    const config = { settings: peers.settingsFor('rsa'), demoCa: createDemoSigningCa() };
    for (let count = 0; count < SAMPLES_MAX && clock.monotonicMs() < endMs && !signal.aborted; count += 1) {
      const [startMs, nowWallMs] = [clock.monotonicMs(), Date.now()];
      const document = { kind: 'consent', consent: exampleConsent(nowWallMs) } as const;
      const job = {
        job: 'sign',
        policy: connector.options.policy,
        config,
        document,
        isRetry: false,
        timeZone: 'Asia/Shanghai',
        nowWallMs,
      } as const;
      const signed = await runSigner(job, clock, DURATION_MS);
      if ('problem' in signed) throw new Error(signed.problem);
      add('signPdfMs', clock.monotonicMs() - startMs);
    }
  } finally {
    peers.close();
    await rm(folder, { recursive: true });
  }
}
