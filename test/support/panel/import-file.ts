/** Uses an import route as the panel's dialog does. */
import { buffer } from 'node:stream/consumers';
import { writeXlsx } from '#cluster/tabular/write-xlsx.js';
import type { ImportRequest, ImportResponse } from '#web-admin/http/run-import.js';

/** Asks for the preview, and accepts it. The response has no result if the file has a problem, or nothing new. */
export async function importFile<Result = unknown>(
  post: (body: ImportRequest) => Promise<unknown>,
  file: string | Buffer,
): Promise<ImportResponse<Result>> {
  const ask = async (accepted: ImportRequest): Promise<ImportResponse<Result>> => {
    const response = (await post({
      fileBase64: Buffer.from(file).toString('base64'),
      ...accepted,
    })) as object;
    if (!('preview' in response)) throw new Error(`the import was refused: ${JSON.stringify(response)}`);
    return response as ImportResponse<Result>;
  };
  return ask({ accept: (await ask({})).preview.digest });
}

/** Returns the problems as `line:field`. */
export function placesOf({ preview }: ImportResponse<unknown>): string[] {
  return preview.problems.map(({ line, field }) => `${line}:${field}`);
}

export function workbookOf([header = [], ...rows]: readonly (readonly string[])[]): Promise<Buffer> {
  return buffer(writeXlsx([{ title: 'Sheet1', header, rows }]));
}
