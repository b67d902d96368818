import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { dispatch } from '#appliance/business/channels/campaigns/campaign-dispatcher.js';
import { RecipientStore } from '#appliance/business/channels/campaigns/recipient-store.js';
import type { SmsDraft } from '#appliance/business/channels/sms/model/sms-draft.js';
import { businessErrors } from '#appliance/business/errors.js';
import { FakeClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { withSettings } from '#test/support/business/data-context.js';
import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { putRows, readLines } from '#test/support/store/test-tables.js';

const MIDNIGHT_MS = Date.UTC(2027, 0, 1);
const TABLES = ['campaigns', 'campaign_recipients', 'sms_opt_outs', 'counted_contacts', 'config_versions'];

/** Ordinarily, a reminder for 15:00 on 2 January is due at noon on 1 January. The quiet hours are from 21:00 to 08:00. */
interface Given {
  readonly hour?: number;
  /** Counted from midnight on 1 January. */
  readonly appointmentHour?: number;
  readonly settings?: object;
  readonly content?: object;
  readonly row?: Readonly<Record<string, string | number>>;
  readonly channel?: 'sms' | 'call';
  /** Its day in January. */
  readonly holiday?: number;
  /** What keeps the connection from carrying a text that contains the word. */
  readonly obstacle?: readonly [word: string, obstacle: string];
  readonly isInvalid?: true;
}

interface Queued {
  readonly validMs: number;
  readonly messages: readonly SmsDraft[];
  readonly calls: readonly { readonly keys: string; readonly departmentId?: string }[];
}

const textOf = ({ values }: SmsDraft): string => values.find(({ name }) => name === 'text')!.value;

async function run(given: Given, t: TestContext) {
  const { hour = 12, appointmentHour = 39, channel = 'sms', holiday, obstacle, content = {} } = given;
  const clock = new FakeClock({ wallMs: MIDNIGHT_MS + hour * HOUR_MS });
  const context = withSettings({ ...(await openTableContext(t, TABLES)), clock });
  const { store, dataKey } = context;
  const settings = {
    kind: 'appointment',
    channels: [channel],
    smsText: '到{location}',
    callText: '到{location}',
    quietFrom: '21:00',
    quietUntil: '08:00',
    retryMinutes: 30,
    ...given.settings,
  };
  const sealed = JSON.stringify({ number: '+8613800138000', values: { location: '302' }, ...content });
  await putRows(store.port, 'campaigns', { id: 'c', state: 'running' });
  await putRows(store.port, 'campaign_recipients', {
    id: `key${'corrects' in content ? '.c1' : ''}.${channel}`,
    campaign_id: 'c',
    channel,
    state: 'waiting',
    expires_wall_ms: MIDNIGHT_MS + appointmentHour * HOUR_MS,
    sealed: dataKey.encrypt('campaign_recipients.sealed', sealed),
    ...given.row,
  });
  const day = `2027-01-0${holiday ?? 9}`;
  const routing = { ...exampleRouting, calendar: [{ kind: 'holiday', first: day, last: day }] };
  const queued: Queued[] = [];
  const queue = async (request: Queued) => queued.push(request);
  const parts = {
    ...context,
    timeZone: 'UTC',
    timestamps: new Timestamps('UTC'),
    nowWallMs: () => clock.wallMs(),
    routingSource: { routing },
    getRouting: async () => routing,
    recipients: new RecipientStore(context),
    campaigns: { get: async () => ({ settings }) },
    his: { indexMessages: async () => true, catchUp: async () => true, areDeceased: async () => [] },
    dialer: { queue },
    sms: {
      status: { health: 'ok' },
      queue,
      templates: [],
      findObstacle: (draft: SmsDraft) =>
        obstacle && textOf(draft).includes(obstacle[0]) ? obstacle[1] : undefined,
      preview: async () => {
        if (given.isInvalid) throw businessErrors.SMS_INVALID({ field: 'text', fix: '' });
      },
    },
  };
  await dispatch(parts as never, { id: 'c', settings, endsWallMs: null } as never);
  return { queued, port: store.port };
}

const CORRECTION = { content: { corrects: { location: '101' } } };
const AT_NIGHT = { ...CORRECTION, hour: 23, appointmentHour: 35 };
const PAUSES = { pausesOnHolidays: true };
const ON_HOLIDAY = { holiday: 1, settings: PAUSES };

cases(
  'the hours for which a message may wait in its outbox',
  async (given: Given, t) => (await run(given, t)).queued.map(({ validMs }) => validMs / HOUR_MS),
  [
    ['end when the quiet hours begin', {}, [9]],
    ['end with the appointment', { appointmentHour: 14 }, [2]],
    ['end when a holiday begins', { holiday: 2, settings: { ...PAUSES, quietFrom: undefined } }, [12]],
    ['are none for a reminder at night', { hour: 23, appointmentHour: 35 }, []],
    ['are none for a reminder on a holiday', ON_HOLIDAY, []],
    ['ignore a holiday unless the campaign pauses', { holiday: 1 }, [9]],
    ["ignore another day's holiday", { holiday: 3, settings: PAUSES }, [9]],
    ['include the night for a correction up to three hours after it', AT_NIGHT, [12]],
    ['do not for a later appointment', { ...AT_NIGHT, appointmentHour: 35.01 }, []],
    ["do so for a list's correction", { ...AT_NIGHT, settings: { kind: 'list' } }, [12]],
    ['do not for a follow-up', { ...AT_NIGHT, settings: { kind: 'followUp' } }, []],
    ['do not for a call', { ...AT_NIGHT, channel: 'call' }, []],
    [
      'do not for a correction that is not due',
      { ...AT_NIGHT, row: { due_wall_ms: MIDNIGHT_MS + 24 * HOUR_MS } },
      [],
    ],
    ['do not for one that is queued', { ...AT_NIGHT, row: { state: 'queued' } }, []],
    ['include a holiday for any correction', { ...CORRECTION, ...ON_HOLIDAY, appointmentHour: 99 }, [24]],
    [
      "do not include a holiday's night for a later appointment",
      { ...AT_NIGHT, ...ON_HOLIDAY, appointmentHour: 99 },
      [],
    ],
    [
      "include the night and a holiday for a clinic cancellation's SMS",
      { hour: 23, holiday: 1, settings: { ...PAUSES, kind: 'clinic' } },
      [0.5],
    ],
    ['do not for its call', { hour: 23, channel: 'call', settings: { kind: 'clinic' } }, []],
  ],
);

const CORRECTED = '预约信息有变更，请以本次通知为准：到302';

cases(
  'a due SMS',
  async (given: Given, t) => {
    const { queued, port } = await run(given, t);
    return [
      ...queued.flatMap(({ messages }) => messages.map(textOf)),
      ...(await readLines(port, "SELECT channel, state, result FROM campaign_recipients WHERE result <> ''")),
    ];
  },
  [
    ["has the campaign's text", {}, ['到302']],
    ['waits while the connection cannot carry it', { obstacle: ['到', 'noReplies'] }, []],
    ['says that it is a correction', CORRECTION, [CORRECTED]],
    [
      'is never the plain reminder, even if only that is approved',
      { ...CORRECTION, obstacle: ['变更', 'noTemplate'] },
      [CORRECTED],
    ],
    ['fails if it is invalid', { isInvalid: true }, ['sms failed invalidMessage']],
    [
      'of a clinic cancellation moves on to a call instead of waiting',
      { settings: { kind: 'clinic' }, obstacle: ['到', 'noTemplate'], isInvalid: true },
      ['call waiting undelivered'],
    ],
  ],
);

const ASKS = { settings: { asksAnswer: true } };

cases(
  'the keys that a call accepts',
  async (given: Given, t) =>
    (await run({ channel: 'call', ...given }, t)).queued.flatMap(({ calls }) =>
      calls.map(({ keys }) => keys),
    ),
  [
    ['are none without a question', {}, ['']],
    ['confirm or cancel', ASKS, ['12']],
    [
      'are none for an appointment that is cancelled',
      { ...ASKS, content: { ...CORRECTION.content, isCancellation: true } },
      [''],
    ],
    ['acknowledge a clinic cancellation', { settings: { kind: 'clinic' } }, ['12']],
    [
      'do not wait for a blocked SMS',
      { settings: { channels: ['sms', 'call'] }, obstacle: ['到', 'noReplies'] },
      [''],
    ],
  ],
);
