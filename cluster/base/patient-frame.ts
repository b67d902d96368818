/**
 * The frame of every page that a patient opens by a link: surveys, follow-up, consent forms and reports. A session is a
 * hidden form field, so it is in no URL or cookie. Pure.
 */

const STYLE = `
*{box-sizing:border-box}
body{margin:0;background:#fff;color:#1c2526;font:16px/1.55 system-ui,sans-serif}
main{max-width:36rem;margin:auto;padding:12px 16px}
h1{margin:0 0 10px;font-size:20px;line-height:1.3}
h2{margin:18px 0 6px;font-size:16px}
.text{white-space:pre-wrap;overflow-wrap:break-word}
.hint,footer{color:#566364;font-size:14px}
.demo,[role=alert]{padding:6px 10px;border-radius:6px;background:#fdecea;color:#9c1f15}
label{display:block;margin:12px 0}
input:not([type]),select,textarea{display:block;width:100%;padding:9px;border:1px solid #8a9797;border-radius:6px;background:#fff;font:inherit}
[type=checkbox]{width:20px;height:20px;margin:0 8px 0 0;vertical-align:-4px;accent-color:#0b7468}
fieldset{min-width:0;margin:0;padding:0;border:0}
fieldset label:has(:checked){border-color:#0b7468;background:#e3f4f1}
[type=radio]{accent-color:#0b7468}
canvas{display:block;width:100%;border:1px dashed #8a9797;border-radius:6px;touch-action:none}
button{width:100%;margin:6px 0;padding:11px;border:1px solid #0b7468;border-radius:6px;background:#0b7468;color:#fff;font:inherit;cursor:pointer}
button.plain{background:#fff;color:#0b7468}
button.link{width:auto;margin:0;padding:4px 0;border:0;background:none;color:#0b7468;text-decoration:underline}
summary{margin-top:12px;padding:6px 0;color:#0b7468;cursor:pointer}
footer{display:flex;justify-content:space-between;align-items:center;margin-top:14px}
a{color:#0b7468}`;

export const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"']/g, (character) => `&#${String(character.charCodeAt(0))};`);

export const formOf = (session: string, content: string, attributes = ''): string =>
  `<form method="post" ${attributes}><input type="hidden" name="session" value="${escapeHtml(session)}">${content}</form>`;

interface FrameOptions {
  /** The switch of the language posts it, so that the visit continues. */
  readonly session?: string | undefined;
  /** False omits the switch, for a page that a second request would not show again. */
  readonly hasSwitch?: boolean;
  /** The page's own CSS, which follows that of the frame. */
  readonly style?: string;
}

function renderSwitch(language: 'zh' | 'en', session: string | undefined): string {
  const [other, name] = language === 'zh' ? ['en', 'English'] : ['zh', '中文'];
  return typeof session === 'string'
    ? formOf(session, `<button class="link" lang="${other}">${name}</button>`, `action="?lang=${other}"`)
    : `<a href="?lang=${other}" lang="${other}">${name}</a>`;
}

/** @param content HTML. Like `words`, it is not escaped here. */
export function renderFrame(
  language: 'zh' | 'en',
  words: Readonly<Record<'title' | 'emergency', string>>,
  content: string,
  { session, hasSwitch = true, style = '' }: FrameOptions,
): string {
  const switcher = hasSwitch ? renderSwitch(language, session) : '';
  return `<!doctype html>
<html lang="${language === 'zh' ? 'zh-CN' : 'en'}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="robots" content="noindex">
<title>${words.title}</title><style>${STYLE}${style}</style>
<main>${content}<footer><span>${words.emergency}</span>${switcher}</footer></main></html>`;
}
