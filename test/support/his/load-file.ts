/** Loads files through business processes, without a panel. */
import { SLICE_BYTES, type FileSummary } from '#cluster/contracts/his-bulk.js';
import type { BusinessNode } from '../business/business-node.js';
import { waitFor } from '../wait.js';

interface Upload {
  /** They take turns. */
  readonly nodes: readonly BusinessNode[];
  readonly exportedWallMs: number;
  readonly interfaceId?: string;
}

/** Returns the ID of the file. */
export async function uploadFile(content: string | Buffer, upload: Upload): Promise<string> {
  const { nodes, exportedWallMs, interfaceId = 'his' } = upload;
  const file = Buffer.from(content);
  let position: { readonly offset: number; readonly fileId?: string } = { offset: 0 };
  for (let turn = 0; position.offset < file.length; turn += 1) {
    const end: number = position.offset + SLICE_BYTES;
    const slice = { base64: file.toString('base64', position.offset, end), isLast: end >= file.length };
    const node = nodes[turn % nodes.length]!;
    position = (
      await node.panel('loadSlice', { ...slice, position, interfaceId, exportedWallMs, by: 'clerk' })
    ).next;
  }
  return position.fileId!;
}

/** Runs the node's job until the file is stored. */
export function untilStored(node: BusinessNode, id: string): Promise<FileSummary> {
  return waitFor('the file is stored', async () => {
    await runFileJob(node);
    return (await node.panel('loadedFiles', { id })).files.find(({ state }) => state === 'stored');
  });
}

export async function runFileJob({ features }: BusinessNode): Promise<void> {
  await features
    .flatMap(({ jobs = [] }) => jobs)
    .find(({ name }) => name === 'his-files')!
    .run();
}

export async function approveFile(node: BusinessNode, id: string): Promise<FileSummary> {
  const { version } = await node.panel('filePreview', { id });
  await node.panel('approveFile', { id, version, approverName: 'manager' });
  return untilStored(node, id);
}
