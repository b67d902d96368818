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
/** A website or a page of the panel. A link to a footnote or a neighbouring file would lead nowhere. */
const REACHABLE = /^\s*(?:https?:|#?\/)/i;

const OPTIONS: sanitizeHtml.IOptions = {
  allowedTags: [...INLINE, ...BLOCKS, ...SCRIPTS],
  allowedAttributes: { a: ['href', 'target', 'rel'], ol: ['start'], th: SPANS, td: SPANS },
  allowedSchemes: ['http', 'https'],
  allowProtocolRelative: false,
  nonTextTags: ['script', 'style', 'textarea', 'option', 'title', 'xml'],
  nestingLimit: 40,
  exclusiveFilter: ({ tag, attribs }) =>
    tag === 'a' && !REACHABLE.test(attribs['href'] ?? '') && 'excludeTag',
  transformTags: {
    // A link must not replace the page of an agent who is in a call.
    a: sanitizeHtml.simpleTransform('a', { target: '_blank', rel: 'noopener noreferrer' }),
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
