import { IndexKeys } from '#appliance/business/patients/patient-index/index-keys.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { assert, spec } from '#test/support/spec.js';

const open = (indexKey = 'key') => new IndexKeys(() => ({ indexKey, numberPlan: exampleRouting.numberPlan }));

spec('the keys of the patient index', (it) => {
  const keys = open();

  it('differ between patients and between sites', () => {
    assert.is.not(keys.patientRef('P1'), keys.patientRef('p1'));
    assert.is.not(keys.patientRef('P1'), open('other').patientRef('P1'));
    assert.is.not(keys.hash('a', 'bc'), keys.hash('ab', 'c'));
  });

  it('stay those under which existing sites have stored their patients', () => {
    // Computed with `openssl dgst -sha256 -hmac key` from the JSON of the kind and the value.
    assert.is(keys.patientRef('P1'), 'DfVAhlMOaUmfUY7bXTS3oH');
    assert.is(keys.findPhoneKey('138 0013 8000'), 'xKX6FeqWxaJSXlEzmsjxoR');
    assert.equal(keys.idNumberKeys(' e123 '), ['ZvTK6DE7xw1HWjKwVC3Ze3']);
  });

  it('find a resident ID by its 15-digit form only if that means the same century', () => {
    const both = ['11010519491231002X', '110105491231002'].map((form) => keys.hash('idNumber', form));
    assert.equal(keys.idNumberKeys('11010519491231002x'), both);
    assert.equal(keys.idNumberKeys('110105491231002'), both);
    assert.is(keys.idNumberKeys('440524188001010014').length, 1);
    assert.equal(keys.idNumberKeys(' '), []);
  });

  it('recognise a registered number in any form, but no similar, short or withheld one', () => {
    const phones = ['8001', 'anonymous', '', '010-65123456/13800138000'];
    for (const number of ['+8613800138000', '65123456']) assert.ok(keys.isRegistered(number, phones), number);
    for (const number of ['02165123456', '8001', 'anonymous', ''])
      assert.not(keys.isRegistered(number, phones), number);
    assert.is(keys.findPhoneKey('8001'), undefined);
    assert.equal(
      ['65123456/13800138000', '13800138000/139****9000', '8001'].map((one) => keys.isUsablePhone(one)),
      [true, false, false],
    );
  });

  it('write a number as a HIS stores it', () => {
    assert.equal(
      ['+8613800138000', '65123456', '+442079460000', '8001'].map((one) => keys.nationalForm(one)),
      ['13800138000', '01065123456', '+442079460000', '8001'],
    );
  });

  it('do not exist until an interface has been configured', () => {
    const unset = new IndexKeys(() => undefined);
    assert.equal([keys.isReady, unset.isReady], [true, false]);
    assert.throws(
      () => unset.patientRef('P1'),
      (error: unknown) => isOperatingError(error) && error.code === 'HIS_NO_INTERFACE',
    );
  });
});
