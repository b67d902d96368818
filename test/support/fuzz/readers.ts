/** Every reader of text that comes from outside, for reader-growth.test.ts. Add a new reader here. */
import type { Pdu } from 'smpp';
import { withoutAttachments } from '#appliance/business/base/hl7/attachments.js';
import { decodeMessage } from '#appliance/business/base/hl7/charset.js';
import { Hl7Error } from '#appliance/business/base/hl7/message.js';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { receiptTextOf } from '#appliance/business/base/smpp/smpp-text.js';
import { readReply } from '#appliance/business/channels/campaigns/replies/read-reply.js';
import { maskProof } from '#appliance/business/channels/chat/chat-identity.js';
import { ONLY_CHINESE } from '#appliance/business/channels/chat/patient-chats.js';
import { readSpokenAnswer } from '#appliance/business/channels/programmes/call/model/read-spoken-answer.js';
import { reportsNothing } from '#appliance/business/channels/programmes/model/free-text.js';
import { decideUrgency } from '#appliance/business/channels/inbox/plan-urgency.js';
import { ACKNOWLEDGEMENT, CALLBACK_REQUEST } from '#appliance/business/channels/inbox/sms-conversations.js';
import { readField } from '#appliance/business/channels/sms/providers/smpp.js';
import { asksForReply } from '#appliance/business/channels/sms/model/abilities.js';
import { findFinalStatus } from '#appliance/business/channels/sms/gateways/sms-gateway.js';
import { findOptOut } from '#appliance/business/channels/sms/opt-out-replies.js';
import { hideConsentLinks } from '#appliance/business/channels/sms/sms-history.js';
import type { World } from '#appliance/business/patients/assistant/model/dialogue-types.js';
import { findMention, listPublic } from '#appliance/business/telephony/phone-book/model/listings.js';
import { advance, openDialogue } from '#appliance/business/patients/assistant/model/dialogue.js';
import { parseJsonMessage } from '#appliance/business/patients/connectors/mapped/json.js';
import { findText } from '#appliance/business/patients/connectors/mapped/sql/column-text.js';
import { findPhoneField } from '#cluster/base/written-phones.js';
import { findDailyHours, findWrittenTime } from '#cluster/base/written-time.js';
import { parseXml, selectTexts } from '#appliance/business/patients/connectors/mapped/xml.js';
import { HisError } from '#appliance/business/patients/connectors/his-adapter.js';
import { readEvents } from '#appliance/business/patients/connectors/hl7/read-events.js';
import { removeIdentifiers } from '#appliance/business/patients/insights/model/remove-identifiers.js';
import { maskProofs } from '#appliance/business/patients/models/model/mask-proofs.js';
import { answerSameMedia, completeAnswer } from '#appliance/call-control/media/sdp/answers.js';
import { withAgreedCodec, withOfferedEvents } from '#appliance/call-control/media/sdp/codecs.js';
import { needsConversion } from '#appliance/call-control/media/sdp/conversion.js';
import { asLaterOffer, withOrigin } from '#appliance/call-control/media/sdp/dialog.js';
import { forRelay, isHold } from '#appliance/call-control/media/sdp/direction.js';
import { findEndpoint } from '#appliance/call-control/media/sdp/endpoint.js';
import { findKeyInUse, hasKey, withKeyFor, withoutKeysOf } from '#appliance/call-control/media/sdp/srtp.js';
import * as sip from '#appliance/call-control/signalling/sip-values.js';
import { clientKeyOf } from '#appliance/public/admission.js';
import { findAudioEndpoint, moveSdp } from '#appliance/sip-engine/engine/line-gateway.js';
import { canonicalText } from '#appliance/sip-engine/message/canonical-text.js';
import { checkMessage } from '#appliance/sip-engine/message/check-message.js';
import { parseSipMessage } from '#appliance/sip-engine/message/parse-sip-message.js';
import { EchoFilter, removeRepetitions } from '#appliance/speech/model/clean-text.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { findDate, findResidentId, splitPhones } from '#cluster/base/written-text.js';
import { diagnoseHangUp, diagnoseRefusal } from '#cluster/schema/diagnosis.js';
import { decideCampus } from '#cluster/rules/appointments/model/campuses.js';
import { readCampus } from '#cluster/rules/assistant/model/read-campus.js';
import { CAMPUSES } from '#test/support/his/campuses.js';
import { understandReply } from '#cluster/rules/assistant/model/understand-reply.js';
import {
  maskMessages,
  requestsPrivacy,
} from '#appliance/business/telephony/sip-traces/model/mask-messages.js';
import { redactMessage } from '#appliance/sip-engine/observability/redact-message.js';
import { readCallee, withoutHarmlessWords } from '#cluster/rules/callees/model/read-callee.js';
import { findAnswer, indexArticle } from '#cluster/rules/knowledge/model/find-answer.js';
import { SAMPLE_ARTICLES } from '#cluster/rules/knowledge/model/sample-articles.js';
import { matchAllWords, matchSubject } from '#cluster/rules/knowledge/model/search-terms.js';
import { readFormValues } from '#cluster/rules/surveys/form.js';
import { classify } from '#cluster/rules/triage/model/classify.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { cellReader } from '#cluster/tabular/read-cell.js';
import { readTables } from '#cluster/tabular/read-tables.js';
import { hl7, line, obr, obx, pid } from '../his/hl7-text.js';
import { CALL_QUESTIONS } from '../speech/call-questions.js';
import { findSpokenDigits, findSpokenKey } from '#cluster/rules/speech/model/spoken-keys.js';
import { readAllAsApplication } from '../sip-corpus/drachtio-srf-reader.js';
import { SHIPPED_POLICY } from '../triage/triage-model.js';

export interface Reader {
  readonly read: (text: string) => unknown;
  /** Ordinary inputs. The patterns that they reach supply the words. */
  readonly samples: readonly string[];
  /** The longest input that the reader is given, and each length above which a part of it stops reading. */
  readonly lengths: readonly number[];
  /** Whether a repetition must stand inside a sample to be read. */
  readonly isMessage?: boolean;
}

const { readings } = SHIPPED_POLICY;
const TODAY = '2027-01-04';
const NOW_WALL_MS = Date.parse(TODAY);
const WORLD: World = { today: TODAY, clinics: [], services: ['book', 'cancel'], isKeysOnly: false };
const ARTICLES = SAMPLE_ARTICLES.map(indexArticle);
const ECHOES = new EchoFilter(readings);
const DIALECT = { timestamps: new Timestamps('Asia/Shanghai'), assigningAuthority: undefined };
/** An administrator's phrases are never patterns, but they may look like them, and overlap each other. */
const PHRASES = [
  '(a+)+$',
  '(.*)*好',
  ...[2, 3, 5, 8, 20].flatMap((count) => ['好'.repeat(count), 'a '.repeat(count)]),
];
const OWN_RULES = [
  { id: 'own', keywords: PHRASES, exceptions: ['好好好好'], action: { kind: 'emergency' } },
] as const;

const SDP = `v=0
o=- 1 1 IN IP4 192.0.2.1
c=IN IP4 192.0.2.1
m=audio 4000 RTP/SAVP 8 101
a=rtpmap:101 telephone-event/8000
a=fmtp:101 0-15
a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:${'A'.repeat(40)}
a=sendrecv
`.replaceAll('\n', '\r\n');
const INVITE = `INVITE sip:120@host;user=phone SIP/2.0
Via: SIP/2.0/UDP peer:5060;branch=z9hG4bK1
From: "A b" <sip:139@peer;a=b?c=d>;tag=1
To: <sip:120@host>
Call-ID: 1@peer
CSeq: 1 INVITE
Contact: c <sip:139@[::1]>;q=1
Record-Route: <sip:proxy;lr>
P-Asserted-Identity: <tel:139>
Refer-To: <sip:1@host?Replaces=a>
Authorization: Digest username="a", nc=1
Supported: timer, 100rel

`.replaceAll('\n', '\r\n');
const PATIENT = pid('7^^^H^MR', '赵^东', { 7: '19800203', 8: 'M', 13: '13911110000', 19: '110101800203001' });

const prose = (lengths: readonly number[], samples: string, read: Reader['read']): Reader => ({
  lengths,
  samples: samples.split('|'),
  read,
});

/** A refusal is a result like any other. */
function message(lengths: readonly number[], samples: readonly string[], read: Reader['read']): Reader {
  const readOrRefuse = (text: string): unknown => {
    try {
      return read(text);
    } catch (error) {
      const isRefusal = error instanceof Hl7Error || error instanceof HisError || isOperatingError(error);
      if (isRefusal && !samples.includes(text)) return error;
      throw error;
    }
  };
  return { lengths, samples, read: readOrRefuse, isMessage: true };
}

function converse(text: string): unknown {
  const context = { today: TODAY, doctors: ['陈明', '周平'], choices: ['1月5日 08:00 陈明', '骨科'] };
  const understanding = understandReply(
    text,
    { ...context, confirming: 'cancel', open: 'cancel' },
    { readings },
  );
  const heard = {
    kind: 'utterance',
    text,
    understanding,
    places: [],
    isClearYes: false,
    isEarly: false,
  } as const;
  const state = openDialogue('1', WORLD);
  return (['request', 'identify', 'offer', 'confirm'] as const).map((step) =>
    advance({ ...state, question: { ...state.question, step } }, heard, WORLD),
  );
}

export const READERS: Readonly<Record<string, Reader>> = {
  'the phone book': prose(
    [75, 300],
    '请帮我转一下病案室的联系电话是多少|what is the phone number of ward 3 please',
    (text) => findMention(text, listPublic([{ name: '病案室', number: '6301', isPublic: true }])),
  ),
  'replies to reminders': prose([100, 2000], '谢谢|取消预约|选a|别的', readReply),
  'requests for a reply': prose([2000], '确认请回复1|请勿回复，退订回TD', asksForReply),
  'opt-outs': prose([2000], 'TD|别再发了，我的号呢', findOptOut),
  'the inbox': prose([30, 2000], '不急|是的|很急吗|按错了', (text) => [
    decideUrgency({ isAttended: false, suspicion: 'cleared', emergencyWallMs: null }, 'routine', text),
    [ACKNOWLEDGEMENT, CALLBACK_REQUEST, ONLY_CHINESE].map((pattern) => pattern.test(text)),
    hideConsentLinks(text),
  ]),
  'spoken keys': prose([500], '我按二|一九八零年五月十七日', (text) => [
    findSpokenKey(text),
    findSpokenDigits(text, 2027),
  ]),
  'remarks of callees': prose([100, 500], '我是他的|他已经不|别再给我，请在提示音', readCallee),
  'spoken answers': prose([100, 500], '嗯那个比较满意的|一百三十五点五', (text) =>
    Object.values(CALL_QUESTIONS).map((question) => readSpokenAnswer(question, { text }, readings)),
  ),
  'harmless words of a callee': prose(
    [500],
    '没有头晕也不头痛|过半个小时再打吧|我爸刚出去了',
    withoutHarmlessWords,
  ),
  'phone fields': prose([500], '010-65123456-801/|(010) 6512 3456 转 12 ', findPhoneField),
  'opening hours': prose([200], '上午8:00-12:00 ', findDailyHours),
  'follow-up answers': prose([1000], '都很好，谢谢', reportsNothing),
  triage: prose(
    [60, 1000],
    '胸痛|没有胸痛|我爸昨天晕倒了，现在好了吗|怀孕流血|孩子发烧40度|请问怎么挂号|no chest pain |he cannot breathe, ',
    (text) => triage(SHIPPED_POLICY, text),
  ),
  "an administrator's phrases": prose([2000], '好好|没有好好|a a ', (text) =>
    classify(OWN_RULES, text, readings),
  ),
  'the assistant': prose(
    [50, 300],
    '好的|第二个|给我妈挂下周三上午十点陈明医生的号|不要周平|周二或周四十点以后不行，能退吗|头疼|孩子三岁肚子疼|往后推两天|book dr chen next monday at 3 pm ',
    converse,
  ),
  campuses: prose(
    [50, 300],
    '不要东院区|改到本部，|西院区周六有哪些医生|南湖院区门诊楼|not the east campus ',
    (text) => [
      readCampus(text, CAMPUSES.campuses, { today: '2027-01-04' }),
      decideCampus({ location: text }, CAMPUSES),
    ],
  ),
  'knowledge search': prose([400, 1000], '医院怎么停车|what are the visiting hours ', (text) => [
    findAnswer(text, ARTICLES, {}),
    matchAllWords(text),
    matchSubject(text),
  ]),
  'identity answers': prose([1000], '1980年2月3日|生日是八零年|13911110000|hello', (text) =>
    maskProof({ step: 'phone' }, text, NOW_WALL_MS),
  ),
  'dates and numbers': prose([500, 8000], '1980/2/3|010-65123456转12', (text) =>
    [findDate, findResidentId, splitPhones].map((read) => read(text)),
  ),
  'the redaction of questions': prose([240], '我叫王明，住在幸福路1号|can Tom visit ', removeIdentifiers),
  'the redaction for models': prose([2000], '生日是1980年2月3日', maskProofs),
  transcripts: prose([1000], '胸痛请按一|press one ', (text) => [
    ECHOES.remove(text),
    removeRepetitions(text),
  ]),
  'web forms and proxy headers': message([16_000], ['q0=1&q1=%41+b', '192.0.2.1:1, [::ffff:1]'], (text) => [
    readFormValues(text),
    clientKeyOf('127.0.0.1', text, ['127.0.0.1']),
  ]),
  'SIP messages': message([1900, 3900, 64_000], [INVITE], (text) => {
    const parsed = parseSipMessage(Buffer.from(text));
    if (parsed.kind === 'message' && checkMessage(parsed.message).kind === 'good')
      return readAllAsApplication(canonicalText(parsed.message));
    if (text === INVITE) throw new Error('the sample is refused');
    return undefined;
  }),
  'SIP header values': prose([4096], '"a" <sip:139@peer:1?Replaces=a>;q=1,|<tel:1>|sip::|\\"', (text) => [
    sip.readInviteHeaders(text, () => text),
    [sip.redirectsIn, sip.authenticatedUser, sip.replacedBy, sip.routeIn].map((read) => read(text)),
    sip.grantedSeconds({ has: () => true, get: () => text }, 'sip:139@peer:1', 600),
  ]),
  'SIP failure texts': prose([4096], 'Q.850;cause=1;text="a"|399 a "|auth ', (text) => [
    diagnoseRefusal({ method: 'INVITE', status: 403, text }),
    diagnoseHangUp({ text }),
  ]),
  'SIP bodies': prose([64_000], 'Signal=1|--a\r\nv=0\r\n', (text) =>
    [sip.isUnreadable, sip.dtmfDigitOfInfo, sip.dtmfDurationMsOfInfo].map((read) => read(text)),
  ),
  'SIP trace': message([8192], [`${INVITE.trimEnd()}\r\nc: application/sdp\r\n\r\n${SDP}`], (raw) => {
    const text = redactMessage(raw);
    return [requestsPrivacy(text), maskMessages([{ text }], 'middle')];
  }),
  SDP: message([19_000], [SDP], (text) => [
    [findEndpoint, findAudioEndpoint, isHold, forRelay].map((read) => read(text)),
    answerSameMedia(SDP, text, text),
    moveSdp(text, ['192.0.2.1'], '192.0.2.2', 2),
    [
      withOrigin,
      asLaterOffer,
      needsConversion,
      findKeyInUse,
      hasKey,
      withKeyFor,
      withoutKeysOf,
      withOfferedEvents,
      withAgreedCodec,
      completeAnswer,
    ].map((read) => read(text, text)),
  ]),
  HL7: message(
    [16_000],
    [
      hl7(
        1,
        'ADT^A03',
        PATIENT,
        line('PV1', { 2: 'I', 3: 'W^1', 19: 'V1', 45: '202503011000' }),
        'DG1|1||I10^高血压',
        '',
      ),
      hl7(
        1,
        'ORU^R01',
        pid('7'),
        obr('F'),
        obx('K', '6.8\\X41\\', 'F', { 7: '3-5', 8: 'H' }),
        'NTE|1||note',
        '',
      ),
      hl7(
        1,
        'SIU^S12',
        'SCH|P9',
        line('TQ1', { 7: '209901020930' }),
        pid('7'),
        'AIL|1||C^心内科',
        'AIP|1||D^陈明',
        '',
      ),
    ],
    (text) => readEvents(decodeMessage(withoutAttachments(Buffer.from(text)), 'utf-8'), DIALECT, NOW_WALL_MS),
  ),
  SMPP: message([64_000], ['id:1 stat:DELIVRD text:a@'], (text) => {
    const receipt = receiptTextOf({ message_payload: { message: text } } as Pdu);
    return [readField(receipt, 'id'), findFinalStatus(readField(receipt, 'stat'))];
  }),
  'times of a HIS': prose([80], '2027-01-02 下午2:00-5:00|2027-01-02T08:00:00+08:00', (text) =>
    findWrittenTime(text, 'Asia/Shanghai'),
  ),
  'a database column': prose([8000], 'José ²â¼× È~|È~', (text) => findText(text, { charset: 'gb18030' })),
  'an imported CSV file': message([8000], ['sep=,\na,"b ""c"" d",="01"\n'], (text) =>
    readTables(Buffer.from(text).toString('base64')),
  ),
  'an imported cell': prose(
    [4000],
    '总机、药房 / a|1.39E+10',
    cellReader({ title: { en: '', zh: '' }, choices: [] }, { type: 'array' }),
  ),
  'JSON of a HIS': message([16_000], ['{"id":1234567890123456789,"name":"a\\"b"}'], parseJsonMessage),
  XML: message(
    [16_000],
    ['<?xml version="1.0"?><s:a xmlns:s="u"><!-- c --><b id="1">x &amp; y</b><c/><![CDATA[z]]></s:a>'],
    (text) => selectTexts('//b', parseXml(text)),
  ),
};

/** The test must find each of these. */
export const PLANTED_READERS: Readonly<Record<string, Reader>> = {
  'an exponential pattern that is composed of harmless words': prose([100], '别的', (text) =>
    new RegExp(`^(?:${['多谢您?', '请', '您早', '早'].join('|')})*$`).test(text),
  ),
  'a quadratic pattern': prose([64_000], 'other', (text) => /(?:ref-)+\d/.test(text)),
  'a quadratic loop': message([24_000], ['a'], (text) =>
    Array.from(text, (_, at) => text.slice(at).split('').length),
  ),
};
