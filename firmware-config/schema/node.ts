/** Schema of the node config: the settings that differ between the machines of a site. Unknown keys are rejected. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { DEFAULTS } from './defaults.js';
import { address, path, port, strict, version } from '#cluster/schema/fields.js';
import { configHints } from '#cluster/schema/hints.js';

export const NodeConfigSchema = Type.Object(
  {
    version,
    nodeId: Type.String({
      pattern: '^[a-z][a-z0-9]{0,7}$',
      description: "Enter the node's ID from the site config.",
    }),
    interface: Type.String({
      pattern: '^[a-zA-Z0-9_.-]{1,15}$',
      default: DEFAULTS.interface,
      description: 'Enter the name of the network interface on the service LAN, such as eth0.',
    }),
    /**
     * Set only by the lab's single mode, in which the node shares the host's network. The services that otherwise listen
     * on every address listen on this one, and the node leaves the host's firewall alone.
     */
    loopbackAddress: Type.Optional(address(configHints.nodeAddress.en)),
    /** The port of the host's SSH server, which the packet filter opens. */
    sshPort: port(DEFAULTS.sshPort),
    logLevel: Type.Enum(['debug', 'info', 'warn', 'error'], {
      default: 'info',
      description: fillHint(requestHints.use, { choices: '"debug", "info", "warn" or "error"' }),
    }),
    /** Major version of rqlited. Its flags were renamed in version 10. */
    rqlitedMajor: Type.Integer({
      minimum: 8,
      maximum: 99,
      default: DEFAULTS.rqlitedMajor,
      description: 'Enter the major version that "rqlited -version" prints, 8 or later.',
    }),
    paths: Type.Object(
      {
        node: path(DEFAULTS.paths.node),
        wardline: path(DEFAULTS.paths.wardline),
        rqlited: path(DEFAULTS.paths.rqlited),
        config: path(DEFAULTS.paths.config),
        data: path(DEFAULTS.paths.data),
        run: path(DEFAULTS.paths.run),
      },
      { ...strict, default: {} },
    ),
    /**
     * Without a key and certificate, the node generates its own. The files must be readable by the group wardline-sip.
     */
    sipTls: Type.Optional(
      Type.Object(
        {
          keyFile: Type.Optional(path()),
          /** The certificate with its chain. */
          certFile: Type.Optional(path()),
          /** The CA that signs the carriers' certificates. Default: the public CAs. */
          caFile: Type.Optional(path()),
          /** 48 bytes, identical on both partners, so that either can resume a phone's TLS session. */
          ticketKeysFile: Type.Optional(path()),
        },
        strict,
      ),
    ),
  },
  strict,
);

export type NodeConfig = Static<typeof NodeConfigSchema>;
