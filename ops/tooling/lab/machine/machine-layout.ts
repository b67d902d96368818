/**
 * Defines the layout of a machine's state folder on the host, and its boot script. Apart from the read-only root, the
 * state folder is all that a machine shares with the host.
 */
import type { CallConfigs, RenderedFile } from '#firmware-config/render/render-node.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import type { RecogniserSetting } from '#firmware-config/load/recogniser-setting.js';
import { supervisorFiles } from '../../../host/lab-supervisor-port.js';
import type { LabMember } from './lab-apply.js';

/** A machine's configuration, already validated on the host. */
export interface MachineConfigs {
  /** In single mode, the folder that holds the machine's /etc, /run and /var. Empty if it has its own mounts. */
  readonly root: string;
  readonly site: Site;
  readonly node: NodeConfig;
  readonly calls: CallConfigs;
  /** The machine's cluster certificates and keys. */
  readonly pki: readonly RenderedFile[];
  /** On a managed site, the membership with which a new disk starts. Its files replace `pki`. */
  readonly member?: LabMember | undefined;
  /** Whether the supervisor starts the panel and the vault in demo mode. */
  readonly hasDemoLogin?: boolean;
  readonly hasPublicListener?: boolean;
  /** Whether the time of day of Wardline's processes can be stepped (stepped-clock.ts). */
  readonly hasSteppedClock?: boolean;
  /** The recogniser with which a new disk starts. */
  readonly speech?: RecogniserSetting | undefined;
}

export interface MachineLayout {
  /** MachineConfigs as JSON. */
  readonly configs: string;
  /** ext4 image of the machine's disk. It survives a power cut. */
  readonly disk: string;
  /** Logs of the services and the supervisor. They survive a power cut, for diagnosis. */
  readonly logs: string;
  /** Unix socket of the supervisor (cluster/base/local-rpc). */
  readonly socket: string;
}

export function machineLayout(stateFolder: string): MachineLayout {
  return {
    configs: `${stateFolder}/configs.json`,
    disk: `${stateFolder}/disk.img`,
    ...supervisorFiles(stateFolder),
  };
}

/**
 * Boot script of a machine, run by sh as PID 1 of new PID and mount namespaces (docs/adr/0001). `$1` is the disk image
 * or a folder; the remaining arguments are the supervisor command. sh remains as init and reaps orphans.
 */
export const BOOT_SCRIPT = `
set -e
mount -t proc proc /proc
mount -t tmpfs -o mode=755,size=1g tmpfs /run
for folder in etc var/lib; do
  mkdir -p /run/overlay/$folder/upper /run/overlay/$folder/work
  mount -t overlay overlay -o lowerdir=/$folder,upperdir=/run/overlay/$folder/upper,workdir=/run/overlay/$folder/work /$folder
done
mkdir -p /etc/wardline /var/lib/wardline /run/wardline
if [ -d "$1" ]; then mount --bind "$1" /var/lib/wardline; else mount -o loop "$1" /var/lib/wardline; fi
shift
"$@"
exit $?
`;
