/** Turns the answers into the configs of a `single` site. Pure. */
import { isIPv4 } from 'node:net';
import { DEFAULT_RECORDING_POLICY } from '#cluster/base/recording-policy.js';
import { fillHint } from '#cluster/base/text-table.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import { planDefaultOutbound } from '#firmware-config/schema/default-outbound.js';
import { DEFAULTS } from '#firmware-config/schema/defaults.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { suggestConcerns } from '#cluster/rules/flows/model/starting-menu.js';
import { planStartingQueues, planStartingRouting } from '#firmware-config/defaults/starting-config.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import { refuseLeadingZeros } from '#firmware-config/schema/leading-zeros.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { FirstNodeAnswers } from './answers.js';
import type { SetupDefaults } from './contract.js';
import { setupHints } from './hints.js';

const TRUNK_ID = 'main';

/** Drops the fields that are undefined, as a file would not have them. */
function asJson(config: object): unknown {
  return JSON.parse(JSON.stringify(config));
}

function planRouting({ countryCode = '86', areaCode, departments, trunk }: FirstNodeAnswers): object {
  return {
    version: 1,
    numberPlan: { countryCode, areaCode, nationalPrefix: '0', internationalPrefix: '00' },
    departments: departments.map(({ id, names, isEmergency, isRecorded }) => ({
      id,
      names,
      recording: {
        mode: isRecorded ? 'always' : DEFAULT_RECORDING_POLICY.mode,
        retentionClass: isEmergency ? 'emergency' : DEFAULT_RECORDING_POLICY.retentionClass,
      },
    })),
    numbers: departments.flatMap(({ id: departmentId, numbers, isEmergency }) =>
      numbers.map((number) => ({
        id: `number-${number.replace('+', '')}`,
        number,
        departmentId,
        isEmergency,
      })),
    ),
    outbound: trunk && planDefaultOutbound(countryCode, [TRUNK_ID]),
  };
}

function planTrunks({ trunk }: FirstNodeAnswers): object {
  if (trunk === undefined) return {};
  const { password, ...fields } = trunk;
  const first = {
    id: TRUNK_ID,
    kind: trunk.user === undefined ? 'static' : 'registering',
    allowedSources: isIPv4(trunk.host) ? [trunk.host] : undefined,
    ...fields,
    passwordFile: password === undefined ? undefined : `${DEFAULTS.paths.config}/trunk-password`,
    // As in the panel's preset for an IMS account.
    ...(trunk.domain === undefined ? {} : { callerIdFormat: 'e164', forwardedCallerId: 'hospital' }),
    isEmergencyTrunk: true,
    drWay: 'manual',
  };
  return { trunks: [first] };
}

type EarlierNames = NonNullable<SetupDefaults['earlier']>;

/** The first node runs the vault, so it takes the place of the node that ran it. A separate vault host joins later. */
export function namesToKeep(site: Site): EarlierNames {
  const vault = vaultsOf(site).find(({ location, isSeparateHost }) => location === 'site' && !isSeparateHost);
  const nodeId = vault?.hostId ?? site.nodes.find(({ location }) => location === 'site')?.id ?? 'a';
  // A restore cannot bring these back, because each change restarts all services.
  const { version, siteId, layout, locations, nodes, vaults, signIn, ...settings } = site;
  return { siteId, nodeId, vaultId: vault?.id ?? nodeId, settings };
}

/** Refuses the answers with which the earlier site's recordings would not play. */
function checkRebuild(answers: FirstNodeAnswers, earlier: EarlierNames): void {
  const problems = (['siteId', 'nodeId'] as const)
    .filter((path) => (answers[path] ?? earlier[path]) !== earlier[path])
    .map((path): Problem => ({
      path,
      problem: 'differs from the recovery kit',
      fix: fillHint(setupHints.earlierName, { name: earlier[path] }),
    }));
  if (answers.keys !== undefined)
    problems.push({
      path: 'keys.custodians[0]',
      problem: 'would create new keys',
      fix: setupHints.noCeremony.en,
    });
  if (problems.length > 0) throw invalidConfig('setup', problems);
}

/** @throws CONFIG_INVALID */
export function planConfigs(
  answers: FirstNodeAnswers,
  defaults: Pick<SetupDefaults, 'address' | 'subnet' | 'gateway' | 'earlier'>,
  sharedSecret: string,
): CallConfigs & { readonly site: Site; readonly nodeId: string } {
  const { earlier } = defaults;
  if (earlier !== undefined) checkRebuild(answers, earlier);
  const {
    siteId = earlier?.siteId ?? 'hospital',
    nodeId = earlier?.nodeId ?? 'a',
    hostName = earlier?.settings?.hostName,
    timeZone,
    hospital,
    publicAddress,
    phoneNetworks,
  } = answers;
  const { address = defaults.address, subnet = defaults.subnet, gateway = defaults.gateway } = answers;
  const { serviceAddress = address } = answers;
  const site = parseSite(
    asJson({
      ...earlier?.settings,
      version: 1,
      siteId,
      layout: 'single',
      hostName,
      timeZone,
      locations: [{ id: 'site', subnet, gateway }],
      nodes: [{ id: nodeId, location: 'site', role: 'full', address, serviceAddress, publicAddress }],
      vaults:
        earlier === undefined || earlier.vaultId === nodeId
          ? undefined
          : [{ id: nodeId, location: 'site', vaultId: earlier.vaultId }],
    }),
  );
  const answered = parseRouting(asJson(planRouting(answers)));
  const choices = { hasMenu: true, departments: suggestConcerns(answered.departments) };
  const routing = parseRouting(asJson(planStartingRouting(answered, choices)));
  const input = {
    version: 1,
    realm: `${siteId}.wardline`,
    sharedSecret,
    hospital,
    phoneNetworks,
    queues: planStartingQueues([], routing),
    ...planTrunks(answers),
  };
  const telephony = parseTelephony(asJson(input), { site, routing });
  refuseLeadingZeros('site', site);
  refuseLeadingZeros('telephony', telephony);
  return { site, nodeId, routing, telephony };
}
