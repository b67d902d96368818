/** Finds the SQL statements of a compiled module whose text does not depend on a value at run time. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import ts from 'typescript';
import { projectRoot, readProjectFiles } from '../project-files.js';

/** Upper case and a second word tell SQL from prose, and from the SIP method UPDATE. */
const STATEMENT = /^\s*(SELECT\s|WITH\s.*\sAS\s|(INSERT|REPLACE)\s.*INTO\s|UPDATE\s.*\sSET\s|DELETE FROM\s)/s;
const MENTIONS_SQL = /\b(SELECT|INTO|UPDATE|DELETE FROM)\s/;

const BUILT_INS: Readonly<Record<string, unknown>> = { Array, JSON, Math, Number, Object, String, undefined };

/** Returns the innermost declaration of a name that is visible at a node. */
function findDeclaration(name: string, node: ts.Node): ts.Node | undefined {
  const declaring = (child: ts.Node): ts.Node | undefined => {
    const declares =
      ts.isVariableDeclaration(child) ||
      ts.isParameter(child) ||
      ts.isBindingElement(child) ||
      ts.isFunctionDeclaration(child) ||
      ts.isImportSpecifier(child);
    if (declares && child.name?.getText() === name) return child;
    const hasOwnScope =
      ts.isFunctionLike(child) || ts.isBlock(child) || ts.isIterationStatement(child, false);
    return hasOwnScope ? undefined : child.forEachChild(declaring);
  };
  return (
    node.forEachChild(declaring) ?? (ts.isSourceFile(node) ? undefined : findDeclaration(name, node.parent))
  );
}

const isText = (node: ts.Node): boolean => ts.isStringLiteralLike(node) || ts.isTemplateExpression(node);

/**
 * Evaluates an expression without running the code around it.
 * @throws If it needs a parameter, a variable, or a local constant other than a text, which may have been modified.
 */
function evaluate(expression: ts.Node): unknown {
  const valueOf = (name: string): unknown => {
    const declaration = findDeclaration(name, expression);
    if (declaration === undefined) {
      if (name in BUILT_INS) return BUILT_INS[name];
    } else if (ts.isImportSpecifier(declaration)) {
      const { text } = declaration.parent.parent.parent.moduleSpecifier as ts.StringLiteral;
      const exported = createRequire(expression.getSourceFile().fileName)(text) as Record<string, unknown>;
      return exported[(declaration.propertyName ?? declaration.name).text];
    } else if (ts.isFunctionDeclaration(declaration)) {
      return evaluate(declaration);
    } else if (ts.isVariableDeclaration(declaration) && declaration.initializer !== undefined) {
      const { initializer, parent: list } = declaration;
      const isConstant = (list.flags & ts.NodeFlags.Const) !== 0;
      if (isConstant && (ts.isSourceFile(list.parent.parent) || isText(initializer)))
        return evaluate(initializer);
    }
    throw new Error(`${name} is not a constant`);
  };
  const scope = new Proxy(
    {},
    { has: () => true, get: (_, name) => (typeof name === 'string' ? valueOf(name) : undefined) },
  );
  const source = `with (scope) return (${expression.getText().replace(/^export /, '')});`;
  return (compileFunction(source, ['scope']) as (scope: object) => unknown)(scope);
}

function findFixedText(node: ts.Node): string | undefined {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (!ts.isTemplateExpression(node)) return undefined;
  // A statement may also start with another one, to which it adds clauses.
  if (!/^\s*($|SELECT|WITH|INSERT|REPLACE|UPDATE|DELETE)/.test(node.head.text)) return undefined;
  try {
    return evaluate(node) as string;
  } catch {
    return undefined;
  }
}

/** @param path An absolute path. Modules that lend the statements a constant are imported. */
function findFixedStatements(path: string): readonly string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const text = findFixedText(node);
    if (text !== undefined && STATEMENT.test(text)) found.push(text);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true));
  return found;
}

/** The store qualification has tables of its own, the HIS's database another dialect, and an earlier release its own schema. */
const PRODUCT_SOURCE =
  /^(?!test\/|ops\/qualify\/|ops\/backup\/earlier\/migrations\/|.*\/his\/reference\/|.*\/mapped\/sql\/|.*\/his\/model\/form-values|.*\/ui\/).*[.]ts$/;

/** Lists the fixed statements that the product sends to its store or its archive. */
export function listProductStatements(): readonly (readonly [path: string, sql: string])[] {
  return [...readProjectFiles()]
    .filter(([path, text]) => PRODUCT_SOURCE.test(path) && MENTIONS_SQL.test(text))
    .flatMap(([path]) =>
      findFixedStatements(join(projectRoot, 'dist', path.replace(/ts$/, 'js'))).map(
        (sql) => [path, sql] as const,
      ),
    );
}
