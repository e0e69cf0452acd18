import { useEffect, useState } from "preact/hooks";

type Store<T> = { get(): T; set(value: T): void; use(): T };

/** A value that components on the page share. */
export function createStore<T>(value: T): Store<T> {
  const listeners = new Set<(value: T) => void>();
  return {
    get: () => value,
    set(next) {
      value = next;
      listeners.forEach((listener) => listener(next));
    },
    use() {
      const [current, setCurrent] = useState(value);
      useEffect(() => {
        setCurrent(value);
        listeners.add(setCurrent);
        return () => void listeners.delete(setCurrent);
      }, []);
      return current;
    },
  };
}
