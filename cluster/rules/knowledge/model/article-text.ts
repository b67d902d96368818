/** Converts an article to plain text. Pure. */

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"' };

/** Returns the text of sanitised HTML, with one line for each block. */
export function textOfHtml(html: string): string {
  return html
    .replaceAll(/<\/?(?:strong|em|u|s|code|a|sup|sub)\b[^>]*>/g, '')
    .replaceAll(/(?:<[^>]*>)+/g, '\n')
    .replaceAll(/&(amp|lt|gt|quot);/g, (_, name: string) => ENTITIES[name] ?? '')
    .trim();
}
