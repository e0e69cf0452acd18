import type { ComponentChildren } from "preact";
import type { Api } from "../../common/api";
import { date, dayAndTime, locale } from "../../common/format";
import { Table } from "../Board";
import { text } from "../text";

type Value = Api["FileValue"];

type Props = {
  of: Api["FileValues"][];
  labelOf: (field: string) => ComponentChildren;
  /** Formats a text that is in the import's own notation, such as a wine's price in cents. */
  format?: ((field: string, value: string) => string) | undefined;
};

const words = text.files;

/** The month is a word, so that a swap of day and month shows. */
const calendarDay = new Intl.DateTimeFormat(locale, { dateStyle: "long", timeZone: "UTC" }).format;

/** Shows the first rows of a file as the import reads them, under the fields that they fill. */
export function ValueTable({ of: rows, labelOf, format }: Props) {
  const filled = rows.flatMap(({ values }) => values.filter(({ kind }) => kind !== "EMPTY"));
  const fields = [
    ...new Set(
      rows
        .toSorted((a, b) => b.values.length - a.values.length)
        .flatMap(({ values }) => values.map(({ field }) => field)),
    ),
  ].filter((field) => filled.some((it) => it.field === field));
  if (fields.length === 0) return <p>{words.noValues}</p>;
  return (
    <Table label={words.firstRows}>
      <thead>
        <tr>
          <th scope="col">{text.fileRow}</th>
          {fields.map((field) => (
            <th scope="col" key={field}>
              {labelOf(field)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody class="file-values">
        {rows.map(({ row, values }) => (
          <tr>
            <td>{row}</td>
            {fields.map((field) => {
              const value = values.find((it) => it.field === field);
              return <td key={field}>{value && shown(value, format)}</td>;
            })}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

function shown({ field, kind, text: value }: Value, format: Props["format"]) {
  switch (kind) {
    case "EMPTY":
      return "";
    case "TEXT":
      return format?.(field, value) ?? value;
    case "NUMBER":
      return Number(value).toLocaleString(locale, {
        useGrouping: false,
        minimumFractionDigits: value.split(".")[1]?.length ?? 0,
      });
    case "BOOLEAN":
      return value === "true" ? words.yes : words.no;
    case "DAY":
      return calendarDay(new Date(value));
    case "INSTANT":
      return dayAndTime(value, date);
    case "UNUSED":
    case "OPEN_QUESTION":
      return (
        <mark>
          {value} <small>({words.notRead[kind]})</small>
        </mark>
      );
  }
}
