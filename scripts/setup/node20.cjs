// Adds Object.groupBy to Node 20, which does not have it. Chevrotain 13, the parser of Langium 4.4, calls it to check a grammar.
if (!Object.groupBy) {
  const groupBy = (items, keyOf) => {
    const groups = Object.create(null);
    let index = 0;
    for (const item of items) {
      const key = keyOf(item, index++);
      groups[key] = groups[key] ?? [];
      groups[key].push(item);
    }
    return groups;
  };
  Object.defineProperty(Object, 'groupBy', { configurable: true, writable: true, value: groupBy });
}
