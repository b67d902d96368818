/**
 * Runs in the panel of a DR node. The shadow service has no network, so it gets the backup and the drill key over two
 * Unix sockets.
 */
import { once } from 'node:events';
import { chmod, rm } from 'node:fs/promises';
import { createServer, get, type IncomingMessage } from 'node:http';
import { pipeline, type Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { baseErrors } from '#cluster/base/base-errors.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { serveRpc, type RpcServer } from '#cluster/base/local-rpc.js';
import { implement, type Client } from '#cluster/base/contract.js';
import type { InvalidParam } from '#cluster/base/params.js';
import type { ShadowFiles } from '#firmware-config/paths/shadow-files.js';
import { DRILL_KEY_CONTRACT, type DrillKeyContract } from './contract.js';

export interface GatewayOptions {
  readonly files: Pick<ShadowFiles, 'backupSocket' | 'drillKeySocket'>;
  readonly openBackup: (signal: AbortSignal) => Promise<Readable>;
  /** The DR site's vault. */
  readonly vault: Client<DrillKeyContract>;
}

const GROUP_MODE = 0o660;

export function invalidParam({ field, expected }: InvalidParam): Error {
  return baseErrors.RPC_BAD_REQUEST({ problem: `${field} must be ${expected}`, example: '{}' });
}

/** @throws A system error if a socket cannot be created. */
export async function serveGateway({ files, openBackup, vault }: GatewayOptions): Promise<RpcServer> {
  const methods = implement(
    DRILL_KEY_CONTRACT,
    {
      drillCertificate: () => vault('drillCertificate'),
      unwrapDrillKey: (params) => vault('unwrapDrillKey', params),
    },
    invalidParam,
  );
  const keys = await serveRpc(files.drillKeySocket, methods, GROUP_MODE);
  // HTTP, unlike a bare stream, tells the receiver when a backup is incomplete.
  const server = createServer((_request, response) => {
    const closed = new AbortController();
    response.on('close', () => {
      closed.abort();
    });
    openBackup(closed.signal).then(
      (backup) => pipeline(backup, response, () => undefined),
      (error: unknown) => response.writeHead(503).end(describeErrorChain(error)),
    );
  });
  await rm(files.backupSocket, { force: true });
  await once(server.listen(files.backupSocket), 'listening');
  await chmod(files.backupSocket, GROUP_MODE);
  return {
    close: () => {
      server.close().closeAllConnections();
      return keys.close();
    },
  };
}

/** Requests a backup from the gateway. */
export async function fetchBackup(socketPath: string, signal: AbortSignal): Promise<Readable> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ socketPath, agent: false, signal }, resolve).on('error', reject);
  });
  if (response.statusCode !== 200) throw new Error(await text(response));
  return response;
}
