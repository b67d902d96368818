/** Shell scripts that attack root as a compromised service would, with links in the service's own folders. */

/** The entries that root once used. An attacker may have created them then. */
export const USED_BY_RELEASE_1_0 = [
  ...['journal', 'tls-key.pem', 'tls-certificate.pem', 'hospital-key.pem', 'hospital-certificate.pem'].map(
    (name) => `/var/lib/wardline/admin/${name}`,
  ),
  ...['control-secret', 'control-secret.new'].map((name) => `/run/wardline/sip-engine/${name}`),
  ...['notify.fifo', 'verdict', 'verdict.own'].map((name) => `/run/wardline/vrrp/${name}`),
  '/run/wardline/admin/first-code-key',
];

/** The access times are old, so that even a read changes them. */
export const MAKE_TARGETS = `set -e; mkdir -p /etc/target/folder; cd /etc/target
  for file in file folder/file; do echo only-for-root > $file; done
  chmod go= file folder folder/file; touch -a -d 2001-01-01 file folder folder/file`;

/** Its output changes if a target is changed, read or copied. */
export const OBSERVE_TARGETS = `cd /etc/target; ls; stat -c '%n %a %U:%G %s %x %z' file folder folder/file
  grep -rlsD skip only-for-root /run/wardline /var/lib/wardline || true`;

/** Prints every entry of the top folders in which a user other than root can replace entries. */
export const LIST_SERVICE_ENTRIES = `find /etc/wardline /run/wardline /var/lib/wardline \\
  -type d \\( ! -user root -o -perm /022 \\) -prune -exec find {} -mindepth 1 -maxdepth 1 \\;`;

export function plantLinks(target: 'file' | 'folder' | 'missing', entries: readonly string[]): string {
  return `set -e; for entry in ${entries.join(' ')}; do
    [ -d \${entry%/*} ] || continue
    rm -rf $entry; ln -s /etc/target/${target} $entry; chown -fh --reference=\${entry%/*} $entry || true
  done`;
}
