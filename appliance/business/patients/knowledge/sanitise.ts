/** Reduces HTML to what the editor can produce. Every article passes through here before it is stored. */
import sanitizeHtml from 'sanitize-html';

const INLINE = ['strong', 'em', 'u', 's', 'code', 'a', 'br'];
const BLOCKS = [
  'p',
  'h2',
  'h3',
  'ul',
  'ol',
  'li',
  'blockquote',
  'pre',
  'hr',
  'table',
  'tbody',
  'tr',
  'th',
  'td',
];
/** Without their tags, m², 10⁹ and the like would become wrong numbers. */
const SCRIPTS = ['sup', 'sub'];
const SPANS = ['colspan', 'rowspan'];

function transformLink(tagName: string, attribs: sanitizeHtml.Attributes): sanitizeHtml.Tag {
  // No id is kept, so a footnote's link would lead nowhere. A span is not allowed, which leaves only its text.
  if (/^#(?!\/)/.test(attribs['href'] ?? '')) return { tagName: 'span', attribs: {} };
  // A link must not replace the page of an agent who is in a call.
  return { tagName, attribs: { ...attribs, target: '_blank', rel: 'noopener noreferrer' } };
}

const OPTIONS: sanitizeHtml.IOptions = {
  allowedTags: [...INLINE, ...BLOCKS, ...SCRIPTS],
  allowedAttributes: { a: ['href', 'target', 'rel'], ol: ['start'], th: SPANS, td: SPANS },
  allowedSchemes: ['http', 'https'],
  allowProtocolRelative: false,
  nonTextTags: ['script', 'style', 'textarea', 'option', 'title', 'xml'],
  nestingLimit: 40,
  transformTags: {
    a: transformLink,
    b: 'strong',
    i: 'em',
    del: 's',
    strike: 's',
    div: 'p',
    h1: 'h2',
    h4: 'h3',
    h5: 'h3',
    h6: 'h3',
  },
};

export function sanitise(html: string): string {
  return sanitizeHtml(html, OPTIONS).trim();
}
