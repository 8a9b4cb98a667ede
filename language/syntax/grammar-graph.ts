/** The rules of the grammar as a recursive transition network, on which `parser-state.ts` follows tokens. */
import { GrammarAST } from 'langium';

export interface GrammarNode {
  readonly rule: string;
  /** The property of the syntax tree that the token or the called rule is assigned to. */
  readonly property?: string;
  /** The token types of which the node reads one. Nodes without `tokens` and `call` only branch. */
  readonly tokens?: ReadonlySet<string>;
  /** Whether the token is a name, even if it is spelled like a keyword. */
  readonly isName?: boolean;
  /** The first node of the rule that this node calls. */
  readonly call?: GrammarNode;
  /** Empty at the end of a rule. */
  readonly next: GrammarNode[];
  /** The fewest tokens from here to the end of the rule. */
  distance: number;
}

type Origin = Pick<GrammarNode, 'rule' | 'property'>;

const NAME_RULES = ['ID', 'Name', 'Word'];

/** Returns the first node of the entry rule. */
export function grammarGraph({ rules }: GrammarAST.Grammar): GrammarNode {
  const nodes: GrammarNode[] = [];
  const starts = new Map<GrammarAST.AbstractRule, GrammarNode>();

  function add(fields: Omit<GrammarNode, 'distance'>): GrammarNode {
    const node = { ...fields, distance: Number.POSITIVE_INFINITY };
    nodes.push(node);
    return node;
  }

  function startOf(rule: GrammarAST.ParserRule | GrammarAST.InfixRule): GrammarNode {
    const known = starts.get(rule);
    if (known) return known;
    const origin = { rule: rule.name };
    const start = add({ ...origin, next: [] });
    const end = add({ ...origin, next: [] });
    starts.set(rule, start);
    if (GrammarAST.isParserRule(rule)) start.next.push(repeated(rule.definition, end, origin));
    else {
      const operators = rule.operators.precedences.flatMap((level) => level.operators.map(({ value }) => value));
      const operator = add({ ...origin, property: 'operator', tokens: new Set(operators), next: [start] });
      start.next.push(once(rule.call, add({ ...origin, next: [operator, end] }), origin));
    }
    return start;
  }

  function repeated(element: GrammarAST.AbstractElement, next: GrammarNode, origin: Origin): GrammarNode {
    if (!element.cardinality) return once(element, next, origin);
    const branch = add({ ...origin, next: [next] });
    const first = once(element, element.cardinality === '?' ? next : branch, origin);
    branch.next.unshift(first);
    return element.cardinality === '+' ? first : branch;
  }

  function once(element: GrammarAST.AbstractElement, next: GrammarNode, origin: Origin): GrammarNode {
    if (GrammarAST.isGroup(element))
      return element.elements.reduceRight((rest, one) => repeated(one, rest, origin), next);
    if (GrammarAST.isAlternatives(element))
      return add({ ...origin, next: element.elements.map((one) => repeated(one, next, origin)) });
    if (GrammarAST.isAssignment(element)) return once(element.terminal, next, { ...origin, property: element.feature });
    if (GrammarAST.isCrossReference(element) && element.terminal) return once(element.terminal, next, origin);
    if (GrammarAST.isAction(element)) return next;
    const rule = GrammarAST.isRuleCall(element) ? element.rule.ref : undefined;
    if (GrammarAST.isInfixRule(rule) || (GrammarAST.isParserRule(rule) && !rule.dataType))
      return add({ ...origin, call: startOf(rule), next: [next] });
    const isName = NAME_RULES.includes(rule?.name ?? '');
    return add({ ...origin, tokens: new Set(tokensOf(element)), isName, next: [next] });
  }

  const entry = startOf(rules.filter(GrammarAST.isParserRule).find((rule) => rule.entry)!);
  setDistances(nodes);
  return entry;
}

function tokensOf(element: GrammarAST.AbstractElement): string[] {
  if (GrammarAST.isKeyword(element)) return [element.value];
  if (GrammarAST.isAlternatives(element)) return element.elements.flatMap(tokensOf);
  const rule = GrammarAST.isRuleCall(element) ? element.rule.ref : undefined;
  if (!rule) throw new Error(`expected a single token in the grammar, found ${element.$type}`);
  return GrammarAST.isParserRule(rule) ? tokensOf(rule.definition) : [rule.name];
}

function setDistances(nodes: readonly GrammarNode[]): void {
  let hasChanged = true;
  while (hasChanged) {
    hasChanged = false;
    for (const node of nodes) {
      const rest = node.next.length > 0 ? Math.min(...node.next.map(({ distance }) => distance)) : 0;
      const distance = (node.tokens ? 1 : (node.call?.distance ?? 0)) + rest;
      hasChanged ||= distance < node.distance;
      node.distance = distance;
    }
  }
}
