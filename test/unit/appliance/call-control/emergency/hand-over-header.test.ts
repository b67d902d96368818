import {
  readHandOver,
  tieUserOf,
  writeHandOver,
} from '#appliance/call-control/emergency/hand-over-header.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

const KEY = Buffer.from('the secret of this site');
const OTHER_KEY = Buffer.from('the secret of another site');
const OUTCOME = { kind: 'word', callId: 'c-1', word: 'helped' } as const;
const [PAYLOAD, SIGNATURE] = writeHandOver(KEY, OUTCOME).split('.');
const [OTHER_PAYLOAD] = writeHandOver(KEY, { ...OUTCOME, word: 'nuisance' }).split('.');

cases('a hand-over header', (value: string) => readHandOver(KEY, value), [
  ['is read if a node of this site wrote it', `${PAYLOAD!}.${SIGNATURE!}`, OUTCOME],
  ['is refused if another site wrote it', writeHandOver(OTHER_KEY, OUTCOME), undefined],
  ['is refused if its content was replaced', `${OTHER_PAYLOAD!}.${SIGNATURE!}`, undefined],
  ['is refused if its signature is cut short', `${PAYLOAD!}.${SIGNATURE!.slice(1)}`, undefined],
  ['is refused without a signature', PAYLOAD!, undefined],
  ['is refused if it is empty', '', undefined],
]);

spec('the SIP user of the tie trunks', (it) => {
  it("cannot be guessed without the site's secret", () => {
    assert.match(tieUserOf(KEY), /^tie-[0-9a-f]{24}$/);
    assert.is.not(tieUserOf(KEY), tieUserOf(OTHER_KEY));
  });
});
