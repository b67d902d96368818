import { planSmsFor, sampleCorrections } from '#appliance/business/channels/campaigns/campaign-messages.js';
import type { SmsDraft } from '#appliance/business/channels/sms/model/sms-draft.js';
import { cases } from '#test/support/cases.js';

const WORDING = '您预约了{date} {time}{doctor}的门诊。';
const CHANGED = '预约信息有变更，请以本次通知为准：';
const MOVED = '预约时间变更为{date}{time}，请以本次通知为准：';
const VALUES = { date: '2027-01-06', time: '14:00', doctor: '王医生' };

/** The campaign names the first template. */
const templatesOf = (texts: readonly string[]) => texts.map((text, at) => ({ id: `T${at}`, text }));
const SETTINGS = { kind: 'appointment', templateId: 'T0', smsText: '{date}{time}' } as never;
const describe = ({ templateId = 'free', values }: SmsDraft): string =>
  `${templateId} ${values.find(({ name }) => name === 'text')?.value}`;

cases(
  'the correction of a move to another day',
  (texts: readonly string[]) => {
    const content = { number: '', values: VALUES, corrects: { ...VALUES, date: '2027-01-05' } };
    const draft = planSmsFor(SETTINGS, content, templatesOf(texts));
    return draft.templateId === undefined || texts[0]?.includes('{text}')
      ? describe(draft)
      : draft.templateId;
  },
  [
    [
      'uses the template with the same wording after the prefix',
      [WORDING, `${CHANGED}{date}`, CHANGED + WORDING],
      'T2',
    ],
    ['is free text without one', [WORDING], `free ${CHANGED}您预约了1月6日 14:00王医生的门诊。`],
    [
      'states the day if the wording does not',
      ['{time}就诊', `${CHANGED}{time}就诊`, `${MOVED}{time}就诊`],
      'T2',
    ],
    [
      "is part of the campaign's text if the template has one",
      ['{text}退订回TD'],
      `T0 ${CHANGED}1月6日14:00`,
    ],
  ],
);

cases(
  "the templates that a campaign's corrections need",
  (wording: string) =>
    sampleCorrections(SETTINGS, templatesOf([wording, CHANGED + wording, MOVED + wording]))
      .map(({ templateId }) => templateId)
      .join(),
  [
    ['are one for a wording with the date and the time', '{date}{time}', 'T1'],
    ['are that for a move if it lacks the date', '{time}', 'T2'],
    ['are both if it also names the place', '{time}{location}', 'T2,T1'],
  ],
);
