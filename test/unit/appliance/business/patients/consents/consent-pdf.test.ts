/** Checks which PDFs count as signed as a whole. test/browser/patients/consents.test.ts checks real signatures. */
import { findSignature } from '#appliance/business/patients/consents/signer/pdf-signature.js';
import { assert, spec } from '#test/support/spec.js';

const SIGNED = '/ByteRange [0 23 29 3] <3000>EOF';

spec('finding the signature of a PDF', (it) => {
  it('returns everything but the signature as the signed content', () => {
    const content = Buffer.from(SIGNED.replace('<3000>', ''));
    assert.equal(findSignature(Buffer.from(SIGNED)), { content, contents: Buffer.from([0x30, 0]) });
  });

  it('refuses appended bytes, and unsigned bytes other than the signature', () => {
    const files = [`${SIGNED}\n`, SIGNED.replace('<3000>', '<30> x'), '%PDF-1.3'];
    assert.equal(
      files.map((file) => findSignature(Buffer.from(file))),
      ['altered', 'altered', 'unsigned'],
    );
  });
});
