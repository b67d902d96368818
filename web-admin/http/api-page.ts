/**
 * Renders the API reference page for integrators. It is generated from the contract, so it always matches the server.
 * Pure.
 */
import { CONTRACT } from './contract.js';
import type { Endpoint } from './endpoint.js';
import { escapeHtml } from './status-page.js';

interface Schema {
  readonly type?: string;
  readonly const?: string | number | boolean;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly description?: string;
  readonly default?: unknown;
}

const STYLE = `
:root { color-scheme: light dark; --line: #8884; --soft: #888; }
body { margin: 0 auto; max-width: 72rem; padding: 2rem; font: 15px/1.6 "PingFang SC", "Noto Sans CJK SC", "Microsoft YaHei", system-ui, sans-serif; }
section { border-top: 1px solid var(--line); padding: .8rem 0; }
h1 { font-size: 1.5rem; } h2 { font: 600 1rem/1.6 ui-monospace, monospace; margin: 0; overflow-wrap: anywhere; }
p { margin: .2rem 0; } .who, td:last-child { color: var(--soft); }
table { border-collapse: collapse; margin-top: .4rem; } td { padding: .1rem 1.2rem .1rem 0; vertical-align: top; }
`;

function kindOf({ type = '', const: only, enum: words, anyOf }: Schema): string {
  if (anyOf !== undefined) return anyOf.map(kindOf).join(' | ');
  return words?.join(' | ') ?? String(only ?? type);
}

/** Flattens unions and arrays into the schemas that they contain. */
function shapesOf(schema: Schema): readonly Schema[] {
  const { anyOf, items } = schema;
  return anyOf?.flatMap(shapesOf) ?? (items === undefined ? [schema] : shapesOf(items));
}

/**
 * Returns the table rows for one part of a route: path, query, body or response. Fields shared by union variants are
 * listed once.
 */
function rowsOf(part: string, schema: Schema = {}): readonly string[] {
  const rows = shapesOf(schema).flatMap(({ properties = {}, required = [] }) =>
    Object.entries(properties).map(([name, field]) => {
      const isNeeded = required.includes(name) && field.default === undefined;
      const cells = [`${name}${isNeeded ? '' : '?'}`, part, kindOf(field), field.description ?? ''];
      return `<tr>${cells.map((cell) => `<td>${escapeHtml(cell)}</td>`).join('')}</tr>`;
    }),
  );
  return [...new Set(rows)];
}

function describeRoute(key: string, endpoint: Endpoint): string {
  const { summary, access, params, query, body, response, produces } = endpoint;
  const parts = { path: params, query, body, answer: response };
  const rows = Object.entries(parts).flatMap(([part, schema]) => rowsOf(part, schema));
  const who = typeof access === 'string' ? access : access.join(', ');
  return [
    `<section><h2>${escapeHtml(key)}</h2><p>${escapeHtml(summary)}</p>`,
    `<p class="who">${escapeHtml(who)} · ${escapeHtml(produces ?? 'application/json')}</p>`,
    ...(rows.length === 0 ? [] : [`<table>${rows.join('')}</table>`]),
    '</section>',
  ].join('');
}

/**
 * Renders the API reference as HTML.
 * @param nonce The nonce in the response's Content-Security-Policy.
 */
export function renderApiPage(nonce: string): string {
  const routes = Object.entries(CONTRACT).map(([key, endpoint]) => describeRoute(key, endpoint));
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Wardline · API</title>
<style nonce="${nonce}">${STYLE}</style>
</head>
<body>
<main>
<h1>Wardline API · 接口</h1>
<p>Requests that change data must include the header <code>x-wardline: 1</code>. Errors have the form
<code>{"error": {"code", "message", "action", "retryable", "fields"}}</code>.
Machine-readable specification: <a href="/api/openapi.json">OpenAPI 3.1</a>.</p>
${routes.join('\n')}
</main>
</body>
</html>
`;
}
