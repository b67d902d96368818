/** The lines for trunks, phones and the emergency path. None of their tests rings a phone. */
import { DAY_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { batchesOf, sum } from '#cluster/base/lists.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import type { BlockedAudio, DeviceAnswer, SiteConfig } from '#cluster/contracts/call-control-devices.js';
import type { ControlTest } from '#cluster/contracts/call-control-status.js';
import { listUndialableServices } from '#firmware-config/preflight/decide-number-problems.js';
import { isGuessable } from '#firmware-config/preflight/decide-password-problems.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import type { Findings } from '#ops/runner/plan.js';
import { findLine } from '#firmware-config/derive/carrier-lines.js';
import { externalTrunksOf, findFallbackObstacle } from '#firmware-config/derive/trunk-requests.js';
import { placeSelfTest, retryFor } from '../../../site/drills/drill-site.js';
import { PATIENCE_MS } from '../../../site/drills/health-check.js';
import { callAfterPartner } from '../../../telephony/line-test/run-line-test.js';
import { modelOf } from '../../../telephony/phone-check/model/phone-model.js';
import { describeBlocked } from '../../../telephony/phones/model/plan-admissions.js';
import { mayKeepOneRegistration } from '../../../telephony/trunks/model/shared-account.js';
import { goLiveErrors } from '../errors.js';
import { listFullNodes, listText, type Check, type GoLiveSite, type Problems } from './check.js';

/** Phones that a node probes at once. More would compete with its calls. */
const PHONES_AT_ONCE = 20;
/** How old a test call may be to stand in for an OPTIONS request that the carrier ignores. */
const TRUNK_CALL_AGE_MS_MAX = 15 * MINUTE_MS;
/** A test call takes one channel out and one back, and must leave one for a real caller. */
const CHANNELS_NEEDED = 3;
/** The call came back and was recognised as a test. */
const RECOGNISED = ['ok', 'silentIn', 'silentOut'];

/** Any other response, even a refusal, shows that the device is there (RFC 3261 section 11). */
function isAlive({ status }: DeviceAnswer): boolean {
  return status !== 408 && status !== 503;
}

/** Returns the primary nodes that can send SIP requests. The others cannot be tested. */
function listSipNodes(site: GoLiveSite, problems: Problems): readonly string[] {
  const { nodes, addresses } = site.snapshot();
  return nodes
    .filter(({ role, location }) => role === 'full' && location === 'site')
    .flatMap(({ nodeId: node, state }) => {
      if (addresses.some(({ holder }) => holder === node)) return node;
      problems.add(
        state === 'silent'
          ? goLiveErrors.GO_LIVE_NODE_SILENT({ node })
          : goLiveErrors.GO_LIVE_NO_ADDRESS({ node }),
      );
      return [];
    });
}

/** Asks every node, because a phone may be registered only at the DR site. No test call would show this fault. */
async function checkAudio(
  site: GoLiveSite,
  problems: Problems,
  isWanted: (one: BlockedAudio) => boolean,
): Promise<void> {
  const found = await Promise.all(
    listFullNodes(site).map((node) =>
      problems.attempt(node, () => site.command(node, 'calls', 'blockedAudio')),
    ),
  );
  const parties = describeBlocked(found.flatMap((blocked = []) => blocked.filter(isWanted)));
  if (parties.length > 0) problems.add(goLiveErrors.GO_LIVE_AUDIO_BLOCKED({ parties: listText(parties) }));
}

/** Adds the warnings about recent calls in which a trunk, or a phone, was not heard. */
function addRejectedMedia(site: GoLiveSite, problems: Problems, isTrunk: boolean): void {
  const rejected = site.snapshot().nodes.flatMap(({ rejectedMedia }) => rejectedMedia);
  problems.addAlarms(({ params }) =>
    rejected.some((one) => one.isTrunk === isTrunk && one.source === params['source']),
  );
}

/** @returns Whether the trunk has answered this node. Otherwise a test call of a primary node stands in. */
async function probeTrunk(
  site: GoLiveSite,
  node: string,
  { id: trunk, optionsEverySeconds }: TelephonyTrunk,
): Promise<boolean> {
  const answers = await site.command(node, 'calls', 'testDevice', { kind: 'trunk', id: trunk });
  const { trunks, tests } = site.snapshot();
  const status = trunks.find((one) => one.trunkId === trunk && one.node === node);
  if (!answers.some(isAlive)) {
    if (status?.isUntrusted === true) throw goLiveErrors.GO_LIVE_TRUNK_UNTRUSTED({ trunk, node });
    if (optionsEverySeconds > 0) throw goLiveErrors.GO_LIVE_TRUNK_SILENT({ trunk, node });
    const sinceWallMs = site.clock.wallMs() - TRUNK_CALL_AGE_MS_MAX;
    const isCalled = tests.some(
      ({ trunkId, outcome, atWallMs }) =>
        trunkId === trunk && outcome === 'ok' && (atWallMs ?? 0) > sinceWallMs,
    );
    if (!isCalled) throw goLiveErrors.GO_LIVE_TRUNK_NOT_PROBED({ trunk });
  }
  const refused = status?.registrations.find(({ isRegistered }) => !isRegistered);
  if (refused !== undefined)
    throw goLiveErrors.GO_LIVE_TRUNK_UNREGISTERED({ trunk, node, status: refused.lastStatus });
  return answers.some(isAlive);
}

/** The DR site cannot reach a cable that ends at the primary site. Such a trunk's calls overflow through its backup. */
function isUsedAtDr(trunk: TelephonyTrunk, trunks: readonly TelephonyTrunk[]): boolean {
  if (trunk.drWay !== 'overflow') return trunk.drWay === 'registers';
  const hasBackup = trunks.some(({ backupFor, drWay }) => backupFor === trunk.id && drWay !== 'manual');
  return !hasBackup || findLine(trunk, false) === undefined;
}

/** Finds out by a call whether a carrier that lists one registration refuses the other node, if such a call rings no phone. */
async function assertBothMayCall(
  site: GoLiveSite,
  [node, partner]: readonly string[],
  trunk: string,
  signal: AbortSignal,
): Promise<void> {
  const { command, clock } = site;
  const isRecognised = site
    .snapshot()
    .tests.some(
      ({ trunkId, outcome, atWallMs }) =>
        trunkId === trunk && RECOGNISED.includes(outcome ?? '') && clock.wallMs() - (atWallMs ?? 0) <= DAY_MS,
    );
  const results =
    isRecognised && node !== undefined && partner !== undefined
      ? await callAfterPartner(node, partner, (one, stage) =>
          retryFor(clock, PATIENCE_MS, signal, () => command(one, 'calls', 'testLine', { id: trunk, stage })),
        )
      : [];
  if (results.some(({ finding }) => finding === 'oneRegistration'))
    throw goLiveErrors.GO_LIVE_TRUNK_ONE_REGISTRATION({ trunk });
  if (!results.some(({ step, state }) => step === 'callIn' && state === 'passed'))
    throw goLiveErrors.GO_LIVE_TRUNK_ONE_LISTED({ trunk });
}

export const checkTrunks: Check = async (site, problems, { signal }) => {
  const { trunks } = await site.command(site.node, 'calls', 'exportConfig');
  if (trunks.length === 0) throw goLiveErrors.GO_LIVE_NO_TRUNK();
  const drNodes = site.snapshot().nodes.filter(({ role, location }) => role === 'full' && location === 'dr');
  const nodes = listSipNodes(site, problems);
  const unanswered: string[] = [];
  for (const trunk of trunks) {
    const users = [...nodes, ...(isUsedAtDr(trunk, trunks) ? drNodes.map(({ nodeId }) => nodeId) : [])];
    const answered = await Promise.all(
      users.map((node) => problems.attempt(node, () => probeTrunk(site, node, trunk))),
    );
    if (answered.includes(false)) unanswered.push(trunk.id);
    if (mayKeepOneRegistration(site.snapshot().trunks.filter(({ trunkId }) => trunkId === trunk.id)))
      await problems.attempt(site.node, () => assertBothMayCall(site, nodes, trunk.id, signal));
  }
  await checkAudio(site, problems, ({ setting }) => setting === 'mediaNetworks');
  addRejectedMedia(site, problems, true);
  const answering = trunks.map(({ id }) => id).filter((id) => !unanswered.includes(id));
  return {
    ...(answering.length === 0 ? {} : { trunksAnswering: listText(answering) }),
    ...(unanswered.length === 0 ? {} : { trunksCalledOnly: listText(unanswered) }),
  };
};

/**
 * Sends OPTIONS to every contact of these seats.
 * @returns A function that gives a seat's answers, or undefined unless every node has reported.
 */
async function probePhones(
  site: GoLiveSite,
  problems: Problems,
  nodes: readonly string[],
  seatIds: readonly string[],
): Promise<((seatId: string) => readonly DeviceAnswer[]) | undefined> {
  const results: Readonly<Record<string, readonly DeviceAnswer[]>>[] = [];
  if (nodes.length === 0) return undefined;
  for (const ids of batchesOf(seatIds, PHONES_AT_ONCE)) {
    const asked = nodes.map((node) =>
      problems.attempt(node, () => site.command(node, 'calls', 'testPhones', { ids })),
    );
    for (const result of await Promise.all(asked)) {
      if (result === undefined) return undefined;
      results.push(result);
    }
  }
  return (seatId) =>
    results.flatMap((result) => (Object.hasOwn(result, seatId) ? (result[seatId] ?? []) : []));
}

export const checkPhones: Check = async (site, problems) => {
  const { phones, realm } = await site.command(site.node, 'calls', 'exportConfig');
  if (phones.length === 0) throw goLiveErrors.GO_LIVE_NO_PHONE();
  const report = (code: keyof typeof goLiveErrors, found: SiteConfig['phones']): void => {
    if (found.length > 0)
      problems.add(goLiveErrors[code]({ extensions: listText(found.map(({ extension }) => extension)) }));
  };
  report(
    'GO_LIVE_PHONES_GUESSABLE',
    phones.filter((phone) => isGuessable(phone, realm)),
  );
  await checkAudio(site, problems, ({ setting }) => setting !== 'mediaNetworks');
  addRejectedMedia(site, problems, false);
  const answersOf = await probePhones(
    site,
    problems,
    listSipNodes(site, problems),
    phones.map(({ id }) => id),
  );
  if (answersOf === undefined) return {};
  const registered = phones.filter(({ id }) => answersOf(id).length > 0);
  report(
    'GO_LIVE_PHONES_UNREGISTERED',
    phones.filter((phone) => !registered.includes(phone)),
  );
  report(
    'GO_LIVE_PHONES_SILENT',
    registered.filter(({ id }) => !answersOf(id).some(isAlive)),
  );
  const checked = await problems.attempt(site.node, site.listCheckedModels);
  const answering = registered.filter(({ id }) => answersOf(id).some(isAlive));
  for (const [model, [first]] of Map.groupBy(answering, ({ id }) => modelOf(answersOf(id))))
    if (checked?.includes(model) === false)
      problems.add(
        goLiveErrors.GO_LIVE_PHONE_UNCHECKED({ model: model || '?', extension: first?.extension ?? '' }),
      );
  return { phonesAnswering: phones.length };
};

/** Checks that each emergency number has a seat that would ring, and one on each node if the pair is partitioned. */
async function checkEmergencySeats(
  site: GoLiveSite,
  problems: Problems,
  nodes: readonly string[],
  rules: SiteConfig['routing']['numbers'],
): Promise<number> {
  const { oneSided } = await site.command(site.node, 'calls', 'directory');
  const staffed = site
    .snapshot()
    .seats.filter(
      ({ agentId, takesEmergencies, isLeaving }) => agentId !== null && takesEmergencies && !isLeaving,
    );
  const answersOf = await probePhones(
    site,
    problems,
    nodes,
    staffed.map(({ seatId }) => seatId),
  );
  const answering = staffed.filter(({ seatId }) => answersOf?.(seatId).some(isAlive) === true);
  for (const id of new Set(rules.map(({ departmentId }) => departmentId))) {
    const numbers = listText(
      rules.filter(({ departmentId }) => departmentId === id).map(({ number }) => number),
    );
    const isServed = answering.some(
      ({ departmentIds, barredDepartmentIds = [] }) =>
        departmentIds.includes(id) && !barredDepartmentIds.includes(id),
    );
    if (!isServed && answersOf !== undefined)
      problems.add(goLiveErrors.GO_LIVE_EMERGENCY_UNSTAFFED({ numbers }));
    const side = oneSided.find(({ departmentId }) => departmentId === id);
    if (side !== undefined)
      problems.add(goLiveErrors.GO_LIVE_EMERGENCY_ONE_SIDED({ numbers, node: side.node }));
  }
  return answering.length;
}

/**
 * A carrier that removes both the mark and the caller ID of a test call makes it ring the emergency seats. So the check
 * dials only where the latest test call came back and was recognised, and otherwise reports that call's result.
 */
function assertSafeToDial(
  { number, trunkId: trunk, outcome, atWallMs = 0 }: ControlTest,
  nowWallMs: number,
): void {
  if (outcome === undefined || nowWallMs - atWallMs > DAY_MS)
    throw goLiveErrors.GO_LIVE_TEST_CALL_UNPROVEN({ number, trunk });
  if (!RECOGNISED.includes(outcome))
    throw goLiveErrors.GO_LIVE_LAST_TEST_CALL_FAILED({
      number,
      trunk,
      outcome,
      reasonKey: `testOutcome.${outcome}`,
    });
}

async function assertHasChannels(
  site: GoLiveSite,
  nodes: readonly string[],
  trunk: TelephonyTrunk,
): Promise<void> {
  const statuses = await Promise.all(nodes.map((node) => site.command(node, 'calls', 'deviceStatus')));
  const used = sum(statuses.map(({ channels }) => channels[trunk.id] ?? 0));
  if (used > 0 && used + CHANNELS_NEEDED > trunk.callsMax)
    throw goLiveErrors.GO_LIVE_TRUNK_BUSY({ trunk: trunk.id });
}

/**
 * Calls each public emergency number over each trunk from each primary node. The carrier would deliver a call of the DR
 * site to the primary site, as a real emergency.
 * @returns The number of calls.
 */
async function placeTestCalls(
  site: GoLiveSite,
  problems: Problems,
  nodes: readonly string[],
  { trunks, signal }: Pick<SiteConfig, 'trunks'> & { readonly signal: AbortSignal },
): Promise<number> {
  const { command, clock } = site;
  let placed = 0;
  for (const node of nodes) {
    const listed = await problems.attempt(node, () => command(node, 'calls', 'testCalls'));
    if (listed?.tests.length === 0)
      problems.add(
        trunks.every(({ isWardsOnly }) => isWardsOnly === true)
          ? goLiveErrors.GO_LIVE_NO_TRUNK()
          : goLiveErrors.GO_LIVE_NO_EMERGENCY_NUMBER(),
      );
    for (const test of listed?.tests ?? [])
      await problems.attempt(node, async () => {
        const { number, trunkId: trunk } = test;
        assertSafeToDial(test, clock.wallMs());
        for (const used of trunks.filter(({ id }) => id === trunk))
          await assertHasChannels(site, nodes, used);
        // A scheduled test call may be in progress.
        const { outcome = 'notSent' } = await retryFor(clock, PATIENCE_MS, signal, () =>
          command(node, 'calls', 'runTestCall', { number, trunk }),
        );
        placed += 1;
        const reasonKey = `testOutcome.${outcome}`;
        if (outcome !== 'ok')
          throw goLiveErrors.GO_LIVE_TEST_CALL_FAILED({ number, trunk, node, outcome, reasonKey });
      });
  }
  return placed;
}

/** @returns The findings: the external number and the trunks for the SIP engine's fallback, or that a person has declined it. */
function checkExternalNumber({ options, routing, trunks }: SiteConfig, problems: Problems): Findings {
  const { trunkIds, number, isDeclined } = options.emergencyExternal;
  if (isDeclined === true) return { isExternalNumberDeclined: true };
  if (trunkIds.length === 0) problems.add(goLiveErrors.GO_LIVE_EXTERNAL_UNDECIDED());
  const used = externalTrunksOf({ ...options, trunks });
  for (const dialled of new Set(used.map((one) => one.emergencyExternalNumber ?? number))) {
    // A short number such as 120 is the hospital's own only inside it.
    const full = normaliseNumber(dialled, routing.numberPlan) ?? '';
    if (full.startsWith('+') && routing.numbers.some((rule) => rule.number === full))
      problems.add(goLiveErrors.GO_LIVE_EXTERNAL_LOOPS({ number: dialled }));
  }
  // Only a call shows a forward at the carrier: an emergency, or the test of the duty mobile.
  problems.addAlarms(({ code }) => code === 'calls.externalLoops' || code === 'calls.externalMayLoop');
  const able = used.filter((one) => findFallbackObstacle(one) === undefined);
  return {
    externalNumber: number,
    ...(able.length === 0
      ? { hasNoFallbackTrunk: true }
      : { fallbackTrunks: listText(able.map(({ id }) => id)) }),
  };
}

export const checkEmergencyPath: Check = async (site, problems, { signal }) => {
  const config = await site.command(site.node, 'calls', 'exportConfig');
  const { routing, trunks, phones } = config;
  const external = checkExternalNumber(config, problems);
  const undialable = listUndialableServices(routing);
  if (undialable.length > 0) problems.add(goLiveErrors.GO_LIVE_UNDIALABLE({ numbers: listText(undialable) }));
  const nodes = listSipNodes(site, problems);
  const rules = routing.numbers.filter(({ isEmergency }) => isEmergency);
  const emergencySeats = await checkEmergencySeats(site, problems, nodes, rules);
  // An unanswered emergency rings the department's other seats too, and any trunk may deliver one.
  const isUrgent = ({ takesEmergencies, departments }: SiteConfig['phones'][number]): boolean =>
    takesEmergencies || rules.some(({ departmentId }) => departments.includes(departmentId));
  const extensions = phones.filter(isUrgent).map(({ extension }) => extension);
  await checkAudio(
    site,
    problems,
    ({ setting, party }) => setting === 'mediaNetworks' || extensions.includes(party),
  );
  await Promise.all(
    listFullNodes(site).map((node) =>
      problems.attempt(node, () =>
        retryFor(site.clock, PATIENCE_MS, signal, () => placeSelfTest(site, node)),
      ),
    ),
  );
  return {
    emergencySeats,
    emergencyTestCalls: await placeTestCalls(site, problems, nodes, { trunks, signal }),
    ...external,
  };
};
