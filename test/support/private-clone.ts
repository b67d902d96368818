/**
 * A copy of this checkout, and of Node, in a home folder of mode 700. It reuses the installed packages and the build.
 * Commands run in a terminal and in their own mount namespace, so the host gets no user and no sudo rule.
 */
import { randomUUID } from 'node:crypto';
import { mkdtemp, rmdir, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { run } from '#ops/tooling/lab/shell.js';
import { projectRoot } from './project-files.js';
import { RunningProgram } from './running-program.js';
import type { TestContext } from './spec.js';

const options = { clock: new RealClock(), deadlineMs: 120_000 };
const USER_ID = '61234';
const DOCKER_CAPABILITIES =
  '-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid,+setpcap,+net_bind_service,+net_raw,+sys_chroot,+mknod,+audit_write,+setfcap';

/** The command prefix for each kind of account. */
const ACCOUNTS = {
  root: '',
  user: `setpriv --reuid ${USER_ID} --regid ${USER_ID} --init-groups`,
  container: `setpriv --inh-caps -all --bounding-set ${DOCKER_CAPABILITIES}`,
};
export type Account = keyof typeof ACCOUNTS;

/** The arguments are the checkout, the home folder, Node and the owner. The build stays valid because times are kept. */
const COPY = `
cd "$0"
mkdir -p "$1/wardline/node_modules" "$1/bin" "$1/layers"
git ls-files -z --cached --others --exclude-standard | xargs -0 cp -a --parents -t "$1/wardline"
cp -a --parents dist artefacts/programs artefacts/lab artefacts/panel artefacts/manual artefacts/demo-page artefacts/prompts "$1/wardline"
cp "$2" "$1/bin/node"
cp -a "$(dirname "$(realpath "$(command -v npm)")")/.." "$1/npm"
ln -s ../npm/bin/npm-cli.js "$1/bin/npm"
chown -R "$3:$3" "$1"
`;

export class PrivateClone {
  readonly home: string;
  readonly folder: string;
  readonly password = randomUUID();
  readonly #account: Account;

  private constructor(home: string, account: Account) {
    this.home = home;
    this.folder = `${home}/wardline`;
    this.#account = account;
  }

  static async create(t: TestContext, account: Account): Promise<PrivateClone> {
    const home = await mkdtemp('/var/tmp/wardline-home-');
    t.defer(() => rmdir(home));
    // Deleting this many files from a busy disk takes longer than a clean-up may.
    await run(['mount', '-t', 'tmpfs', '-o', 'mode=700', 'tmpfs', home], options);
    t.defer(() => run(['umount', '--lazy', home], options));
    await run(
      ['sh', '-ec', COPY, projectRoot, home, process.execPath, account === 'user' ? USER_ID : '0'],
      options,
    );
    return new PrivateClone(home, account);
  }

  /**
   * Runs one program in the copy, so a list of commands needs `sh -c`. Its standard input is typed into its terminal.
   * @param setUp A shell command that root runs first, in the same mount namespace.
   */
  async run(t: TestContext, command: string, setUp = ''): Promise<RunningProgram> {
    const { home, folder, password } = this;
    const script = `
      mount -t tmpfs tmpfs ${home}/layers
      cd ${home}/layers
      mkdir etc etc-work modules modules-work
      chown --reference=${folder} modules
      mount -t overlay -o lowerdir=/etc,upperdir=etc,workdir=etc-work overlay /etc
      mount -t overlay -o "lowerdir=${projectRoot}/node_modules,upperdir=modules,workdir=modules-work" overlay ${folder}/node_modules
      echo "visitor:$(openssl passwd -6 ${password}):${USER_ID}:${USER_ID}::${home}:/bin/sh" >>/etc/passwd
      echo visitor:x:${USER_ID}: >>/etc/group
      printf 'Defaults timestamp_timeout=0, !lecture\\nvisitor ALL=(ALL:ALL) ALL\\n' >/etc/sudoers.d/visitor
      ${setUp}
      cd ${folder}
      stty columns 200
      exec ${ACCOUNTS[this.#account]} env -i HOME=${home} PATH=${home}/bin:/usr/bin:/bin npm_config_update_notifier=false ${command}
    `;
    await writeFile(`${home}/run.sh`, script);
    const inTerminal = ['--quiet', '--return', '--command', `exec unshare --mount sh -e ${home}/run.sh`];
    return new RunningProgram('script', [...inTerminal, '/dev/null']).endWith(t, 'SIGTERM');
  }
}
