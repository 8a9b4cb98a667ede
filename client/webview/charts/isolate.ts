/** Shows some series of a chart alone by changing the set of hidden ones; if they are alone already, shows all. */
export function isolate(names: readonly string[], hidden: Set<string>, ...chosen: readonly string[]): void {
  const others = names.filter((one) => !chosen.includes(one));
  const isAlone = !chosen.some((one) => hidden.has(one)) && others.every((one) => hidden.has(one));
  for (const one of names) hidden.delete(one);
  if (!isAlone) for (const one of others) hidden.add(one);
}
