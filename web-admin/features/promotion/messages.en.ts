/** English UI text for DR promotion and failback. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.promotion': 'DR promotion',
  'promotion.phase.waiting': 'The primary site is serving the hospital. The DR site is on standby.',
  'promotion.phase.promoting': 'The DR site is being promoted.',
  'promotion.phase.serving': 'The DR site is serving the hospital. The primary site is fenced.',
  'promotion.phase.returning': 'Failback has started. The DR site is still serving the hospital.',
  'promotion.siteSilent':
    'The primary site does not respond. The DR site accepts only emergency calls until it is promoted.',
  'promotion.clock':
    "The DR node's clock seems to be wrong by {seconds} s. Promotion still works, but CDR times and two-factor codes are affected. Correct the clock.",
  'promotion.evidence': 'The primary site, as seen from the DR node',
  'promotion.node': 'Node {node}',
  'promotion.node.silent': 'Not responding',
  'promotion.node.outdated': 'Back; has not heard of the promotion',
  'promotion.node.merging': 'Merging its old records',
  'promotion.node.catchingUp': 'Catching up',
  'promotion.node.replica': 'In sync; ready for failback',
  'promotion.node.voter': 'Running',
  'promotion.silentFor': 'for {seconds} s',
  'promotion.store': 'Store',
  'promotion.quorum': 'Has a quorum',
  'promotion.noQuorum': 'No quorum',
  'promotion.loss': 'What would be missing',
  'promotion.lossInSync':
    'The replica is in sync. Only the last writes before the promotion would be missing.',
  'promotion.lossSince':
    'The replica was last in sync {seconds} s ago. Anything that the primary site wrote since then is missing until its nodes return.',
  'promotion.lossUnknown': 'Unknown: the replica has not been in sync since the DR node started.',
  'promotion.newestCall': 'Newest call in the replica',
  'promotion.trunks': 'How each trunk reaches the DR site',
  'promotion.noTrunks': 'Call control does not respond, so the trunks cannot be listed.',
  'promotion.way.registers': 'Automatic: the DR site registers with the carrier.',
  'promotion.way.overflow': 'Automatic: the carrier overflows calls to the DR site.',
  'promotion.way.manual': 'Manual: ask the carrier to change the route, and to change it back at failback.',
  'promotion.decision': 'Confirmation by two people',
  'promotion.advice.promote':
    'From here, a WAN outage looks like a lost site, so telephone the hospital first. One person requests the promotion, and a second logs in and approves it on this page. Only a failback reverses it.',
  'promotion.advice.promoteOverride':
    'The primary site still responds, so an ordinary promotion is refused. An override fences it: connected calls continue there, and new ordinary calls are rejected.',
  'promotion.advice.failback':
    'When the nodes of the primary site return, they catch up by themselves. Once both are ready, fail back at a quiet time.',
  'promotion.ask.promote': 'Request promotion',
  'promotion.ask.promoteOverride': 'Request promotion with override',
  'promotion.ask.failback': 'Request failback',
  'promotion.plan': 'Plan',
  'promotion.latest': 'Latest promotion or failback',
  'promotion.phase.handingBack':
    'The fence is lifted. The DR site accepts calls until the primary site does.',
  'promotion.automatic':
    'In this layout the DR site promotes itself when the primary site has been silent for about 20 s. Failback is never automatic.',
  'promotion.ask.fullSite': 'Request the drill',
  'approvalAction.fullSite': 'Run a full-site drill: promote the DR node {subject} and fail back',
  'operationKind.fullSite': 'Full-site drill',
  'operationKind.automaticPromotion': 'Automatic DR promotion',
  'operationStep.checkDrillReady': "Check the nodes, the trunks and the agents' phones",
  'operationStep.announceDrill': 'Announce the drill with an alarm and wait 30 s',
  'operationStep.serveAtDrSite': 'Serve the hospital from the DR site',
  'operationStep.compareCdrs': 'Check that no call or CDR was lost',
  'finding.staffedSeats': 'Agents whose phones are registered at the DR site: {value}',
  'finding.cdrsSinceWallMs': 'Counting CDRs since {value}',
  'finding.cdrsBefore': 'CDRs so far: {value}',
  'finding.cutOffBefore': 'Of these, cut off: {value}',
  'finding.callsBefore': 'Call counter of the nodes: {value}',
  'finding.drillCalls': 'Calls during the drill: {value}',
  'finding.missingCdrs': 'Calls without a CDR: {value}',
  'finding.lastResponseWallMs': 'Last response of the primary site: {value}',
  'finding.rpoMs':
    'RPO: the DR site lacked at most {value} of the writes that the store had committed by then. Later writes, journals and recordings are not measured',
  'finding.clockErrorMs':
    "The DR node's clock seems to be wrong by {value}. Correct it; CDR times and two-factor codes are affected",
  'error.DR_STORE_NOT_READY':
    'The store has not recovered: {problem}. The node keeps trying, and CDRs wait in its journal.',
  'error.DR_NO_QUORUM':
    'The DR site has no quorum, which this layout needs for promotion and failback. Restore the witness or another node.',
  'error.DR_NODE_NOT_FENCED':
    'Node {node} still accepts calls from carriers. Check its node service and its link to the DR site, or power it off.',
  'error.DR_DRILL_MANUAL_TRUNK':
    'The calls of these trunks would not reach the DR site: {trunks}. Agree a time with the carrier, and use promotion with override and failback instead.',
  'error.DR_DRILL_PHONES_MISSING':
    "These phones are not registered at the DR site: {extensions}. Add the DR site's address to them, or log their agents out.",
  'error.DR_DRILL_RECORDS_LOST':
    "Calls cut off: {lost}. Calls without a CDR: {missing}. Call the callers back, and keep all nodes' logs.",
  'promotion.open': 'Open DR promotion',
  'approvalAction.promote': 'Promote the DR node {subject}: the primary site is down',
  'approvalAction.promoteOverride': 'Promote the DR node {subject} although the primary site responds',
  'approvalAction.failback': 'Fail back from the DR node {subject} to the primary site',
  'operationKind.promotion': 'DR promotion',
  'operationKind.failback': 'Failback',
  'operationStep.recordEvidence': 'Check the primary site',
  'operationStep.fenceSite': 'Fence the primary site',
  'operationStep.recoverStore': 'Recover the store',
  'operationStep.openCalls': 'Open call handling',
  'operationStep.registerTrunks': 'Register the trunks',
  'operationStep.placeSiteTestCall': 'Place a test call',
  'operationStep.confirmStore': 'Confirm that the store has recovered',
  'finding.isStorePending': 'The store is large and still recovering. Calls are accepted meanwhile.',
  'operationStep.checkRejoined': 'Check that the old nodes have merged their records and caught up',
  'operationStep.restoreVoters': 'Restore the voters',
  'operationStep.handBack': 'Return the service to the primary site',
  'operationStep.returnToStandby': 'Return the DR site to standby',
  'operationStep.replayJournals': "Write the primary site's journals to the store",
  'operationStep.finishDrCalls': 'Wait for the calls at the DR site to end',
  'finding.isOverride': 'Override: {value}',
  'finding.storeMib': 'Size of the store: {value} MiB',
  'finding.lastSyncWallMs': 'Replica last in sync: {value}',
  'finding.rtoMs': 'RTO, from the last response of the primary site to this call: {value}',
  'finding.newestCallWallMs': 'Newest replicated call: {value}',
  'finding.epoch': 'Epoch: {value}',
  'finding.registeredTrunks': 'Registered: {value}',
  'finding.overflowTrunks': 'Overflowed by the carrier: {value}',
  'finding.manualTrunks': 'Ask the carrier to reroute: {value}',
  'finding.testedNumber': '{value} reached this site with audio both ways',
  'finding.seatsReady': 'Agents ready: {value}',
  'finding.mergedRows': 'Records merged from old replicas: {value}',
  'finding.unmergedRows': 'Different in an old replica and not merged; review: {value}',
  'finding.remainingDrCalls': 'Remaining calls: {value}',
  'error.DR_WRONG_NODE': 'This works only on the DR node.',
  'error.DR_LAYOUT_UNSUPPORTED':
    'Promotion is not available in this layout. Restore a node of the primary site; the DR site accepts emergency calls meanwhile.',
  'error.DR_TWO_PEOPLE': 'Two different people are needed.',
  'error.DR_ALREADY_PROMOTED': 'The DR site has already been promoted. No second promotion is needed.',
  'error.DR_NOT_PROMOTED': 'The DR site is on standby, so there is nothing to fail back.',
  'error.DR_SITE_ANSWERS':
    'The primary site still responds, and nothing was changed. To replace it anyway, request promotion with override.',
  'error.DR_DISK_FULL':
    'Free space on the data disk and confirm again: {message}. Nothing was changed; emergency calls continue.',
  'error.DR_EPOCH_FILE': 'Check that the data disk is writable and not full: {message}.',
  'error.DR_NOT_READY': 'Check the Nodes page and the log of the service: {message}.',
  'error.DR_NODE_NOT_REJOINED':
    'Not ready: {message}. Start or replace the node, restore the WAN, and wait until it has caught up.',
  'error.DR_TRUNK_NOT_READY': 'Not ready: {message}. Check the Trunks page and contact the carrier.',
  'error.DR_TEST_CALL_FAILED':
    'Not confirmed: {message}. Call the hospital from a mobile phone, and contact the carrier if that fails.',
};
