/** English UI text for retention, legal holds and destruction certificates. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.retention': 'Retention',
  'retentionClass.emergency': 'Emergency',
  'retentionClass.outpatient': 'Outpatient',
  'retentionClass.inpatient': 'Inpatient',
  'retention.periods': 'Retention periods',
  'retention.years': 'years',
  'retention.class': 'Class',
  'retention.quarter': 'Quarter',
  'retention.noVault': 'No key vault is responding, so the retention periods are unknown. See Keys.',
  'retention.change': 'Change periods',
  'retention.changeHelp':
    'Periods also apply to existing recordings. A longer period takes effect at once; a shorter one needs two signatures.',
  'retention.pending': '{name} proposes a shorter period: {count} of 2 signatures',
  'retention.yearsChange': '{name}: {from} → {to} years',
  'retention.signedBy': 'Signed by {names}',
  'retention.shorterWarning':
    'Once the change is signed, recordings older than the new period are destroyed the next night.',
  'retention.sign': 'Sign',
  'retention.keptUntil': 'Class: {name}. Kept until at least {date}.',
  'retention.keptAndHeld':
    'Class: {name}. Kept until at least {date}, and for as long as a legal hold applies.',
  'retention.expired': 'This recording has expired. Its destruction began on {date}.',
  'retention.raise': 'Raise class',
  'retention.raiseHelp': 'The recording is then kept for the longer period. This cannot be undone.',
  'retention.upcoming': 'Next to expire',
  'retention.upcomingHelp':
    'The recordings of a class and quarter are destroyed together with their key, except those on hold or with a raised class.',
  'retention.destruction': 'Destruction',
  'retention.parts': 'Recording parts',
  'retention.calls': 'Recordings',
  'retention.certificates': 'Destruction certificates',
  'retention.noCertificates': 'No key has been destroyed yet.',
  'retention.verifyHelp': 'To verify a certificate, download its four files into an empty folder and run:',
  'retention.lateErasures': 'Erased after a hold was released',
  'certificateFile.statement.json': 'Statement',
  'certificateFile.statement.json.asc': 'Signature',
  'certificateFile.calls.txt': 'Call IDs',
  'certificateFile.vault.asc': 'Public key of the vault',

  'codecs.title': 'Audio format',
  'codecs.help':
    'Emergency calls are recorded in G.711 from the moment that they escalate, whatever their class.',
  'codecs.change': 'Change format',
  'codecs.changeHelp':
    'Opus keeps speech clear in a sixth of the space, but it is lossy: the original cannot be recovered. A change applies to new audio within seconds. Existing recordings stay as they are.',
  'codecs.blocked': 'No class can change to Opus now',
  'codecs.fallback':
    'Since its recorder started, node {node} has stored {percent}% of the audio that was due for Opus in G.711, usually for lack of CPU. No audio was lost by this.',
  'codecChoice.opus': 'Opus (about 10 MB an hour)',
  'codecChoice.g711': 'G.711, the original (58 MB an hour)',
  'codecObstacle.upgrading': 'An upgrade is running. Wait until it has finished.',
  'codecObstacle.nodeSilent':
    'The recorder of node {id} is not responding, so its release is unknown. Start the node.',
  'codecObstacle.nodeTooOld': 'Node {id} runs a release that cannot play Opus. Upgrade it.',
  'codecObstacle.vaultSilent': 'Key vault {id} is not responding, so its release is unknown. Start it.',
  'codecObstacle.vaultTooOld':
    'Key vault {id} runs a release that cannot open Opus recordings. Upgrade its host.',

  'hold.title': 'Legal holds',
  'hold.none': 'No legal holds.',
  'hold.place': 'Place hold',
  'hold.help': 'Recordings on hold are never destroyed. Releasing a hold needs a second person’s approval.',
  'hold.scope': 'Scope',
  'hold.days': 'All calls in a date range',
  'hold.oneCall': 'One call',
  'hold.dates': 'Dates',
  'hold.caseNumber': 'Case number',
  'hold.placedBy': 'Placed by',
  'hold.active': 'Active',
  'hold.released': 'Released {time}',
  'hold.release': 'Request release',
  'hold.releaseHelp':
    'Another compliance officer or the security administrator must approve. Recordings that have expired are erased the next night.',
  'hold.releaseSent': 'Release requested',
  'hold.releasePending': 'Release awaiting approval',
  'retention.clockHelp':
    'If the date is wrong, correct the clocks of the nodes; expiry then resumes by itself. If the site was switched off or restored from an old backup, confirm the date.',
  'retention.confirmDate': 'Confirm the date',
  'retention.confirmDateHelp':
    'Check the date against a calendar. Once a second person approves, everything that has expired by this date is deleted for good.',
  'approvalAction.confirmDate': 'Confirm that the date is {subject}, and resume expiry',
  'approvalAction.releaseHold': 'Release legal hold {subject}',

  'audit.holdPlaced': 'Legal hold placed',
  'audit.holdReleased': 'Legal hold released',
  'audit.retentionClassRaised': 'Retention class raised',
  'audit.retentionProposed': 'Shorter retention period proposed',
  'audit.retentionSigned': 'Retention change signed',
  'audit.retentionWithdrawn': 'Retention change discarded',
  'audit.retentionChanged': 'Retention periods changed',
  'audit.recordingCodecsChanged': 'Audio format of recordings changed',
  'audit.retentionBlocked': 'Expiry suspended',
  'audit.recordingRewrapped': 'Recording moved to a longer-lived key',
  'audit.recordingErased': 'Expired recording erased',
  'audit.keyDestroyed': 'Expired key destroyed',

  'error.RETENTION_EXPIRED':
    'This recording has expired, and has been or is being destroyed. Nothing was changed.',
  'error.RETENTION_RANGE_EXPIRING': '{message}. {action}',
  'error.RETENTION_OPUS_NOT_READY':
    'Nothing was changed. Before you choose Opus, start and upgrade every node and key vault, and finish the upgrade.',
  'error.RETENTION_DATE_CHANGED':
    'The clock shows another date now. Check it, and request a new confirmation.',
  'error.RETENTION_NOT_LONGER': 'Choose a class with a longer period. A class cannot be lowered.',

  'alarm.recorder.recordingOpusFailed': 'Node {node} cannot encode Opus, and records in G.711',
  'alarm.recorder.recordingOpusFailed.next':
    'No audio is lost, but recordings take six times the space. Run “apt install --reinstall libopus0” on the node. The alarm ends with the next Opus recording.',
  'alarm.clockJumped': 'Nothing expires: the clock shows {today}, but the site last ran on {lastDay}',
  'alarm.clockJumped.next':
    'If the date is wrong, correct the clocks of the nodes. If it is right, confirm it under Compliance → Retention.',
  'alarm.retentionBlocked': 'The destruction of expired recordings is suspended',
  'alarm.retentionBlocked.next': 'Remove the cause below. The job tries again every hour.',
  'alarm.retentionOverdue': 'Expired recordings are waiting to be destroyed',
  'alarm.retentionOverdue.next':
    'The job runs at 03:40. See Retention for what is due, and place any legal holds before then.',
  'alarm.retentionPeriodsDiffer': 'Key vault {node} has not accepted the current retention periods',
  'alarm.retentionPeriodsDiffer.next':
    'Nothing expires until it does. Check under Compliance → Keys that both signers’ keys are active in that vault.',
};
