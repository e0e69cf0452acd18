import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import { text } from "../text";
import { fieldsIn, giving, nameOf, visibleColumns, type Columns, type Preview } from "./choice";

export type ColumnsProps = { of: Preview; onChoose: (columns: Columns) => void };

/** Returns the fields that a column can get, in labelled groups. `field` is the one that it has. */
export type FieldGroups = (preview: Preview, field: string) => [label: string, fields: string[]][];

type Props = ColumnsProps & {
  labelOf: (field: string) => ComponentChildren;
  fieldGroups: FieldGroups | undefined;
};

/** Shows each column with some of its values, and lets the merchant say which field it fills. */
export function ColumnList({ of: preview, labelOf, fieldGroups, onChoose }: Props) {
  const id = useId();
  const words = text.files;
  const options = (fields: string[]) =>
    fields.map((it) => (
      <option key={it} value={it}>
        {labelOf(it)}
      </option>
    ));
  return (
    <fieldset class="file-step">
      <legend>{words.columns}</legend>
      <p class="soft">{preview.remembered ? words.remembered : words.guessed}</p>
      <ul class="import-columns">
        {visibleColumns(preview).map((column) => {
          const { number, examples } = column;
          const field = fieldsIn(preview, number)[0] ?? "";
          return (
            <li key={number} class={field ? "" : "unanswered"}>
              <label for={`${id}-${number}`}>{nameOf(column)}</label>
              <p class="soft" id={`${id}-${number}-values`}>
                {examples.join(" · ") || words.emptyColumn}
              </p>
              <select
                class="input"
                id={`${id}-${number}`}
                aria-describedby={`${id}-${number}-values`}
                value={field}
                onChange={({ currentTarget }) =>
                  onChoose(giving(preview, number, currentTarget.value))
                }
              >
                <option value="">{words.notImported}</option>
                {fieldGroups?.(preview, field).map(([label, fields]) => (
                  <optgroup label={label}>{options(fields)}</optgroup>
                )) ?? options(preview.fields.map(({ name }) => name))}
              </select>
            </li>
          );
        })}
      </ul>
    </fieldset>
  );
}
