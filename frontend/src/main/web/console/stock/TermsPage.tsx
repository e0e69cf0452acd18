import { useEffect, useId, useRef, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, fieldsOf } from "../../common/Field";
import { number } from "../../common/format";
import { localized, translations, type ByLanguage, type Language } from "../../common/language";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { clearCache, useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { FileFailure } from "../FileFailure";
import { languageName } from "../languageName";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { byLanguage, languagesIn } from "../textOf";
import { namesIn } from "./WineFields";

type OwnTerm = Api["OwnTerm"];
type Kind = OwnTerm["kind"];

/** The initial values of the form. */
type Draft = Partial<OwnTerm>;

const PATH = "/api/products/terms";
const words = text.wineTerms;

const LISTS = {
  REGION: "regions",
  GRAPE: "grapes",
  FOOD: "foods",
  CRITIC: "critics",
  COUNTRY: "countries",
} satisfies Record<Kind, keyof Api["Terms"]>;

/** The names in wines that are not translated, the merchant's own terms, and the form for a term. */
export function TermsPage() {
  const showsOwn = useQuery()[0].has("own");
  const [form, setForm] = useState<{ key: number; draft: Draft; successMessage?: string }>({
    key: 0,
    draft: {},
  });
  const [changes, setChanges] = useState(0);
  const edit = (draft: Draft) => setForm({ key: form.key + 1, draft });
  // A list keeps its old rows in place when it reloads, so it is created afresh after a change.
  const changed = (successMessage: string) => {
    clearCache();
    setChanges(changes + 1);
    setForm({ key: form.key + 1, draft: {}, successMessage });
  };

  return (
    <Board title={text.areas.wineTerms}>
      {showsOwn ? (
        <OwnTerms key={changes} edit={edit} changed={changed} />
      ) : (
        <MissingTerms key={changes} edit={edit} />
      )}
      <Section title={words.form} span={5}>
        <div role="status">
          {form.successMessage && <p class="notice success">{form.successMessage}</p>}
        </div>
        <TermForm key={form.key} draft={form.draft} takesFocus={form.key > 0} changed={changed} />
      </Section>
    </Board>
  );
}

type Edit = { edit: (draft: Draft) => void };
type Changed = { changed: (successMessage: string) => void };

const MissingTerms = ({ edit }: Edit) => (
  <Rows
    title={words.missing}
    span={7}
    path={apiPath("/api/products/terms/missing", { size: 20 })}
    idOf={({ kind, name }) => `${kind} ${name}`}
    columns={[
      { title: text.name, cell: ({ name }) => name },
      { title: words.kind, cell: ({ kind }) => words.kinds[kind] },
      { title: text.wines, cell: ({ wines }) => number(wines), isAmount: true },
      {
        title: text.action,
        cell: ({ kind, name }) => (
          <button
            class="button"
            type="button"
            onClick={() => edit({ kind, [languageOf(name)]: name })}
          >
            {words.translate}
          </button>
        ),
      },
    ]}
    none={words.noneMissing}
    aside={<a href={`${paths.wineTerms}?own`}>{words.own}</a>}
    isPaged
  />
);

const OwnTerms = ({ edit, changed }: Edit & Changed) => (
  <Rows
    title={words.own}
    span={7}
    path={apiPath("/api/products/terms/own", { size: 20 })}
    idOf={({ id }) => id}
    columns={[
      ...["en" as const, ...translations].map((it) => ({
        title: labelOf(it),
        cell: (term: ByLanguage) => term[it],
      })),
      { title: words.kind, cell: ({ kind }) => words.kinds[kind] },
      {
        title: text.action,
        cell: (term) => (
          <>
            <button class="button" type="button" onClick={() => edit(term)}>
              {words.change}
            </button>
            <ConfirmButton
              label={text.undo.delete}
              title={text.undo.title({ name: localized(term) })}
              cancelLabel={text.keep}
              action={async () => {
                await call("DELETE", apiPath("/api/products/terms/own/{id}", { id: term.id }));
                changed(text.undo.done({ name: localized(term) }));
              }}
            >
              <p>{words.deleteDetail}</p>
            </ConfirmButton>
          </>
        ),
      },
    ]}
    none={words.noneOwn}
    aside={<a href={paths.wineTerms}>{words.missing}</a>}
    isPaged
  />
);

const labelOf = (code: Language) => words.in({ code, language: languageName(code) });

/** The writing systems that are a mixture of Unicode's scripts, or a part of one. */
const SCRIPTS: Record<string, string> = { Kore: "Hang", Jpan: "Kana", Hans: "Hani", Hant: "Hani" };

/** Guesses the language of a name from its letters. Latin letters count as English. */
const languageOf = (name: string) =>
  translations.find((it) => {
    const { script = "Latn" } = new Intl.Locale(it).maximize();
    return (
      script !== "Latn" && new RegExp(`\\p{Script=${SCRIPTS[script] ?? script}}`, "u").test(name)
    );
  }) ?? "en";

function TermForm({ draft, takesFocus, changed }: { draft: Draft; takesFocus: boolean } & Changed) {
  const id = useId();
  const form = useRef<HTMLFormElement>(null);
  const [kind, setKind] = useState<Kind>(draft.kind ?? "REGION");
  const listed = useLoaded(PATH).data?.[LISTS[kind]];
  const { isBusy, problem, run } = useAction();
  useEffect(() => {
    if (takesFocus)
      form
        .current!.querySelector<HTMLElement>(`[name=${(draft.en && translations[0]) || "en"}]`)!
        .focus();
  }, []);

  const save = (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    const { others = "", under = "" } = fields;
    const names: Api["Term"] = byLanguage(
      (it) => fields[it] ?? (draft as ByLanguage)[it] ?? fields["en"]!,
      languagesIn(draft),
    );
    const body = {
      kind,
      ...names,
      // A stored spelling may contain a comma itself.
      others: draft.others?.join(", ") === others ? draft.others : namesIn(others),
      ...(under.trim() && { under }),
    };
    void run(async () => {
      const term = await call("PUT", "/api/products/terms/own", { body });
      changed(
        words.saved({
          name: term.en,
          translations: translations.map((it) => (term as ByLanguage)[it]).join(", "),
        }),
      );
    });
  };

  return (
    <form class="stack" ref={form} onSubmit={save}>
      <div class="field">
        <label for={id}>{words.kind}</label>
        <select
          class="input"
          id={id}
          value={kind}
          onChange={({ currentTarget }) => setKind(currentTarget.value as Kind)}
        >
          {(Object.keys(LISTS) as Kind[]).map((it) => (
            <option value={it}>{words.kinds[it]}</option>
          ))}
        </select>
      </div>
      {/* A term is saved under its English name, so another name would make a second term. */}
      <Field
        name="en"
        label={labelOf("en")}
        hint={words.enHint}
        maxLength={60}
        defaultValue={draft.en ?? ""}
        readOnly={!!draft.id}
        required
      />
      {translations.map((it) => (
        <Field
          key={it}
          name={it}
          label={labelOf(it)}
          maxLength={60}
          defaultValue={(draft as ByLanguage)[it] ?? ""}
          required
        />
      ))}
      <Field
        name="others"
        label={words.others}
        hint={words.othersHint}
        defaultValue={draft.others?.join(", ") ?? ""}
      />
      {kind !== "COUNTRY" && (
        <Field
          name="under"
          label={words.under[kind]}
          hint={text.optional}
          list={`${id}-listed`}
          autocomplete="off"
          maxLength={60}
          defaultValue={draft.under ?? ""}
        />
      )}
      <datalist id={`${id}-listed`}>
        {listed?.map((term) => (
          <option value={localized(term)} />
        ))}
      </datalist>
      <FileFailure of={problem} />
      <button class="button primary" aria-disabled={isBusy}>
        {text.save}
      </button>
    </form>
  );
}
