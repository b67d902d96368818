/** Error catalogue of the package build. */
import { defineErrors } from '#cluster/base/errors.js';

export const packageErrors = defineErrors({
  PACKAGE_BAD_INPUT: {
    message: '{option}: {problem}',
    action: "Give the maker's release archive and its published SHA-256 checksum, or omit both options.",
    retryable: false,
    note: 'The Node or rqlite archive for `npm run package` is missing, incomplete or has another checksum.',
  },
  PACKAGE_NO_STATUS: {
    message: '--debian-updates: {path} does not exist',
    action: 'Give the file /var/lib/dpkg/status of the oldest image that is still supported.',
    retryable: false,
  },
  PACKAGE_DOWNLOAD_FAILED: {
    message: '{url}: {problem}',
    action:
      'Try again, or download the archive yourself and pass it with {option} and its checksum with {option}-sha256.',
    retryable: true,
    note: '`npm run package -- --production` could not fetch a release, or found no published checksum, or another one.',
  },
  PACKAGE_LAB_ONLY: {
    message: '--production: the package would be lab-only: {reasons}',
    action: "Use the makers' releases of a supported Node LTS and of rqlite 8. No package was written.",
    retryable: false,
  },
  PACKAGE_NEEDS_KEY: {
    message: '--production: a production package must be signed',
    action:
      'Add --sign with the release key. Create one with "openssl genpkey -algorithm ed25519 -out FILE".',
    retryable: false,
  },
});
