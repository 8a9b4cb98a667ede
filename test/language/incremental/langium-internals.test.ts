/**
 * Tests the private fields of Langium and Chevrotain that `language` writes, because the type checker does not notice when
 * an update changes them. Each test names the file to adapt.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  type CstNode,
  CstNodeBuilder,
  CstUtils,
  EmptyFileSystem,
  isLeafCstNode,
  prepareLangiumParser,
  type Reference,
  URI,
} from 'langium';
import type * as ast from '../../../language/generated/ast.ts';
import { createSynclineServices } from '../../../language/module.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

const { shared, syncline } = createSynclineServices(EmptyFileSystem, builtinCatalog);
const { version } = JSON.parse(readFileSync('node_modules/langium/package.json', 'utf8'));

const treeOf = (text: string): CstNode => syncline.parser.LangiumParser.parse(text).value.$cstNode!;

type Fields = Record<string, unknown>;

const adapt = (field: string, file: string, use: string): string =>
  `Langium ${version}: \`${field}\` is gone or means something else; language/incremental/${file} ${use}. Adapt it to the new field, then this test`;

describe('private fields of Langium that incremental builds rely on', () => {
  const text = 'let a = 1 MiB\n\nlet b = a\n';

  it('LangiumParser.nodeBuilder builds the concrete tree', () => {
    const { nodeBuilder } = syncline.parser.LangiumParser as unknown as Fields;
    const message = adapt('LangiumParser.nodeBuilder', 'slim-tree.ts', 'replaces it to build smaller trees');
    assert(nodeBuilder instanceof CstNodeBuilder, message);
  });

  it('CstNodeBuilder.nodeStack holds the open nodes, the innermost last', () => {
    const builder = new CstNodeBuilder();
    builder.buildRootNode(text);
    const { nodeStack } = builder as unknown as { nodeStack?: unknown[] };
    const message = adapt('CstNodeBuilder.nodeStack', 'slim-tree.ts', 'pushes its own nodes there');
    assert(Array.isArray(nodeStack) && nodeStack.at(-1) === builder.current, message);
  });

  for (const [field, placeOf] of Object.entries({
    _offset: ({ offset }: CstNode) => offset,
    _startLine: ({ range }: CstNode) => range.start.line,
    _endLine: ({ range }: CstNode) => range.end.line,
  })) {
    it(`LeafCstNodeImpl.${field} is the position of a token`, () => {
      const leaf = CstUtils.flattenCst(treeOf(text)).filter(isLeafCstNode).toArray().at(-1)!;
      const fields = leaf as unknown as Record<string, number>;
      const message = adapt(`LeafCstNodeImpl.${field}`, 'shift.ts', 'moves tokens by it');
      assert.equal(fields[field], placeOf(leaf), message);
      fields[field] += 7;
      assert.equal(fields[field], placeOf(leaf), message);
    });
  }

  it('AbstractCstNode.container can be set, and gives a node its root', () => {
    const { root } = treeOf(text);
    const [node] = treeOf(text).root.content;
    Object.assign(node, { container: root });
    const message = adapt('AbstractCstNode.container', 'reparse.ts', 'hangs nodes of one tree into another by it');
    assert.equal(node.root, root, message);
  });

  it('DefaultReference._ref and _nodeDescription hold the target until they are cleared', async () => {
    const document = shared.workspace.LangiumDocumentFactory.fromString<ast.Model>(text, URI.file('/a.syncline'));
    await shared.workspace.DocumentBuilder.build([document]);
    const [a, b] = document.parseResult.value.declarations as ast.LetDeclaration[];
    const reference = (b.value as ast.NameReference).target as Reference;
    assert.equal(reference.ref, a);
    const message = adapt('DefaultReference._ref', 'linker.ts', 'clears it so that the name is resolved again');
    const fields = reference as unknown as Fields;
    assert('_ref' in fields && fields._ref === a, message);
    Object.assign(reference, { _ref: b, _nodeDescription: undefined });
    assert.equal(reference.ref, b, message);
    assert.equal(reference.$nodeDescription, undefined, message.replace('_ref', '_nodeDescription'));
  });
});

describe('private members of Chevrotain that the late lookahead replaces', () => {
  const message = (name: string): string => `\`${name}\` is no longer called; adapt language/syntax/late-lookahead.ts`;

  /** The first argument of each call. */
  function recordCalls(owner: Fields, name: string): readonly unknown[] {
    const calls: unknown[] = [];
    const original = owner[name];
    assert(typeof original === 'function', message(name));
    owner[name] = (...args: unknown[]): unknown => {
      calls.push(args[0]);
      return original.apply(owner, args);
    };
    return calls;
  }

  it('prepare the parser, and read follow sets only after an error', () => {
    const parser = prepareLangiumParser(syncline);
    const { wrapper } = parser as unknown as { wrapper: Fields & { lookaheadStrategy: Fields } };
    const phases = recordCalls(wrapper, 'TRACE_INIT');
    const follows = recordCalls(wrapper, 'getFollowSetFromFollowKey');
    const lookaheads = ['initialize', 'buildLookaheadForAlternation', 'buildLookaheadForOptional'].map(
      (name) => [name, recordCalls(wrapper.lookaheadStrategy, name)] as const,
    );
    parser.finalize();
    for (const phase of ['computeAllProdsFollows', 'toFastProps']) assert(phases.includes(phase), message(phase));
    for (const [name, calls] of lookaheads) assert(calls.length > 0, message(name));
    parser.parse('let a = 1');
    assert.equal(follows.length, 0);
    parser.parse('let a = )');
    assert.notEqual(follows.length, 0, message('getFollowSetFromFollowKey'));
  });
});
