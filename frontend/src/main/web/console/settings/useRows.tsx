import { useState } from "preact/hooks";
import { freshKey } from "../../common/idempotencyKey";

/** Holds rows that can be added and removed. The names of a row's fields begin with its id. */
export function useRows<T>(name: string, initial: T[]) {
  const [rows, setRows] = useState(() => initial.map((value) => ({ id: freshKey(), value })));
  return {
    rows,
    ids: <input type="hidden" name={name} value={rows.map(({ id }) => id).join()} />,
    add: (value: T) => setRows([...rows, { id: freshKey(), value }]),
    remove: (id: string) => setRows(rows.filter((row) => row.id !== id)),
  };
}
