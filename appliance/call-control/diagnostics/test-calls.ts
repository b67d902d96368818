/**
 * Test calls that verify the emergency path: out over a trunk to one of our own numbers and back in, with a tone
 * checked in both directions. They ring no seat, take no queue position and write no CDR.
 *
 *     dial ──INVITE──► carrier ──INVITE──► this node or its partner answers with a second tone
 *      │                                        │
 *      └─ second tone heard? ◄───── media ────► first tone heard? ──► reported to the dialling node
 *
 * The returning call is recognised by its signed mark. If the carrier has removed that, it is recognised by the tested
 * number and our own caller ID while the test runs. Neither alone ends a call: one that stays on the line without both
 * the mark and our tone is a real caller, and is routed normally (`onUnknownCaller`).
 *
 * A PBX or carrier may also replace the caller ID. Until a test has passed, any other call to the number therefore waits
 * unanswered for a second, while the test is hung up. The test is then repeated, and expects that call's caller ID.
 * A call that ended during the wait was a real caller (`onMissedCaller`), unless the repeated test suggests otherwise.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { normaliseNumber, type NumberPlan } from '#cluster/base/telephone-number.js';
import type { Telephony, TelephonyTrunk } from '#cluster/schema/telephony.js';
import { makeTestCallKey } from '#firmware-config/secrets/telephony-secrets.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { Credentials, IncomingCall, SignallingPort } from '../ports/signalling-port.js';
import { applianceErrors } from '../errors.js';
import type { LegClaims, LegOwner } from '../calls/leg-router.js';
import { shiftTimestamps } from '../calls/model/clock-offset.js';
import type { RoutingConfig } from '../routing/model/routing-types.js';
import { routeOverTrunk } from '../routing/destination-resolver.js';
import type { Peer } from '../routing/model/peer.js';
import { TestMarks } from './test-marks.js';

/** How far the test call got. */
export type TestOutcome =
  | 'ok'
  /** The INVITE timed out or was rejected (see `status`). */
  | 'notAnswered'
  /** The call was answered but did not come back to us. */
  | 'notReturned'
  /** The call came back, but the outgoing tone was not heard at the far end. */
  | 'silentIn'
  /** The returned tone was not heard. */
  | 'silentOut'
  /** The local rtpengine or network failed, or the partner did not respond. */
  | 'notSent';

export interface TestCallStatus {
  readonly number: string;
  readonly trunkId: string;
  /** Undefined if not tested yet. */
  readonly outcome: TestOutcome | undefined;
  /** The SIP status of the failure; undefined if the call was answered. */
  readonly status: number | undefined;
  /** Milliseconds from the INVITE until the call came back. */
  readonly returnedMs: number | undefined;
  readonly atWallMs: number | undefined;
  readonly failuresInARow: number;
  /** The earliest time for the next test. */
  readonly dueWallMs: number;
  /** The caller ID with which the test last came back without its mark. */
  readonly returnsAs?: string | undefined;
}

export interface ListedTest extends TestCallStatus {
  /**
   * Whether the configured test calls are not being made. Of the two nodes, the one that tested last is authoritative.
   */
  readonly isOverdue: boolean;
}

/** Announces a running test to a node on which the call may come back. */
export interface TestNotice {
  /** The test's mark. */
  readonly testId: string;
  readonly number: string;
  readonly callerId: string;
  /** Another caller ID that the returning call may have. */
  readonly returnsAs?: string | undefined;
  /** The caller ID that earlier tests had, while this one expects a new one. */
  readonly returnedAs?: string | undefined;
  /** Whether it is unknown how the test comes back, so that any call to the number may be it. */
  readonly isUnproven?: boolean | undefined;
  /** How long the notice is valid; 0 means that the test has ended. */
  readonly forMs: number;
}

/** The progress of the returned call. */
export interface TestReturn {
  readonly testId: string;
  /** `unknown` reports an unrecognised call during an unproven test. */
  readonly state: 'returned' | 'heard' | 'silent' | 'unknown';
  /** The caller ID of a call without the mark. */
  readonly callerId?: string | undefined;
}

/** The end of a test, as sent to the partner. */
export interface TestResult {
  readonly status: TestCallStatus;
  /** The caller IDs of the unrecognised calls that may have been the test itself. */
  readonly ownCallerIds?: readonly string[];
}

/** An RTP endpoint that sends and detects tones (media/tone-party.ts). */
export interface TonePartyPort {
  readonly sdp: string;
  sendToneTo(sdp: string): void;
  hears(hz: number): boolean;
  close(): void;
}

export interface TestCallsOptions {
  readonly telephony: Telephony;
  readonly routing: () => RoutingConfig;
  readonly legs: LegClaims;
  readonly media: Pick<MediaPort, 'offerFrom' | 'joinTo' | 'close'>;
  readonly signalling: Pick<SignallingPort, 'answer' | 'answerWithOffer' | 'call' | 'end'>;
  readonly openParty: (hz: number) => Promise<TonePartyPort>;
  /** Returns the service address that this node calls from. */
  readonly localAddress: () => string | undefined;
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  readonly nextCallId: () => string;
  readonly newMediaCallId: (callId: string) => string;
  readonly sendToPartner: (
    message:
      | ({ kind: 'testNotice' } & TestNotice)
      | ({ kind: 'testReturn' } & TestReturn)
      | ({ kind: 'testResult' } & TestResult),
  ) => void;
  /** Waits until the partner has handled what was sent; false if it may receive calls but does not respond. */
  readonly flushPartner: () => Promise<boolean>;
  /**
   * Called when the call turns out to be a real caller, who must be served.
   * @param isAnswered Whether the INVITE has already been answered.
   */
  readonly onUnknownCaller: (incoming: IncomingCall, peer: Peer, isAnswered: boolean) => void;
  /** Called for a real caller who hung up while a test kept the call waiting, and who must be called back. */
  readonly onMissedCaller: (incoming: IncomingCall, peer: Peer) => void;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

interface Notice extends TestNotice {
  readonly untilMs: number;
  readonly isOfPartner: boolean;
}

/** An incoming call that appears to be a test call. */
interface Candidate {
  readonly testId: string;
  readonly isMarked: boolean;
}

type TrunkPeer = Extract<Peer, { readonly kind: 'trunk' }>;

type Expected = Pick<TestNotice, 'returnsAs' | 'returnedAs' | 'isUnproven'>;

interface DialResult extends Pick<TestCallStatus, 'status' | 'returnedMs' | 'returnsAs'> {
  readonly outcome: TestOutcome;
  /** The caller ID of the unrecognised call for which the test was hung up. */
  readonly unknownCaller?: string;
}

const EXTERNAL_NUMBER = /^\+\d+$/;
const OUT_HZ = 750;
const BACK_HZ = 1150;
const ANSWER_TIMEOUT_MS = 5000;
/** Covers the wait for the partner and the wait for the answer. */
const NOTICE_MS = 2000 + ANSWER_TIMEOUT_MS;
const TONE_TIMEOUT_MS = 2500;
/** An answered test call is hung up within this time. A call that lasts longer is a real caller. */
const HANGUP_TIMEOUT_MS = TONE_TIMEOUT_MS + 1500;
/** A marked call is almost certainly a test, so it gets the whole time that the dialling node may take. */
const MARKED_TIMEOUT_MS = ANSWER_TIMEOUT_MS + TONE_TIMEOUT_MS;
/** The time for a hang-up to pass through the carrier. The SIP engine's fallback would take the call after 2 s. */
const UNKNOWN_CALL_WAIT_MS = 1000;
/** The longest that a repeated test takes. Without a result by then, its node has failed. */
const RESULT_TIMEOUT_MS = NOTICE_MS + TONE_TIMEOUT_MS + 2500;
const POLL_INTERVAL_MS = 50;

/** A test is overdue after this many intervals. */
const PERIODS_MAX = 3;

export class TestCalls {
  readonly #options: TestCallsOptions;
  readonly #log: Log;
  readonly #marks: TestMarks;
  readonly #statuses = new Map<string, TestCallStatus>();
  readonly #notices = new Map<string, Notice>();
  readonly #returns = new Map<string, TestReturn>();
  /** The unrecognised caller ID that the previous test of each number and trunk has met. */
  readonly #unknownCallers = new Map<string, string | undefined>();
  #lastResult: TestResult | undefined;
  #isRunning = false;
  #startedWallMs: number;

  constructor(options: TestCallsOptions) {
    this.#options = options;
    this.#log = options.log.child({ part: 'testCalls' });
    this.#marks = new TestMarks(makeTestCallKey(options.telephony), options.clock, options.rng);
    this.#startedWallMs = options.clock.wallMs();
  }

  /**
   * Lists one test per trunk for each externally dialable emergency number. Prefix rules are skipped because they
   * cannot be dialled.
   */
  list(): readonly ListedTest[] {
    const { telephony, routing, clock } = this.#options;
    const everyMs = telephony.testCallsEverySeconds * 1000;
    const isOverdue = ({ atWallMs = this.#startedWallMs }: TestCallStatus): boolean =>
      everyMs > 0 && clock.wallMs() - atWallMs > PERIODS_MAX * everyMs;
    const numbers = routing().numbers.filter(
      ({ isEmergency, number }) => isEmergency && EXTERNAL_NUMBER.test(number),
    );
    return numbers.flatMap(({ number }) =>
      telephony.trunks.map(({ id: trunkId }) => {
        const status = this.#statusOf(number, trunkId);
        return { ...status, isOverdue: isOverdue(status) };
      }),
    );
  }

  /**
   * Runs a test. Only one can run at a time.
   * @throws CALLS_BAD_COMMAND for an unknown number or trunk, or CALLS_TEST_IN_PROGRESS if another test is running.
   */
  async run(number: string, trunkId: string): Promise<TestCallStatus> {
    const trunk = this.#options.telephony.trunks.find(({ id }) => id === trunkId);
    if (trunk === undefined || !this.list().some((one) => one.number === number))
      throw applianceErrors.CALLS_BAD_COMMAND({
        field: trunk === undefined ? 'trunk' : 'number',
        problem: 'it is not configured for test calls',
        fix: 'Choose a number and a trunk from the list of test calls.',
      });
    return this.#runAlone(() => this.#test(number, trunk));
  }

  /**
   * Tests whether the carrier delivers ordinary calls to this site. An emergency number would not show that, because a
   * fenced or standby site accepts it.
   * @param trunkId Defaults to the first trunk.
   * @throws CALLS_BAD_COMMAND for an unknown trunk, or CALLS_TEST_IN_PROGRESS if another test is running.
   */
  async runToSite(
    trunkId: string | undefined,
  ): Promise<DialResult & Pick<TestCallStatus, 'number' | 'trunkId'>> {
    const { telephony, routing } = this.#options;
    const trunk = telephony.trunks.find(({ id }) => trunkId === undefined || id === trunkId);
    if (trunk === undefined)
      throw applianceErrors.CALLS_BAD_COMMAND({
        field: 'trunk',
        problem: 'it is not configured',
        fix: 'Use the ID of a configured trunk.',
      });
    const { numbers } = routing();
    const ordinary = numbers.find(({ isEmergency, number }) => !isEmergency && EXTERNAL_NUMBER.test(number));
    const number =
      ordinary?.number ?? normaliseNumber(trunk.callerId, routing().numberPlan) ?? trunk.callerId;
    const result = { number, trunkId: trunk.id, ...(await this.#runAlone(() => this.#dial(number, trunk))) };
    this.#log[result.outcome === 'ok' ? 'info' : 'warn'](result, 'test call to this site');
    return result;
  }

  async #runAlone<Result>(test: () => Promise<Result>): Promise<Result> {
    if (this.#isRunning) throw applianceErrors.CALLS_TEST_IN_PROGRESS({});
    this.#isRunning = true;
    try {
      return await test();
    } finally {
      this.#isRunning = false;
    }
  }

  onClockSet(byMs: number): void {
    this.#startedWallMs += byMs;
    for (const [key, status] of this.#statuses) this.#statuses.set(key, shiftTimestamps(status, byMs));
  }

  /** Records a test that the partner has started or ended. */
  onNotice(notice: TestNotice): void {
    this.#keepNotice(notice, true);
  }

  /** Records the progress of a call that came back on the partner. */
  onReturn(report: TestReturn): void {
    // A real caller who arrives later must not undo the result.
    const known = this.#returns.get(report.testId)?.state;
    const isOutdated = known === 'heard' || (known === 'returned' && report.state === 'unknown');
    if (known !== undefined && !isOutdated) this.#returns.set(report.testId, report);
  }

  /** The results from both nodes. The partner resends them to the next process after a restart. */
  get results(): readonly TestCallStatus[] {
    return [...this.#statuses.values()];
  }

  /** Stores a result from the partner if it is newer. */
  onResult(result: TestResult): void {
    const { number, trunkId, atWallMs = 0 } = result.status;
    if (atWallMs > (this.#statusOf(number, trunkId).atWallMs ?? 0)) this.#keepResult(result);
  }

  /**
   * Handles the call if it is a returning test call.
   * @returns Whether it was claimed and needs no further routing.
   */
  claims(incoming: IncomingCall, peer: Peer): boolean {
    if (peer.kind !== 'trunk') return false;
    const candidate = this.#identify(incoming);
    if (candidate !== undefined) {
      void this.#screen(candidate, incoming, peer);
      return true;
    }
    const unproven = this.#findNotice(incoming, ({ isUnproven }) => isUnproven === true);
    if (unproven !== undefined) void this.#awaitHangUp(unproven.testId, incoming, peer);
    return unproven !== undefined;
  }

  /** Whether a call carries a valid mark. Each mark is accepted only once. */
  acceptsMark({ testMark, dialled }: IncomingCall): boolean {
    if (testMark === undefined) return false;
    const { numberPlan } = this.#options.routing();
    return this.#marks.accept(testMark, normaliseNumber(dialled, numberPlan) ?? dialled);
  }

  #identify(incoming: IncomingCall): Candidate | undefined {
    const { numberPlan } = this.#options.routing();
    const { testMark } = incoming;
    if (testMark !== undefined && this.acceptsMark(incoming)) {
      this.#notices.delete(testMark);
      return { testId: testMark, isMarked: true };
    }
    const notice = this.#findNotice(incoming, (one) => expectsCaller(one, incoming, numberPlan));
    return notice && { testId: notice.testId, isMarked: false };
  }

  /** Finds a running test of the dialled number. */
  #findNotice({ dialled }: IncomingCall, fits: (notice: Notice) => boolean): Notice | undefined {
    const { clock, routing } = this.#options;
    const nowMs = clock.monotonicMs();
    // Check the newest first, because a partner that failed during a test never withdraws its notice.
    return [...this.#notices.values()].findLast(
      (one) =>
        one.untilMs >= nowMs && one.number === normaliseNumber(dialled, routing().numberPlan) && fits(one),
    );
  }

  /** Has the test hung up. A call that stays is routed normally; one that ends too may have been the test. */
  async #awaitHangUp(testId: string, incoming: IncomingCall, peer: TrunkPeer): Promise<void> {
    const ended = this.#listen(incoming.legId);
    const earlier = this.#lastResult;
    this.#reportReturn({ testId, state: 'unknown', callerId: incoming.claimedNumber });
    await this.#until(ended.isOver, UNKNOWN_CALL_WAIT_MS);
    ended.stop();
    if (!ended.isOver()) {
      this.#options.onUnknownCaller(incoming, peer, false);
      return;
    }
    const hasResult = await this.#until(() => this.#lastResult !== earlier, RESULT_TIMEOUT_MS);
    const wasTest = hasResult && this.#lastResult?.ownCallerIds?.includes(incoming.claimedNumber) === true;
    if (!wasTest) this.#options.onMissedCaller(incoming, peer);
  }

  #statusOf(number: string, trunkId: string): TestCallStatus {
    const known = this.#statuses.get(`${number} ${trunkId}`);
    const nothing = { outcome: undefined, status: undefined, returnedMs: undefined, atWallMs: undefined };
    return known ?? { number, trunkId, ...nothing, failuresInARow: 0, dueWallMs: 0 };
  }

  #keepResult(result: TestResult): void {
    const { status } = result;
    this.#statuses.set(`${status.number} ${status.trunkId}`, status);
    this.#lastResult = result;
  }

  async #test(number: string, trunk: TelephonyTrunk): Promise<TestCallStatus> {
    const { clock, telephony } = this.#options;
    const before = this.#statusOf(number, trunk.id);
    const isUnproven = before.outcome !== 'ok';
    const first = await this.#dial(number, trunk, { isUnproven, returnsAs: before.returnsAs });
    const dialled =
      first.unknownCaller === undefined
        ? first
        : await this.#dial(number, trunk, {
            isUnproven,
            returnsAs: first.unknownCaller,
            returnedAs: before.returnsAs,
          });
    const ownCallerIds = this.#findOwnCallerIds(`${number} ${trunk.id}`, first, dialled);
    const { outcome, status, returnedMs } = dialled;
    const failuresInARow = outcome === 'ok' ? 0 : before.failuresInARow + 1;
    const atWallMs = clock.wallMs();
    const dueWallMs = atWallMs + telephony.testCallsEverySeconds * 1000;
    const result = {
      number,
      trunkId: trunk.id,
      outcome,
      status,
      returnedMs,
      atWallMs,
      failuresInARow,
      dueWallMs,
      returnsAs: outcome === 'ok' ? dialled.returnsAs : before.returnsAs,
    };
    this.#keepResult({ status: result, ownCallerIds });
    this.#options.sendToPartner({ kind: 'testResult', status: result, ownCallerIds });
    this.#log[outcome === 'ok' ? 'info' : 'warn'](result, 'test call');
    return result;
  }

  /** Decides which unrecognised calls of a test and its repetition may have been the test itself. */
  #findOwnCallerIds(key: string, first: DialResult, repeated: DialResult): readonly string[] {
    // A caller ID that turns up in every test must not be called back every time.
    const previous = this.#unknownCallers.get(key);
    this.#unknownCallers.set(key, first.unknownCaller);
    // Two unrecognised calls in a row suggest a carrier that presents another caller ID each time.
    const varying = repeated.unknownCaller === undefined ? [] : [first.unknownCaller, repeated.unknownCaller];
    return [repeated.returnsAs, previous, ...varying].filter((callerId) => callerId !== undefined);
  }

  async #dial(number: string, trunk: TelephonyTrunk, expected: Expected = {}): Promise<DialResult> {
    const { clock, media, signalling, openParty, nextCallId, newMediaCallId, sendToPartner } = this.#options;
    const testId = this.#marks.create(number);
    const callId = nextCallId();
    const legId = `${callId}-0`;
    const mediaCallId = newMediaCallId(callId);
    const [own, far]: MediaLeg[] = ['tone', legId].map((legTag) => ({ mediaCallId, legTag }));
    let returnedMs: number | undefined;
    const notice = { testId, number, callerId: trunk.callerId, ...expected, forMs: NOTICE_MS };
    const party = await openParty(OUT_HZ).catch(() => undefined);
    if (party === undefined || own === undefined || far === undefined)
      return { outcome: 'notSent', status: undefined, returnedMs };
    const answered = this.#listen(legId);
    const returned = (): TestReturn => this.#returns.get(testId) ?? { testId, state: 'silent' };
    const isUnknown = (): boolean => returned().state === 'unknown';
    const giveUp = (): DialResult => {
      const unknownCaller = returned().callerId ?? '';
      return { outcome: 'notReturned', status: undefined, returnedMs: undefined, unknownCaller };
    };
    try {
      const offer = await media.offerFrom(own, party.sdp, legId, trunk.media);
      this.#returns.set(testId, { testId, state: 'silent' });
      this.#keepNotice(notice, false);
      sendToPartner({ kind: 'testNotice', ...notice });
      // Without its mark, a call that reached the partner before the notice would ring the emergency seats.
      if (!(await this.#options.flushPartner())) return { outcome: 'notSent', status: undefined, returnedMs };
      const startMs = clock.monotonicMs();
      signalling.call({ ...this.#routeTo(number, trunk, testId), legId, sdp: offer });
      await this.#until(() => answered.isSettled() || isUnknown(), ANSWER_TIMEOUT_MS);
      if (isUnknown()) return giveUp();
      const answer = answered.result();
      if (typeof answer === 'number')
        return { outcome: 'notAnswered', status: answer, returnedMs, returnsAs: returned().callerId };
      party.sendToneTo(await media.joinTo(own, party.sdp, far, answer, undefined));
      const isBack = await this.#until(() => {
        const { state } = returned();
        if (state !== 'silent') returnedMs ??= clock.monotonicMs() - startMs;
        return isUnknown() || (state === 'heard' && party.hears(BACK_HZ));
      }, TONE_TIMEOUT_MS);
      if (isUnknown()) return giveUp();
      const { state, callerId: returnsAs } = returned();
      if (isBack) return { outcome: 'ok', status: undefined, returnedMs, returnsAs };
      const outcome = state === 'silent' ? 'notReturned' : state === 'heard' ? 'silentOut' : 'silentIn';
      return { outcome, status: undefined, returnedMs, returnsAs };
    } catch (error) {
      this.#log.warn({ err: error }, 'failed to place a test call');
      return { outcome: 'notSent', status: undefined, returnedMs };
    } finally {
      answered.stop();
      this.#keepNotice({ ...notice, forMs: 0 }, false);
      sendToPartner({ kind: 'testNotice', ...notice, forMs: 0 });
      this.#returns.delete(testId);
      signalling.end(legId);
      party.close();
      await this.#closeMedia(mediaCallId);
    }
  }

  #routeTo(number: string, trunk: TelephonyTrunk, mark: string) {
    const { localAddress, routing, credentialsOf } = this.#options;
    const way = routeOverTrunk(trunk, number, trunk.callerId, routing().numberPlan);
    const name = `test call ${mark}`;
    return {
      ...way,
      // A PBX usually keeps the display name. Asterisk takes it from the asserted identity if it trusts that header.
      from: { ...way.from, name },
      headers: {
        ...way.headers,
        'P-Asserted-Identity': `"${name}" ${way.headers['P-Asserted-Identity'] ?? ''}`,
        // A carrier may keep this header (RFC 7433) even across ISUP.
        'User-to-User': `00${mark};encoding=hex`,
      },
      localAddress: localAddress(),
      credentials: credentialsOf(trunk.id),
      ringMs: ANSWER_TIMEOUT_MS,
    };
  }

  /** Acts as the far end of a test, and hands on a call that turns out to be a real caller. */
  async #screen(candidate: Candidate, received: IncomingCall, peer: TrunkPeer): Promise<void> {
    const { signalling, openParty, newMediaCallId, clock } = this.#options;
    const { testId, isMarked } = candidate;
    const { legId, callId } = received;
    const callerId = isMarked ? undefined : received.claimedNumber;
    const mediaCallId = newMediaCallId(callId);
    const ended = this.#listen(legId);
    const party = await openParty(BACK_HZ).catch(() => undefined);
    let sdp: string | undefined;
    let isGone = false;
    try {
      if (party !== undefined) {
        this.#reportReturn({ testId, state: 'returned', callerId });
        sdp = await this.#answer(received, peer, party, mediaCallId);
        isGone = sdp === undefined;
      }
    } catch (error) {
      this.#log.warn({ err: error }, 'failed to answer the inbound leg of a test call');
    }
    const isOver = (): boolean => isGone || ended.isOver();
    const hearsTone = (): boolean => party?.hears(OUT_HZ) === true;
    const untilMs = clock.monotonicMs() + (isMarked ? MARKED_TIMEOUT_MS : HANGUP_TIMEOUT_MS);
    if (sdp !== undefined) await this.#until(() => hearsTone() || isOver(), TONE_TIMEOUT_MS);
    const isHeard = hearsTone();
    if (isHeard) {
      // Until now the notice had to stay, because this call might have been a real caller ahead of the test.
      this.#notices.delete(testId);
      this.#reportReturn({ testId, state: 'heard', callerId });
    }
    if (sdp !== undefined || isMarked) await this.#until(isOver, untilMs - clock.monotonicMs());
    const isTest = isOver() || (isMarked && isHeard);
    party?.close();
    if (isTest) signalling.end(legId);
    await this.#closeMedia(mediaCallId);
    ended.stop();
    // Skip a caller who has hung up meanwhile. No other component saw that event, so the call would stay queued
    // indefinitely.
    if (!isTest && !isOver())
      this.#options.onUnknownCaller({ ...received, sdp: sdp ?? received.sdp }, peer, sdp !== undefined);
  }

  /**
   * Answers with the second tone.
   * @returns The caller's SDP; undefined if the caller has gone.
   * @throws If rtpengine fails before the answer.
   */
  async #answer(
    { legId, sdp }: IncomingCall,
    { trunk }: TrunkPeer,
    party: TonePartyPort,
    mediaCallId: string,
  ): Promise<string | undefined> {
    const { media, signalling } = this.#options;
    const caller = { mediaCallId, legTag: legId };
    const own = { mediaCallId, legTag: 'tone' };
    if (sdp !== '') {
      party.sendToneTo(await media.offerFrom(caller, sdp, 'tone', 'rtp'));
      const answer = await media.joinTo(caller, sdp, own, party.sdp, undefined);
      return (await signalling.answer(legId, answer)) ? sdp : undefined;
    }
    const offer = await media.offerFrom(own, party.sdp, legId, trunk.media);
    const answer = await signalling.answerWithOffer(legId, offer);
    if (answer === undefined) return undefined;
    // The call has been answered, so a failure now only leaves it silent.
    party.sendToneTo(await media.joinTo(own, party.sdp, caller, answer, undefined).catch(() => ''));
    return answer;
  }

  #reportReturn(report: TestReturn): void {
    if (this.#returns.has(report.testId)) this.onReturn(report);
    else this.#options.sendToPartner({ kind: 'testReturn', ...report });
  }

  #keepNotice(notice: TestNotice, isOfPartner: boolean): void {
    // Each node runs one test at a time, so its previous test has ended.
    for (const known of this.#notices.values())
      if (known.isOfPartner === isOfPartner) this.#notices.delete(known.testId);
    if (notice.forMs <= 0) return;
    const untilMs = this.#options.clock.monotonicMs() + Math.min(notice.forMs, NOTICE_MS);
    this.#notices.set(notice.testId, { ...notice, untilMs, isOfPartner });
  }

  #listen(legId: string) {
    let over: number | undefined;
    let answer: string | undefined;
    const { legs } = this.#options;
    const owner: LegOwner = {
      onLeg: (event) => {
        if (event.kind === 'answered') answer = event.sdp;
        else if (event.kind === 'failed') over = event.status;
        else if (event.kind === 'ended') over = 487;
      },
    };
    legs.claim(legId, owner);
    return {
      isOver: (): boolean => over !== undefined,
      isSettled: (): boolean => answer !== undefined || over !== undefined,
      /** Returns the answer's SDP or the failure status; 408 if there is neither yet. */
      result: (): string | number => answer ?? over ?? 408,
      stop: (): void => {
        legs.release(legId, owner);
      },
    };
  }

  async #until(condition: () => boolean, forMs: number): Promise<boolean> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + forMs;
    while (!condition()) {
      if (clock.monotonicMs() >= endMs) return false;
      await clock.sleep(POLL_INTERVAL_MS);
    }
    return true;
  }

  async #closeMedia(mediaCallId: string): Promise<void> {
    await this.#options.media.close(mediaCallId).catch((error: unknown) => {
      this.#log.debug({ err: error }, 'failed to close the rtpengine session of the test call');
    });
  }
}

function expectsCaller(
  { callerId, returnsAs = callerId, returnedAs = callerId }: TestNotice,
  { claimedNumber }: IncomingCall,
  plan: NumberPlan,
): boolean {
  const caller = normaliseNumber(claimedNumber, plan);
  return [callerId, returnsAs, returnedAs].some((one) => normaliseNumber(one, plan) === caller);
}
