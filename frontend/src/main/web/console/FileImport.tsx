import type { ComponentChildren, ComponentType } from "preact";
import { useId, useState } from "preact/hooks";
import type { Api } from "../common/api";
import type { PathFor } from "../common/apiPath";
import { fieldsOf } from "../common/Field";
import { call } from "../common/session";
import { useAction } from "../common/useAction";
import { Head, Table } from "./Board";
import { ImportFailure } from "./FileFailure";
import { FileField } from "./stock/FileField";
import { text } from "./text";

type Preview = Api["FilePreview"];
type Column = Api["FileColumn"];

/** A file and the merchant's choice of columns, in the form that the import's API calls expect. */
export type ChosenFile = {
  name: string;
  body: Blob;
  headers: Record<string, string>;
  /** The parameters `titleRow`, `columns` and `skipRows`. */
  query: { titleRow: number; columns: string; skipRows: string };
};

type Props = {
  /** Returns the API path that takes a file and responds with its `FilePreview`. */
  columnsPath: (query: { titleRow?: number }) => PathFor<"POST", Preview>;
  label: string;
  hint: string;
  /** The label of each field, by its name in the API. */
  fields: Record<string, ComponentChildren>;
  /** Replaces the table of the fields, for an import that has too many of them. */
  chooser?: ComponentType<ChooserProps>;
  /** Shows further inputs that depend on the columns, once each required field has one. */
  questions?: ComponentType<{ of: ChosenFile }>;
  button: string;
  /**
   * Called with the file and the values of the inputs in `children`. If the API rejects the
   * request, the form shows the reason.
   */
  action: (file: ChosenFile, inputs: Record<string, string>) => Promise<unknown>;
  /** For an import that also takes a format without columns, which is sent as soon as it is chosen. */
  withoutColumns?: {
    /** The further endings of names that can be chosen. */
    accept: string;
    applies: (file: File) => Promise<boolean>;
    action: (file: Omit<ChosenFile, "query">) => Promise<unknown>;
  };
  /** Is called when the file or a column changes, so that an earlier result can be removed. */
  onChange?: () => void;
  /** Whether the choice stays on the page after the action, as it should after a dry run. */
  staysOpen?: boolean;
  /** Whether the page's main button is now that of a later step. */
  hasNextStep?: boolean;
  /** Further inputs of the import, which are shown above the button. */
  children?: ComponentChildren;
  /** Further inputs that depend on which fields have a column. */
  inputs?: (mapped: string[]) => ComponentChildren;
};

const HEADERS = { "Content-Type": "application/octet-stream" };
const SPREADSHEETS = ".xlsx,.xls,.csv,.tsv,.txt";
const COMPRESSED_FROM_BYTES = 256 * 1024;

/** Lets the merchant choose a file, see how it is read, and choose the column of each field. */
export function FileImport(props: Props) {
  const { columnsPath, label, hint, fields, button, action, onChange, staysOpen, children } = props;
  const { withoutColumns, questions: Questions } = props;
  const [chosen, setChosen] = useState<{ name: string; body: Blob; preview: Preview }>();
  const { isBusy, problem, run } = useAction();
  const words = text.files;

  const show = async (name: string, body: Blob, query: { titleRow?: number } = {}) => {
    const options = { body, headers: HEADERS };
    setChosen({ name, body, preview: await call("POST", columnsPath(query), options) });
  };
  const open = (file: File) =>
    run(async () => {
      setChosen(undefined);
      onChange?.();
      const content = await contentOf(file);
      if (await withoutColumns?.applies(file)) {
        await withoutColumns!.action({ name: file.name, body: content, headers: HEADERS });
      } else {
        await show(file.name, content);
      }
    });
  const fileField = (
    <FileField
      accept={withoutColumns ? `${SPREADSHEETS},${withoutColumns.accept}` : SPREADSHEETS}
      label={label}
      hint={hint}
      onChoose={(file) => void open(file)}
    />
  );
  if (!chosen) {
    return (
      <div class="stack">
        {fileField}
        {isBusy && <p role="status">{words.reading}</p>}
        {problem && <ImportFailure of={problem} />}
      </div>
    );
  }

  const { name, body, preview } = chosen;
  const Chooser = props.chooser ?? FieldTable;
  const isMapped = preview.fields.every((it) => it.column || !it.required);
  const file = { name, body, headers: HEADERS, query: queryOf(preview) };
  const chooseTitles = (row: string) =>
    run(async () => {
      onChange?.();
      await show(name, body, { titleRow: Number(row) });
    });
  const chooseColumns = (columns: Columns) => {
    onChange?.();
    const changed = preview.fields.map((it) => {
      const column = it.name in columns ? columns[it.name] : it.column;
      return { name: it.name, required: it.required, ...(column && { column }) };
    });
    setChosen({ name, body, preview: { ...preview, fields: changed } });
  };
  const skipGroup = (id: string, skip: boolean) => {
    onChange?.();
    const columns = preview.columns.map((column) => ({
      ...column,
      groups: column.groups.map((it) => (it.id === id ? { ...it, skip } : it)),
    }));
    setChosen({ name, body, preview: { ...preview, columns } });
  };
  const submit = (event: SubmitEvent) => {
    const inputs = fieldsOf(event);
    void run(async () => {
      await action(file, inputs);
      if (!staysOpen) setChosen(undefined);
    });
  };
  return (
    <div class="stack">
      {fileField}
      <form class="stack file-import" onSubmit={submit}>
        <p>{(preview.remembered ? words.remembered : words.guessed)({ rows: preview.rows })}</p>
        <TitleRow of={preview} onChoose={(row) => void chooseTitles(row)} />
        <Chooser key={preview.titleRow} of={preview} labels={fields} onChoose={chooseColumns} />
        <RowGroups of={groupingColumns(preview)} onSkip={skipGroup} />
        {Questions && isMapped && <Questions of={file} />}
        {children}
        {props.inputs?.(preview.fields.flatMap((it) => (it.column ? it.name : [])))}
        <div class="row">
          <button class={props.hasNextStep ? "button" : "button primary"} aria-disabled={isBusy}>
            {button}
          </button>
          {isBusy && <span role="status">{words.reading}</span>}
        </div>
      </form>
      {problem && <ImportFailure of={problem} />}
    </div>
  );
}

function TitleRow({ of: preview, onChoose }: { of: Preview; onChoose: (row: string) => void }) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{text.files.titleRow}</label>
      <select
        class="input"
        id={id}
        value={preview.titleRow}
        onChange={({ currentTarget }) => onChoose(currentTarget.value)}
      >
        <option value={0}>{text.files.noTitles}</option>
        {preview.topRows.map((row) => (
          <option value={row.number}>
            {row.number}
            {text.colon} {row.text}
          </option>
        ))}
      </select>
    </div>
  );
}

/** Returns the unmapped columns that split the rows into a few groups. */
const groupingColumns = ({ columns, fields }: Preview) =>
  columns.filter(
    (it) => it.groups.length > 0 && !fields.some(({ column }) => column === it.number),
  );

type RowGroupsProps = { of: Column[]; onSkip: (id: string, skip: boolean) => void };

/** Any such column may be a status, so the merchant says whether all of its groups count. */
function RowGroups({ of: columns, onSkip }: RowGroupsProps) {
  const words = text.files.groups;
  if (columns.length === 0) return null;
  return (
    <fieldset class="row-groups">
      <legend>{words.title}</legend>
      <p class="soft">{words.detail}</p>
      {columns.map(({ number, title, groups }) => (
        <fieldset key={number}>
          <legend>{title || lettersOf(number)}</legend>
          {groups.map(({ id, value, anyValue, rows, skip }) => (
            <label class="check" key={id}>
              <input
                type="checkbox"
                checked={skip}
                onChange={({ currentTarget }) => onSkip(id, currentTarget.checked)}
              />
              <span>
                {anyValue ? words.anyValue({ value }) : value || words.empty}{" "}
                <span class="soft">({text.wineImport.rows({ rows })})</span>
              </span>
            </label>
          ))}
        </fieldset>
      ))}
    </fieldset>
  );
}

/** The new column of each field that changes; undefined removes its column. */
type Columns = Record<string, number | undefined>;

export type ChooserProps = {
  of: Preview;
  labels: Props["fields"];
  onChoose: (columns: Columns) => void;
};

function FieldTable({ of: { fields, columns }, labels, onChoose }: ChooserProps) {
  const id = useId();
  const words = text.files;
  const offered = columns.filter(({ title, examples }) => title || examples.length > 0);
  const skipped = columns
    .filter((it) => it.examples.length > 0 && !fields.some(({ column }) => column === it.number))
    .map((it) => it.title || lettersOf(it.number));
  return (
    <>
      <Table label={words.columns}>
        <Head titles={[words.field, words.column, words.examples]} />
        <tbody>
          {fields.map(({ name, required, column }) => (
            <tr key={name}>
              <th scope="row">
                <label for={`${id}-${name}`}>{labels[name] ?? name}</label>
                {required && <span class="soft"> ({words.required})</span>}
              </th>
              <td>
                <select
                  class="input"
                  id={`${id}-${name}`}
                  required={required}
                  value={column ?? ""}
                  onChange={({ currentTarget }) =>
                    onChoose({ [name]: Number(currentTarget.value) || undefined })
                  }
                >
                  <option value="">{required ? words.choose : words.notImported}</option>
                  {offered.map((it) => (
                    <option value={it.number}>{nameOf(it)}</option>
                  ))}
                </select>
              </td>
              <td class="soft examples">
                {column && (columns[column - 1]?.examples.join(" · ") || words.emptyColumn)}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      {skipped.length > 0 && <p class="soft">{words.skipped({ titles: skipped.join(", ") })}</p>}
    </>
  );
}

export const nameOf = ({ number, title, examples }: Column) =>
  `${lettersOf(number)}${text.colon} ${title || examples[0]}`;

/** Returns the letters by which a spreadsheet names a column: 1 is A, and 27 is AA. */
export const lettersOf = (column: number): string =>
  column === 0
    ? ""
    : lettersOf(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26));

const queryOf = (preview: Preview) => ({
  titleRow: preview.titleRow,
  columns: preview.fields
    .flatMap(({ name, column }) => (column ? `${name}:${column}` : []))
    .join(","),
  skipRows: groupingColumns(preview)
    .flatMap(({ groups }) => groups.flatMap(({ id, skip }) => (skip ? id : [])))
    .join(","),
});

/**
 * Copies the file, so that the import gets what the preview showed even if the file is saved again
 * meanwhile. A large file is compressed, because the gateway waits only briefly for a body.
 */
function contentOf(file: File) {
  const isLarge = file.size >= COMPRESSED_FROM_BYTES;
  const content = isLarge
    ? file.stream().pipeThrough(new CompressionStream("gzip"))
    : file.stream();
  return new Response(content).blob();
}
