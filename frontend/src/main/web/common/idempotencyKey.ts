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

/** After this time, sending the same request is a new decision instead of a retry. */
const RETRY_WINDOW = 15 * 60_000;

/**
 * The last write to each collection, such as `staff`, if it has failed. It stays in memory, because
 * a request may contain a password.
 */
const failed = new Map<string, { request: string; key: string; until: number }>();

/**
 * Sends a write with an idempotency key. A retry of a failed write gets the same key, so the shop
 * replays its response if only that was lost. Any other write to that collection may undo the
 * first, which therefore has a new key afterwards.
 */
export async function withKey<T>(
  [method, path, body]: [string, string, unknown],
  send: (key: string) => Promise<T>,
) {
  const collection = path.split(/[/?]/)[2] ?? "";
  const file = body instanceof Blob && [
    body.size,
    (body as File).name,
    (body as File).lastModified,
  ];
  const request = JSON.stringify([method, path, file || body]);
  const last = failed.get(collection);
  failed.delete(collection);
  const key = last?.request === request && Date.now() < last.until ? last.key : freshKey();
  try {
    return await send(key);
  } catch (error) {
    failed.set(collection, { request, key, until: Date.now() + RETRY_WINDOW });
    throw error;
  }
}
