/** Error catalogue of backups, restores and the recovery kit. */
import { defineErrors } from '#cluster/base/errors.js';

export const backupErrors = defineErrors({
  BACKUP_NOT_FOUND: {
    message: 'no responding node has an intact copy of the backup "{backupId}"',
    action: 'Choose a backup from the list, or upload the file.',
    retryable: false,
  },
  BACKUP_DAMAGED: {
    message: 'the file is damaged, incomplete or not a backup: {problem}',
    action: 'Use another copy or an earlier backup. Nothing was changed.',
    retryable: false,
  },
  BACKUP_UNKNOWN_KEY: {
    message:
      'the backup is encrypted to the key {keyId}, which belongs to another site or to an earlier installation',
    action: "If it is this site's backup, import its recovery kit first. Nothing was changed.",
    retryable: false,
  },
  BACKUP_OTHER_SITE: {
    message: 'the file belongs to the site "{siteId}", and this site is "{ownSiteId}"',
    action: 'Use a file of this site, or install the nodes with the original site ID. Nothing was changed.',
    retryable: false,
  },
  BACKUP_RELEASE_TOO_OLD: {
    message: 'the backup was made by release {release}, and this release restores backups from 1.1 onwards',
    action: 'Restore it on an installation of release 1.1, and upgrade that. Nothing was changed.',
    retryable: false,
  },
  BACKUP_NEWER_RELEASE: {
    message: 'the backup was made by release {release}, which is newer than the installed one',
    action: 'Upgrade the nodes first. Nothing was changed.',
    retryable: false,
  },
  BACKUP_DISK_FULL: {
    message: 'node {node} needs {neededMb} MB of free disk space, and has {freeMb} MB',
    action: 'Free some space on its data disk, or keep fewer backups.',
    retryable: false,
  },
  BACKUP_STORE_DOWN: {
    message: 'the store on node {node} is unavailable or out of date: {problem}',
    action: 'Repair the store as the Nodes page says, then try again.',
    retryable: true,
  },
  BACKUP_TRIAL_FAILED: {
    message: 'the temporary rqlited for the trial restore did not start: {problem}',
    action: 'Check "paths.rqlited" in node.json, and the memory of the node.',
    retryable: true,
  },
  BACKUP_NOT_COPIED: {
    message: 'the backup is only on node {node}: {problem}',
    action: 'Download it now. The other nodes copy it as soon as they can.',
    retryable: true,
  },
  BACKUP_UPLOAD_INTERRUPTED: {
    message: 'this node lacks the earlier parts of the upload',
    action: 'Upload the file again.',
    retryable: false,
  },
  BACKUP_CONFIG_REFUSED: {
    message: 'call control did not accept the restored configuration "{kind}": {problem}',
    action: 'The previous version stays in use. Add what the restored one needs, such as a trunk.',
    retryable: false,
  },
  BACKUP_TARGET_NONE: {
    message: 'the site has no backup target',
    action: 'Set one under Recovery → Backups, or with "wardline backup set-target".',
    retryable: false,
  },
  BACKUP_TARGET_FAILED: {
    message: 'cannot use the backup target: {problem}',
    action:
      'Check that the share is mounted on every node, or that the S3 server runs, has space and accepts the key.',
    retryable: true,
  },
  BACKUP_TARGET_FULL: {
    message: 'the backup target is full',
    action: 'Enlarge it or raise its quota. Nothing was deleted, and copying continues by itself.',
    retryable: true,
  },
  BACKUP_TARGET_LACKS: {
    message: 'the backup target has no intact copy of {what}',
    action:
      "Check the target's storage and what it lacks under Recovery → Backups, and that the latest recovery kit is imported.",
    retryable: false,
  },
  KIT_PASSPHRASE_INPUT: {
    message: '{problem}',
    action: 'Run the command again and type the passphrase, or use --passphrase-file.',
    retryable: false,
  },
  KIT_WEAK_PASSPHRASE: {
    message: 'the passphrase is too easy to guess',
    action: 'Use at least 16 characters, of which 8 are different, such as five random words.',
    retryable: false,
  },
  KIT_WRONG_PASSPHRASE: {
    message: 'the passphrase is wrong, or the recovery kit was altered',
    action: 'Enter the passphrase that was chosen when this kit was saved. Nothing was changed.',
    retryable: false,
  },
  KIT_DAMAGED: {
    message: 'the file is damaged or not a recovery kit',
    action: 'Use another copy of the kit. Nothing was changed.',
    retryable: false,
  },
});
