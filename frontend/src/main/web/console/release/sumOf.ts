/** Adds up one figure of all wines of an offer. */
export const sumOf = <Name extends string>(
  items: Partial<Record<NoInfer<Name>, number>>[],
  name: Name,
) => items.reduce((sum, item) => sum + (item[name] ?? 0), 0);
