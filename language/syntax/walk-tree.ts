/**
 * Walks of trees for requests that read a whole file after each key. Langium's streams give the same nodes, but take
 * three times as long.
 */
import { type AstNode, type CstNode, isAstNode, isCompositeCstNode, isLeafCstNode, type LeafCstNode } from 'langium';

/** The nodes directly inside of a node. */
export function childrenOf(node: AstNode): AstNode[] {
  const children: AstNode[] = [];
  for (const property of Object.keys(node)) {
    if (property.startsWith('$')) continue;
    const value = (node as unknown as Record<string, unknown>)[property];
    if (isAstNode(value)) children.push(value);
    else if (Array.isArray(value)) for (const item of value) if (isAstNode(item)) children.push(item);
  }
  return children;
}

/** A node and all nodes inside of it, each before its children. */
export function nodesIn(root: AstNode): AstNode[] {
  const nodes: AstNode[] = [];
  const pending = [root];
  for (let node = pending.pop(); node; node = pending.pop()) {
    nodes.push(node);
    for (const child of childrenOf(node).reverse()) pending.push(child);
  }
  return nodes;
}

/** Tokens and comments in the order of the text, without tokens that the parser has inserted. */
export function leavesOf(tree: CstNode | undefined): LeafCstNode[] {
  const leaves: LeafCstNode[] = [];
  const visit = (node: CstNode): void => {
    if (isLeafCstNode(node)) {
      if (node.length > 0) leaves.push(node);
    } else if (isCompositeCstNode(node)) for (const inner of node.content) visit(inner);
  };
  if (tree) visit(tree);
  return leaves;
}
