/** Decodes, parses and queries XML from another system. No error quotes the document. */
import { DOMParser, Element, Node } from '@xmldom/xmldom';
import xpath, { type XPathValue } from '#xpath';
import { HisError, TooLargeError } from '../his-adapter.js';
import type { Item, Message } from './transport.js';

/** About 12,000 records of 15 elements, which fit the memory of a worker thread. */
const TAGS_AND_ATTRIBUTES_MAX = 400_000;
const DEPTH_MAX = 64;
const CHILD_NAME = /^[A-Za-z_]\w*$/;
const CHINESE_CHARSET = /^(gb-?18030|gbk|gb2312|cp936)$/i;

const invalid = (problem: string): HisError => new HisError('unknown', `the response ${problem}`);

/** The charset in the Content-Type header takes precedence over the XML declaration (RFC 7303 section 3.2). */
export function decodeBody(body: Buffer, contentType: string, defaultCharset: string): string {
  const declared =
    /charset="?([\w-]+)/i.exec(contentType) ??
    /^<\?xml[^>]*encoding=["']([\w-]+)/.exec(body.toString('latin1', 0, 100));
  const charset = declared?.[1] ?? defaultCharset;
  try {
    return new TextDecoder(CHINESE_CHARSET.test(charset) ? 'gb18030' : charset, { fatal: true }).decode(body);
  } catch {
    throw invalid('is not valid text in its character set');
  }
}

/**
 * Removes the namespaces, because platforms differ in theirs. Also numbers the nodes: xmldom's own comparison of
 * positions is so slow that sorting 2,000 records takes seconds.
 */
function prepareForXPath(document: Node): Node {
  const positions = new Map<Node, number>();
  function compareDocumentPosition(this: Node, other: Node): number {
    const isBefore = (positions.get(other) ?? 0) < (positions.get(this) ?? 0);
    return isBefore ? Node.DOCUMENT_POSITION_PRECEDING : Node.DOCUMENT_POSITION_FOLLOWING;
  }
  const visit = (node: Node, depth: number): void => {
    if (depth > DEPTH_MAX) throw invalid('is nested too deeply');
    positions.set(node, positions.size);
    Object.assign(node, { namespaceURI: null, compareDocumentPosition });
    if (node instanceof Element) for (const attribute of node.attributes) visit(attribute, depth);
    for (let child = node.firstChild; child !== null; child = child.nextSibling) visit(child, depth + 1);
  };
  visit(document, 0);
  return document;
}

/** A DTD is refused, and with it every entity other than the five predefined ones. */
export function parseXml(text: string): Node {
  if (/<!(DOCTYPE|ENTITY)/i.test(text))
    throw invalid('has a DOCTYPE or an entity declaration, which is not allowed');
  if (text.split(/[<=]/, TAGS_AND_ATTRIBUTES_MAX + 1).length > TAGS_AND_ATTRIBUTES_MAX)
    throw new TooLargeError(
      'unknown',
      `the response has more than ${String(TAGS_AND_ATTRIBUTES_MAX)} XML tags and attributes`,
    );
  const parser = new DOMParser({
    locator: false,
    onError: (level) => {
      if (level !== 'warning') throw new SyntaxError(level);
    },
  });
  try {
    return prepareForXPath(parser.parseFromString(text.trim(), 'text/xml'));
  } catch (error) {
    throw error instanceof HisError ? error : invalid('is not well-formed XML');
  }
}

function evaluate(path: string, node: Node): XPathValue {
  try {
    return xpath.parse(path).evaluate({ node });
  } catch {
    throw new HisError('unknown', `the XPath expression cannot be evaluated: ${path}`);
  }
}

export const selectText = (path: string, node: Node): string => evaluate(path, node).stringValue().trim();

function selectNodes(path: string, node: Node): readonly Node[] {
  const nodes = evaluate(path, node).toArray?.();
  if (nodes === undefined)
    throw new HisError('unknown', `the XPath expression does not select nodes: ${path}`);
  return nodes;
}

/** Returns the text of every selected node, or else the value of the expression unless it is empty. */
export function selectTexts(path: string, node: Node): readonly string[] {
  // Most fields name a child, and a day's list has 100,000 of them. XPath would take most of the poll's time.
  if (CHILD_NAME.test(path))
    return [...node.childNodes]
      .filter((child) => child instanceof Element && child.localName === path)
      .map((child) => (child.textContent ?? '').trim());
  const value = evaluate(path, node);
  return value.toArray?.().map((one) => selectText('.', one)) ?? [value.stringValue().trim()].filter(Boolean);
}

function listPaths(node: Node, prefix: string): readonly string[] {
  const attributes =
    node instanceof Element ? [...node.attributes].filter(({ name }) => !/^xmlns|:/.test(name)) : [];
  const children = [...node.childNodes].filter((child) => child instanceof Element);
  const hasText = children.length === 0 && (attributes.length === 0 || node.firstChild !== null);
  return [
    ...(hasText ? [prefix.slice(0, -1) || '.'] : []),
    ...attributes.map(({ name }) => `${prefix}@${name}`),
    ...children.flatMap((child) => {
      // HL7 v3 tells the identifiers of one person or act apart by their root.
      const root = child.getAttribute('root') ?? '';
      return listPaths(
        child,
        `${prefix}${child.localName ?? '*'}${/^[\d.]+$/.test(root) ? `[@root='${root}']` : ''}/`,
      );
    }),
  ];
}

const itemOf = (node: Node): Item => ({
  texts: (path) => selectTexts(path, node),
  paths: () => listPaths(node, ''),
});

export function parseXmlMessage(text: string): Message {
  const document = parseXml(text);
  return { ...itemOf(document), items: (path = '/') => selectNodes(path, document).map(itemOf) };
}
