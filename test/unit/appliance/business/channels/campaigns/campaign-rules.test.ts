import {
  findPatientNumber,
  isInAudience,
  untilQuietMs,
} from '#appliance/business/channels/campaigns/campaign-rules.js';
import type { CampaignSettings } from '#cluster/contracts/campaigns.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { assert, spec } from '#test/support/spec.js';

const SETTINGS: CampaignSettings = {
  name: 'x',
  kind: 'broadcast',
  channels: ['sms'],
  attemptsMax: 1,
  retryMinutes: 5,
};

spec('campaign rules', (it) => {
  it("apply quiet hours in the hospital's time zone, also across midnight", () => {
    const timestamps = new Timestamps('Asia/Shanghai');
    const minutesLeft = (quietFrom: string, quietUntil: string) => (time: string) =>
      untilQuietMs(
        { ...SETTINGS, quietFrom, quietUntil },
        Date.parse(`2027-01-05T${time}+08:00`),
        timestamps,
      ) / 60_000;
    assert.equal(
      ['20:59:30', '21:00', '00:00', '07:59', '08:00'].map(minutesLeft('21:00', '08:00')),
      [0.5, 0, 0, 0, 780],
    );
    assert.equal(['11:00', '12:00', '14:00'].map(minutesLeft('12:00', '14:00')), [60, 0, 1320]);
  });

  it('accept only whole subscriber numbers', () => {
    const written = ['138 0013 8000', '65123456', '120', '1380013800', '1.38E+10', '*11#'];
    assert.equal(
      written.map((number) => findPatientNumber({ phones: [number] }, exampleRouting.numberPlan)),
      ['+8613800138000', '+861065123456', undefined, undefined, undefined, undefined],
    );
  });

  it('count an age from the birthday, and leave out a patient whose age is unknown', () => {
    const settings = { ...SETTINGS, regions: ['1101'], ageMin: 60 };
    const patients = [{ birthDate: '1967-01-05' }, { birthDate: '1967-01-06' }, {}];
    assert.equal(
      patients.map((one) => isInAudience({ id: 'P', regionCode: '110105', ...one }, settings, '20270105')),
      [true, false, false],
    );
  });
});
