/** The panel's side of an SMB or NFS share. It uses only a socket, so a hung server blocks none of its threads. */
import { randomBytes, randomUUID } from 'node:crypto';
import { waitAtMost } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { callRpc } from '#cluster/base/local-rpc.js';
import type { ShareLocation } from '#cluster/contracts/share.js';
import type { ShareFailure } from '../contract.js';
import { FILE_TIMEOUT_MS, remoteFiles } from '../target/folder-files.js';
import { FolderTarget } from '../target/folder-target.js';
import type { TargetServices } from '../target/target-services.js';
import { serverOf } from './share-location.js';

type ShareServices = Pick<TargetServices, 'connector' | 'clock' | 'openShare'> & {
  readonly host: Pick<TargetServices['host'], 'siteId' | 'nodeId'>;
};

const CONNECT_TIMEOUT_MS = 4000;
const PROBE_TIMEOUT_MS = 30_000;
/** Another node waits ten seconds for the result. */
const TEST_TIMEOUT_MS = 9000;
const EXIT_WAIT_MS = 1000;

const MOUNT_CAUSES = [
  [/\bENODEV\b/, 'unsupported'],
  [/\b(EACCES|EPERM)\b/, 'denied'],
  [/\b(ENOENT|ENXIO|ENOTDIR)\b/, 'missing'],
] as const;

/** @returns The socket of the process that has the share. */
async function open({ connector, openShare }: ShareServices, location: ShareLocation): Promise<string> {
  if (openShare === undefined) throw new TypeError('this program cannot mount a share');
  const connection = await connector.connect(serverOf(location), AbortSignal.timeout(CONNECT_TIMEOUT_MS));
  const address = connection.remoteAddress ?? '';
  connection.destroy();
  return (await openShare({ location, address })).socket;
}

export function shareTarget(services: ShareServices, location: ShareLocation): FolderTarget {
  const { host, clock } = services;
  let path: string | undefined;
  const files = remoteFiles(async (method, params) => {
    const deadlineMs = method === 'probe' ? PROBE_TIMEOUT_MS : FILE_TIMEOUT_MS;
    for (let isRepeated = false; ; isRepeated = true) {
      path ??= await open(services, location);
      try {
        return await callRpc({ path, method, params, deadlineMs, clock });
      } catch (error) {
        if (isOperatingError(error, 'RPC_TIMEOUT')) throw new Error(`${location.share} does not respond`);
        if (isRepeated || !isOperatingError(error, 'RPC_UNREACHABLE')) throw error;
        // The process ends when it is idle.
        await clock.sleep(EXIT_WAIT_MS);
        path = undefined;
      }
    }
  });
  return new FolderTarget({ files, siteId: host.siteId, nodeId: host.nodeId });
}

/** Mounts a share on this node, and writes, reads and deletes a file of random bytes. */
export async function testShare(
  services: ShareServices,
  location: ShareLocation,
): Promise<{ readonly failure?: ShareFailure }> {
  const target = shareTarget(services, location);
  const content = randomBytes(4096);
  const object = { folder: `test-${services.host.nodeId}`, name: randomUUID(), bytes: content.length };
  const test = async (): Promise<{ readonly failure?: ShareFailure }> => {
    try {
      await target.probe();
    } catch (error) {
      const detail = describeErrorChain(error);
      const cause = MOUNT_CAUSES.find(([pattern]) => pattern.test(detail))?.[1] ?? 'unreachable';
      return { failure: { cause, detail } };
    }
    try {
      await target.write(object.folder, object.name, content);
      const isIntact = content.equals(await target.read(object));
      await target.remove(object);
      return isIntact ? {} : { failure: { cause: 'unwritable', detail: 'the file came back changed' } };
    } catch (error) {
      return { failure: { cause: 'unwritable', detail: describeErrorChain(error) } };
    }
  };
  const result = await waitAtMost(services.clock, TEST_TIMEOUT_MS, test());
  return result ?? { failure: { cause: 'unreachable', detail: `${location.share} does not respond` } };
}
