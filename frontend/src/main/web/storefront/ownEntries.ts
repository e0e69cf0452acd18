const KEY = "places";

const read = () => new Set<string>(JSON.parse(localStorage.getItem(KEY) ?? "[]"));

/** Whether this browser has entered this sale or campaign. Most visitors have not, and need
 * no request for their entry. */
export const mayHaveEntry = (id: string) => read().has(id);

export const rememberEntry = (id: string) =>
  localStorage.setItem(KEY, JSON.stringify([...read().add(id)].slice(-100)));
