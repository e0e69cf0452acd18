import { useState } from "preact/hooks";
import { text } from "../text";

const FIRST = 10;
const STEP = 100;

/** Returns the first rows of a long list, and a button that shows more of them. */
export function useFirstRows<Row>(rows: Row[]) {
  const [count, setCount] = useState(FIRST);
  const more = rows.length > count && (
    <div class="row">
      <button class="button" type="button" onClick={() => setCount(count + STEP)}>
        {text.wineImport.moreRows}
      </button>
    </div>
  );
  return { shown: rows.slice(0, count), more };
}
