/** Error catalogue of rolling upgrades. */
import { defineErrors } from '#cluster/base/errors.js';

export const upgradeErrors = defineErrors({
  UPGRADE_NO_KEY: {
    message: 'this machine has no release key',
    action: "As root, copy the vendor's public key to /etc/wardline/release-keys.pem on every machine.",
    retryable: false,
  },
  UPGRADE_BAD_SIGNATURE: {
    message: 'the package is unsigned, incomplete, modified, or signed with an unknown key',
    action: 'Get the package from the vendor again. Nothing was changed.',
    retryable: false,
  },
  UPGRADE_NOT_NEWER: {
    message: 'release {version} is not newer than the active release {active}',
    action: 'Upload a newer package. Nothing was changed.',
    retryable: false,
  },
  UPGRADE_LAB_ONLY: {
    message: 'release {version} is for a lab only, and this site runs a production release',
    action: 'Upload a production package. Nothing was changed.',
    retryable: false,
  },
  UPGRADE_UPLOAD_FAILED: {
    message: 'the package could not be stored: {problem}',
    action: 'Check the free disk space, and upload the file again to one node.',
    retryable: false,
  },
  UPGRADE_NO_PACKAGE: {
    message: 'no machine holds the package of release {version}',
    action: 'Upload the package. Nothing was changed.',
    retryable: false,
  },
  UPGRADE_HOST_DOWN: {
    message: 'the host service does not respond on {hosts}',
    action: 'Repair or replace the machine first. Nothing was changed.',
    retryable: false,
  },
  UPGRADE_MIXED_RELEASES: {
    message: 'the machines run different releases: {releases}',
    action: 'Finish the earlier upgrade first, or have a second person approve an override.',
    retryable: false,
  },
  UPGRADE_SITE_UNHEALTHY: {
    message: 'the site is not healthy: {faults}',
    action: 'Repair it first, or have a second person approve an override. Nothing was changed.',
    retryable: false,
  },
  UPGRADE_NO_DRILL: {
    message: 'no failover drill has passed in the last 30 days',
    action:
      'Run a node failover drill (without a partner, a health check), or have a second person approve an override.',
    retryable: false,
  },
  UPGRADE_INTERRUPTS_CALLS: {
    message: 'the site has no partner node, so it cannot take calls during the upgrade',
    action: 'Arrange another way to take emergency calls, and set "acceptsInterruption".',
    retryable: false,
  },
  UPGRADE_NOT_READY: {
    message: '{hostId} is not ready: {problem}',
    action: 'Check the alarms, and "journalctl -u wardline-upgrade" on that machine.',
    retryable: true,
  },
  UPGRADE_INSTALL_FAILED: {
    message: 'the release could not be installed on {hostId}: {problem}',
    action: 'Correct this and upload the package again. No service was restarted.',
    retryable: false,
  },
  UPGRADE_ROLLED_BACK: {
    message: '{hostId} has returned to the previous release: {problem}',
    action: "Download the node's support bundle and report the fault, unless the cause was a power loss.",
    retryable: false,
  },
});
