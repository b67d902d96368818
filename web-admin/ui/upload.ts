/** Uploads a large file in chunks, each of which fits into the panel's request timeout. */
const CHUNK_BYTES = 512 * 1024;

export function toBase64(chunk: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => {
      resolve((reader.result as string).split(',')[1] ?? '');
    };
    reader.onerror = () => {
      reject(reader.error ?? new Error('the file cannot be read'));
    };
    reader.readAsDataURL(chunk);
  });
}

export async function uploadInChunks(
  file: File,
  send: (chunk: { readonly offset: number; readonly base64: string }) => Promise<unknown>,
  onProgress: (percent: number) => void,
): Promise<void> {
  for (let offset = 0; offset === 0 || offset < file.size; offset += CHUNK_BYTES) {
    onProgress(Math.floor((100 * offset) / (file.size || 1)));
    await send({ offset, base64: await toBase64(file.slice(offset, offset + CHUNK_BYTES)) });
  }
}
