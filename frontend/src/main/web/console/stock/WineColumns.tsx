import { useId, useState } from "preact/hooks";
import { fieldsIn, giving, lettersOf, nameOf, visibleColumns } from "../files/choice";
import type { ColumnsProps, FieldGroups } from "../files/ColumnList";
import { text } from "../text";
import { isFact } from "./importCells";

const MAIN_FIELDS = [
  "name",
  "producer",
  "type",
  "category",
  "colour",
  "country",
  "region",
  "grapes",
  "vintage",
  "bottleMl",
  "packSize",
  "variant",
  "abv",
  "initialStock",
  "sku",
  "barcode",
  "photos",
];

const isPrice = (field: string) => /^price\d*$/.test(field);

export const wineFieldGroups: FieldGroups = ({ fields }, field) => {
  const words = text.wineImport.fieldGroups;
  const names = fields.map(({ name }) => name);
  const fact = isFact(field) ? field : fields.find((it) => isFact(it.name) && !it.column)?.name;
  return [
    [words.main, fact ? [...MAIN_FIELDS, fact] : MAIN_FIELDS],
    [words.prices, names.filter(isPrice)],
    [words.others, names.filter((it) => !MAIN_FIELDS.includes(it) && !isPrice(it) && !isFact(it))],
  ];
};

/** Has the merchant confirm the column of the selling price, and those that are left out. */
export function WineColumns({ of: preview, onChoose }: ColumnsProps) {
  const { fields, remembered } = preview;
  const words = text.wineImport;
  const id = useId();
  const [hasNoPrices, setHasNoPrices] = useState(false);
  const columns = visibleColumns(preview);
  const skipped = columns.filter((it) => fieldsIn(preview, it.number).length === 0);
  const priceColumn = fields.find(({ name }) => name === "price")?.column;
  const hasSizePrices = fields.some(({ name, column }) => column && /^price\d/.test(name));
  return (
    <>
      <div class="field">
        <label for={`${id}-price`}>{words.whichPrice}</label>
        <select
          class="input"
          id={`${id}-price`}
          required
          value={priceColumn ?? (hasSizePrices || hasNoPrices ? "none" : "")}
          onChange={({ currentTarget: { value } }) => {
            setHasNoPrices(value === "none");
            if (Number(value)) onChoose(giving(preview, Number(value), "price"));
            else onChoose({ price: undefined });
          }}
        >
          <option value="">{text.files.choose}</option>
          {columns.map((it) => (
            <option value={it.number}>
              {nameOf(it)} ({it.examples.slice(0, 2).join(" · ")})
            </option>
          ))}
          <option value="none">{hasSizePrices ? words.pricesBySize : words.noPrices}</option>
        </select>
      </div>
      {skipped.length > 0 && (
        <label class="check">
          <input type="checkbox" required defaultChecked={remembered} />
          <span>
            {words.leaveOut({
              count: skipped.length,
              titles: skipped.map((it) => it.title || lettersOf(it.number)).join(", "),
            })}
          </span>
        </label>
      )}
    </>
  );
}
