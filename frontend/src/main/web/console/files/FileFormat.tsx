import { useId } from "preact/hooks";
import { text } from "../text";
import type { Format, Preview } from "./choice";

const words = text.files;

/** The encodings that can be chosen, by their names in the API. */
const CHARSETS: Record<string, string> = {
  "UTF-8": "UTF-8",
  "windows-1252": "Windows-1252 (Latin-1)",
  "ISO-8859-15": "ISO 8859-15 (Latin-9)",
  "windows-1250": "Windows-1250",
  "x-MacRoman": "Mac Roman",
  IBM850: "DOS (CP850)",
  "x-windows-949": "CP949 (EUC-KR)",
  "windows-31j": "Shift JIS",
  "UTF-16": "UTF-16",
  "UTF-16LE": "UTF-16 LE",
};

type Props = { format: Format; onChange: (format: Format) => void };

/** Lets the merchant choose among a workbook's sheets. */
export function Sheets({ of: sheets, format, onChange }: Props & { of: Preview["sheets"] }) {
  if (sheets.length < 2) return null;
  const chosen =
    format.sheets?.split(",").map(Number) ?? sheets.flatMap((it) => (it.firstRow ? it.number : []));
  const toggle = (sheet: number) => {
    const next = chosen.includes(sheet) ? chosen.filter((it) => it !== sheet) : [...chosen, sheet];
    onChange({ sheets: next.join(",") || undefined });
  };
  return (
    <fieldset class="file-step">
      <legend>{words.sheets}</legend>
      <p class="soft">{words.sheetsDetail}</p>
      {sheets.map(({ number, name, firstRow = 1 }) => (
        <label class="check" key={number}>
          <input
            type="checkbox"
            checked={chosen.includes(number)}
            onChange={() => toggle(number)}
          />
          <span>
            {name}{" "}
            {firstRow > 1 && <span class="soft">{words.numberedFrom({ row: firstRow })}</span>}
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/**
 * Shows the encoding, the separator and the header row, and lets the merchant change them.
 *
 * @param of undefined if the file could not be parsed
 */
export function FileFormat({ of: preview, format, onChange }: Props & { of: Preview | undefined }) {
  const charset = preview?.charset ?? format.charset ?? "";
  const separator = preview?.separator ?? format.separator ?? "";
  const rows = preview?.topRows.map(({ number, text: cells }) => [
    `${number}`,
    `${number}${text.colon} ${cells}`,
  ]);
  return (
    <div class="file-format">
      {(!preview || charset) && (
        <>
          <Select
            label={words.charset}
            value={charset}
            options={Object.entries(CHARSETS)}
            onChoose={(it) => onChange({ ...format, charset: it })}
          />
          <Select
            label={words.separator}
            value={separator}
            options={Object.entries(words.separators)}
            onChoose={(it) => onChange({ ...format, separator: it as Format["separator"] })}
          />
        </>
      )}
      {preview && rows && (
        <Select
          label={words.titleRow}
          value={`${preview.titleRow}`}
          options={[["0", words.noTitles], ...rows]}
          onChoose={(it) => onChange({ ...format, titleRow: Number(it) })}
        />
      )}
    </div>
  );
}

type SelectProps = {
  label: string;
  value: string;
  options: string[][];
  onChoose: (value: string) => void;
};

function Select({ label, value, options, onChoose }: SelectProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select
        class="input"
        id={id}
        value={value}
        onChange={({ currentTarget }) => onChoose(currentTarget.value)}
      >
        {!value && <option value="">{words.detected}</option>}
        {options.map(([option, name]) => (
          <option value={option}>{name}</option>
        ))}
      </select>
    </div>
  );
}
