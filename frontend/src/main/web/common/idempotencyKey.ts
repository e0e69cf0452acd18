/** `crypto.randomUUID` is missing on plain HTTP. */
export const freshKey = () =>
  Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join("-");

/** Returns the same key in all tabs, until the content changes or `name` leaves `localStorage`. */
export function storedKey(name: string, content: string) {
  const [storedContent, existingKey] = JSON.parse(localStorage.getItem(name) ?? "[]") as string[];
  const key = existingKey && storedContent === content ? existingKey : freshKey();
  localStorage.setItem(name, JSON.stringify([content, key]));
  return key;
}
