/** Decides which files may be attached: only listed types whose content matches their name. Pure. */

/** In base64, such a file fits into one request between two panels. */
export const ATTACHMENT_BYTES_MAX = 5 * 1024 * 1024;
export const ATTACHMENTS_MAX = 20;

/** The names of the members of a ZIP archive are not compressed. */
function isOfficeDocument(content: string): boolean {
  return (
    content.startsWith('PK\x03\x04') &&
    content.includes('[Content_Types].xml') &&
    !/vbaProject|\/(embeddings|activeX|macrosheets)\//i.test(content)
  );
}

const isJpeg = (content: string): boolean => content.startsWith('\xff\xd8\xff');

/** Keyed by extension. Each function gets the content with one character per byte. */
const CHECKS = new Map<string, (content: string) => boolean>([
  ['pdf', (content) => content.startsWith('%PDF-')],
  ['jpg', isJpeg],
  ['jpeg', isJpeg],
  ['png', (content) => content.startsWith('\x89PNG')],
  ['docx', isOfficeDocument],
  ['xlsx', isOfficeDocument],
  ['txt', (content) => !content.startsWith('#!') && !content.includes('\0')],
  ['mp3', (content) => /^(ID3|\xff[\xe0-\xff])/.test(content)],
  ['wav', (content) => content.startsWith('RIFF') && content.startsWith('WAVE', 8)],
]);

export const ATTACHMENT_EXTENSIONS: readonly string[] = [...CHECKS.keys()];

/** @param content The file, decoded as Latin-1. */
export function isAllowedAttachment(name: string, content: string): boolean {
  // A control character can reverse the text, and so disguise the extension.
  const extension = /^[^\p{C}/\\]+\.(\w+)$/u.exec(name)?.[1] ?? '';
  return CHECKS.get(extension.toLowerCase())?.(content) === true;
}
