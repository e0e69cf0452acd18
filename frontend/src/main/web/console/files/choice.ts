import type { Api } from "../../common/api";
import { text } from "../text";

export type Preview = Api["FilePreview"];
export type Column = Api["FileColumn"];

/** How the merchant wants a file to be parsed. What is absent is detected. */
export type Format = {
  sheets?: string | undefined;
  charset?: string | undefined;
  separator?: Preview["separator"];
  titleRow?: number | undefined;
};

/** The parameters that every import takes. */
export type FileQuery = Format & {
  columns?: string;
  skipRows?: string;
  decimalMark?: Api["QuantityQuestion"]["answer"];
};

/** A file and the merchant's choices, in the form that the import's API calls expect. */
export type ChosenFile = {
  name: string;
  body: Blob;
  headers: Record<string, string>;
  query: FileQuery;
};

/** The answers to an import's own questions, by the questions' IDs. */
export type Answers = Record<string, string>;

/** The new column of each field that changes; undefined removes its column. */
export type Columns = Record<string, number | undefined>;

/** Returns the parameters that make the import read a file as its preview shows. */
export function queryOf(format: Format, preview: Preview): FileQuery {
  if (preview.columns.length === 0) return format;
  return {
    ...format,
    titleRow: preview.titleRow,
    columns: preview.fields
      .flatMap(({ name, column }) => (column ? `${name}:${column}` : []))
      .join(","),
    skipRows: groupingColumns(preview)
      .flatMap(({ groups }) => groups.flatMap(({ id, skip }) => (skip ? id : [])))
      .join(","),
    decimalMark: preview.quantityQuestion?.answer,
  };
}

export const withColumns = (preview: Preview, columns: Columns): Preview => ({
  ...preview,
  fields: preview.fields.map((it) => {
    const column = it.name in columns ? columns[it.name] : it.column;
    return { name: it.name, required: it.required, ...(column && { column }) };
  }),
});

export const withGroup = (preview: Preview, id: string, skip: boolean): Preview => ({
  ...preview,
  columns: preview.columns.map((column) => ({
    ...column,
    groups: column.groups.map((it) => (it.id === id ? { ...it, skip } : it)),
  })),
});

export const fieldsIn = ({ fields }: Preview, column: number) =>
  fields.flatMap((it) => (it.column === column ? it.name : []));

/** Returns the change that gives a column to one field, or to none if `field` is empty. */
export const giving = (preview: Preview, column: number, field: string): Columns => ({
  ...Object.fromEntries(fieldsIn(preview, column).map((name) => [name, undefined])),
  ...(field && { [field]: column }),
});

/** An empty column matters if it has a field, because it may empty that field. */
export const visibleColumns = (preview: Preview) =>
  preview.columns.filter((it) => it.examples.length > 0 || fieldsIn(preview, it.number).length > 0);

/** Returns the unmapped columns that split the rows into a few groups. */
export const groupingColumns = (preview: Preview) =>
  preview.columns.filter((it) => it.groups.length > 0 && fieldsIn(preview, it.number).length === 0);

export const nameOf = ({ number, title }: Column) =>
  title
    ? `${lettersOf(number)}${text.colon} ${title}`
    : text.files.column({ letters: lettersOf(number) });

/** Returns the letters by which a spreadsheet names a column: 1 is A, and 27 is AA. */
export const lettersOf = (column: number): string =>
  column === 0
    ? ""
    : lettersOf(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26));
