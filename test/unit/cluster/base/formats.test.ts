import {
  durationText,
  fillText,
  numberText,
  levelText,
  percentText,
  phoneText,
  elapsedText,
  spanText,
} from '#cluster/base/formats.js';
import { maskNumber } from '#cluster/base/masks.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { assert, spec } from '#test/support/spec.js';

const phone = (number: string): string => phoneText(number, exampleRouting.numberPlan);

spec('formats', (it) => {
  it('group the digits of every quantity in a text, but not those of an identifier', () => {
    const params = { calls: 2002, helped: 1216, port: 8443, number: 100_003, name: '1001' };
    assert.is(fillText('{calls} {helped} {port} {number} {name}', params), '2,002 1,216 8443 100003 1001');
  });

  it('show every form of a phone number alike, with or without a mask', () => {
    const numbers = [
      ['13900000006', '+8613900000006', '008613900000006', '8613900000006', '013900000006'],
      ['01065129000', '+861065129000', '65129000', '+8601065129000'],
      ['4008123123', '+864008123123'],
      ['+442079460000', '00442079460000'],
    ] as const;
    for (const forms of numbers)
      for (const form of forms) {
        assert.is(phone(form), forms[0]);
        assert.is(phone(maskNumber(form)), maskNumber(forms[0]));
      }
  });

  it('leave extensions, prefixes and other text unchanged', () => {
    for (const text of ['', '120', '8001', '*21#', '+86139*', '(DATA_KEY_MISSING)'])
      assert.is(phone(text), text);
  });

  it('write durations and quantities', () => {
    assert.equal([2000, 478_000, 3_723_000].map(durationText), ['0:02', '7:58', '1:02:03']);
    assert.equal(
      [-5, 52, 100, 12_345, 59_999].map((ms) => elapsedText(ms, (unit, count) => `${count} ${unit}`)),
      ['0 seconds', '0.05 seconds', '0.1 seconds', '12.35 seconds', '1 minutes'],
    );
    assert.equal(
      [-1, 59, 1371, 3600, 3723, 90_000, 183_600].map((seconds) =>
        spanText(seconds * 1000, (unit, count) => count + unit[0]!),
      ),
      ['0s', '59s', '22m 51s', '1h', '1h 2m', '25h', '2d 3h'],
    );
    assert.equal(
      [numberText(-1_234_567), numberText(999.96, 1), numberText(0.12345)],
      ['-1,234,567', '1,000.0', '0.12345'],
    );
  });

  it('rounds a share to the nearest value, and a level that has a target down', () => {
    assert.equal(
      [0, 0.37, 1.29, 1.45, 33.34, 100, undefined].map((share) => percentText(share)),
      ['0.0%', '0.4%', '1.3%', '1.5%', '33.3%', '100.0%', '–'],
    );
    assert.equal([percentText(66.67, 0), levelText(79.99), levelText(79.99, 0)], ['67%', '79.9%', '79%']);
  });
});
