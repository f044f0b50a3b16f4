// The project's own oxlint rules, enabled in .oxlintrc.json.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** tap's assertions that compare only what the pattern mentions. For them, `[]` matches every array. */
const PARTIAL_ASSERTION =
  /^(match|matchStrict|has|hasStrict|notMatch|notMatchStrict|notHas|notHasStrict|resolveMatch|throws|rejects)$/;

interface Node {
  readonly type: string;
  // oxlint-disable-next-line no-explicit-any -- each type of node has fields of its own
  readonly [field: string]: any;
}

interface Context {
  readonly filename: string;
  readonly sourceCode: { readonly text: string };
  report(problem: { node: Node; message: string }): void;
}

/** The empty array literals that become part of a pattern's value. */
function emptyArrays(node: Node | null | undefined): Node[] {
  switch (node?.type) {
    case 'ArrayExpression':
      return node.elements.length === 0 ? [node] : node.elements.flatMap(emptyArrays);
    case 'ObjectExpression':
      return node.properties.flatMap(emptyArrays);
    case 'Property':
      return emptyArrays(node.value);
    case 'ConditionalExpression':
      return [node.consequent, node.alternate].flatMap(emptyArrays);
    case 'TSAsExpression':
    case 'TSSatisfiesExpression':
      return emptyArrays(node.expression);
    default:
      return [];
  }
}

const noEmptyArrayPattern = {
  create: (context: Context) => ({
    CallExpression({ callee, arguments: [, pattern] }: Node) {
      if (callee.type !== 'MemberExpression' || !PARTIAL_ASSERTION.test(callee.property.name)) return;
      for (const node of emptyArrays(pattern))
        context.report({
          node,
          message: `In ${callee.property.name}(), [] matches any array. Check it with strictSame() instead.`,
        });
    },
  }),
};

/** Playwright evaluates a string anew on each poll, and the app's CSP refuses that from the second poll on. */
const noWaitForString = {
  create: (context: Context) => ({
    CallExpression({ callee, arguments: [node] }: Node) {
      if (callee.type !== 'MemberExpression' || callee.property.name !== 'waitForFunction') return;
      if (node?.type === 'Literal' || node?.type === 'TemplateLiteral')
        context.report({ node, message: 'A string fails unless it is true at once. Use becomesTrue() instead.' });
    },
  }),
};

const TIMER = /^set(Timeout|Interval)$/;

/** A test's clock doesn't reach Node's own timers, and a shutdown doesn't know of them. */
const noBareTimer = {
  create(context: Context) {
    const message = 'Add a task (lib/async/tasks.ts) for background work, or use the Clock for a single wait.';
    return {
      CallExpression({ callee }: Node) {
        const name = callee.object?.name === 'globalThis' ? callee.property.name : callee.name;
        if (TIMER.test(name)) context.report({ node: callee, message });
      },
      ImportDeclaration({ source, specifiers }: Node) {
        if (!/^(node:)?timers(\/promises)?$/.test(source.value)) return;
        for (const node of specifiers) if (node.imported?.name !== 'setImmediate') context.report({ node, message });
      },
    };
  },
};

/** Over plain HTTP, the web app keeps a page's path and query in the fragment. */
const noLocationPath = {
  create: (context: Context) => ({
    MemberExpression(node: Node) {
      if (node.object.name === 'location' && ['pathname', 'search'].includes(node.property.name))
        context.report({ node, message: 'Use currentAddress() from web/storage/address.ts.' });
    },
  }),
};

const LISTS_ENTRIES = /^(opendir|glob)(Sync)?$/;
const READDIR = /^readdir(Sync)?$/;

/** The name that an identifier, a string or a member such as `fs.readdir` refers to. */
const nameOf = (node: Node | undefined): string =>
  node?.property ? nameOf(node.property) : String(node?.name ?? node?.value);

/** On Windows, Node lists OneDrive's files and folders as links. A recursive listing also bypasses the gates. */
const noTypedListing = {
  create(context: Context) {
    const message = "Use entriesOf() from storage/gate/entries.ts. Node's own listings call OneDrive's files links.";
    return {
      Property(node: Node) {
        if (nameOf(node.key) === 'withFileTypes') context.report({ node, message });
      },
      ImportSpecifier(node: Node) {
        if (LISTS_ENTRIES.test(nameOf(node.imported))) context.report({ node, message });
      },
      CallExpression(node: Node) {
        const name = nameOf(node.callee);
        const options: Node[] = node.arguments[1]?.properties ?? [];
        const isRecursive = READDIR.test(name) && options.some(({ key }) => nameOf(key) === 'recursive');
        if (isRecursive || LISTS_ENTRIES.test(name)) context.report({ node, message });
      },
    };
  },
};

const ROOT = join(import.meta.dirname, '..');

/** The files that are older than the formatter keep their style until they are rewritten. */
const UNFORMATTED_FILES = new Set(
  readFileSync(join(ROOT, '.oxfmtignore'), 'utf8')
    .split(/\r?\n/)
    .filter((line) => line.startsWith('/'))
    .map((line) => join(ROOT, line)),
);

/** Whether an array is written out element by element. One that spreads another list really has to be taken apart. */
function isWrittenOutArray(node: Node | null | undefined): boolean {
  if (node?.type === 'TSAsExpression' || node?.type === 'TSSatisfiesExpression')
    return isWrittenOutArray(node.expression);
  if (node?.type !== 'ArrayExpression') return false;
  return node.elements.every((element: Node | null) => element?.type !== 'SpreadElement');
}

/** In `const [a, b] = [x, y]`, the reader has to count positions to learn which value belongs to which name. */
const noPackedDeclarations = {
  create(context: Context) {
    if (UNFORMATTED_FILES.has(context.filename)) return {};
    return {
      VariableDeclarator(node: Node) {
        if (node.id.type === 'ArrayPattern' && isWrittenOutArray(node.init))
          context.report({ node, message: 'Declare each variable on a line of its own.' });
      },
    };
  },
};

const ORIGINAL_FILES = new Set(
  readFileSync(join(ROOT, 'scripts/original-files.txt'), 'utf8')
    .split(/\r?\n/)
    .map((line) => join(ROOT, line)),
);

const STATEMENTS_IN_A_ROW_MAX = 8;
const BLANK_LINE = /\n[ \t\r]*\n/;

/**
 * Divides statements at the blank lines between them.
 * @param text the source of the file
 */
function paragraphsOf(statements: Node[], text: string): Node[][] {
  const paragraphs: Node[][] = [];
  for (const statement of statements) {
    const paragraph = paragraphs.at(-1);
    const previous = paragraph?.at(-1);
    if (previous && !BLANK_LINE.test(text.slice(previous.end, statement.start))) paragraph?.push(statement);
    else paragraphs.push([statement]);
  }
  return paragraphs;
}

/** Blank lines show a reader the steps of a function. */
const noLongParagraph = {
  create(context: Context) {
    if (ORIGINAL_FILES.has(context.filename)) return {};

    function check(statements: Node[]) {
      for (const { 0: node, length } of paragraphsOf(statements, context.sourceCode.text)) {
        const message = `${length} statements follow without a blank line. Separate the steps.`;
        if (node && length > STATEMENTS_IN_A_ROW_MAX) context.report({ node, message });
      }
    }

    return {
      BlockStatement: (node: Node) => check(node.body),
      SwitchCase: (node: Node) => check(node.consequent),
    };
  },
};

export default {
  meta: { name: 'project' },
  rules: {
    'no-bare-timer': noBareTimer,
    'no-empty-array-pattern': noEmptyArrayPattern,
    'no-location-path': noLocationPath,
    'no-long-paragraph': noLongParagraph,
    'no-packed-declarations': noPackedDeclarations,
    'no-typed-listing': noTypedListing,
    'no-wait-for-string': noWaitForString,
  },
};
