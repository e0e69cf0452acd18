import { useState } from "preact/hooks";

/** A state that the browser keeps across reloads and logins. */
export function usePersistentState<T>(key: string, initial: T) {
  const [value, setValue] = useState<T>(
    () => JSON.parse(localStorage.getItem(key) ?? "null") ?? initial,
  );
  const remember = (next: T) => {
    localStorage.setItem(key, JSON.stringify(next));
    setValue(next);
  };
  return [value, remember] as const;
}
