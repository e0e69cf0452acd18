import { useEffect, useRef, useState } from "preact/hooks";
import type { Api, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { fieldsOf, type Fields } from "../../common/Field";
import {
  fieldIn,
  language,
  languages,
  translationOf,
  type ByLanguage,
  type Language,
} from "../../common/language";
import { postOnce } from "../../common/postOnce";
import { ProductCard } from "../../common/ProductCard";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { messages } from "../../messages";
import { Board, NotLoaded } from "../Board";
import { FileFailure } from "../FileFailure";
import { goWithMessage } from "../Outcome";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { byLanguage } from "../textOf";
import { DraftFoodNotice } from "./FoodNotice";
import { nextVintageOf } from "./nextVintage";
import { changesOf, WineFields } from "./WineFields";
import { titleOf } from "../../common/wineTexts";
import { sizeOf } from "../../common/pictures";
import { useQuery } from "../../common/router";

/** The form for a new wine. With `?copy=` it begins as the next vintage of that wine. */
export function NewWinePage() {
  const id = useQuery()[0].get("copy");
  const original = useLoaded(id ? apiPath("/api/products/{id}", { id }) : undefined);
  if (id && original.problem) return <NotLoaded problem={original.problem} />;
  if (id && original.data?.id !== id) return <main id="main" class="page" aria-busy="true" />;
  return <NewWine key={id} original={id ? original.data : undefined} />;
}

/** Shows the form beside a preview of the wine's card in the storefront. */
function NewWine({ original }: { original: Wine | undefined }) {
  const [values, setValues] = useState<Fields>({});
  const form = useRef<HTMLFormElement>(null);
  const read = () => setValues(Object.fromEntries(new FormData(form.current!)) as Fields);
  useEffect(read, []);
  const terms = useLoaded("/api/products/terms").data;
  const { isBusy, problem, run } = useAction();
  const add = (event: SubmitEvent) => {
    const filled = Object.entries(fieldsOf(event)).filter(([, value]) => value.trim());
    const { published, ...fields } = Object.fromEntries(filled);
    // The form requires the fields that a new wine needs.
    const body: Api["NewProduct"] = {
      ...(changesOf(fields) as Api["NewProduct"]),
      status: published ? "PUBLISHED" : "DRAFT",
    };
    void run(async () => {
      const wine = await postOnce("/api/products", body);
      goWithMessage(
        `${paths.stock}/${wine.id}`,
        (published ? text.wineAdded : text.wineAddedAsDraft)({ wine: titleOf(wine) }),
      );
    });
  };
  return (
    <Board title={text.areas.newWine} aside={<a href={paths.wineImport}>{text.manyWines}</a>}>
      <Section title={text.wine} span={7}>
        <form class="stack" ref={form} onInput={read} onSubmit={add}>
          {original && <p class="notice">{text.copyOf({ wine: titleOf(original) })}</p>}
          <WineFields wine={original && nextVintageOf(original)} terms={terms} isNew />
          <label class="check">
            <input type="checkbox" name="published" defaultChecked={original?.forSale ?? true} />
            <span>{text.publishAtOnce}</span>
          </label>
          {values["published"] && <DraftFoodNotice of={values} />}
          <FileFailure of={problem} />
          <div class="row">
            <button class="button primary" aria-disabled={isBusy}>
              {text.addWine}
            </button>
            <span class="soft">{text.addWineDetail}</span>
          </div>
        </form>
      </Section>
      <Section title={text.asCustomersWillSee} span={5}>
        <ul class={`wine-preview ${values["initialStock"] ? "" : "uncounted"}`} inert>
          <ProductCard wine={draftOf(values, terms)} Heading="h3" />
        </ul>
      </Section>
    </Board>
  );
}

/**
 * Builds the wine as the API would return it, for the preview. Empty fields show their labels as
 * placeholders.
 */
function draftOf(values: Fields, terms: Api["Terms"] | undefined): Wine {
  const entered = changesOf(values) as Partial<Wine> & { initialStock?: number };
  const { country = "", region = "", initialStock = 1 } = entered;
  const namesIn = (to: Language) => ({
    country: translated(country, terms?.countries, to) || messages.shelf.country,
    region: translated(region, terms?.regions, to),
    grapes: [],
    pairings: [],
    critics: [],
  });
  const { name = text.name, producer = text.producer } = entered;
  return {
    title: draftTitle(producer, name, entered),
    [fieldIn(language, "title")]: draftTitle(
      translationOf(entered, "producer") ?? producer,
      translationOf(entered, "name") ?? name,
      entered,
    ),
    name,
    producer,
    type: "RED",
    price: 0,
    waiting: 0,
    ...entered,
    ...(entered.type === "GOODS" && { packSize: 0 }),
    forSale: true,
    available: initialStock,
    localized: byLanguage(namesIn),
  } as Wine;
}

/**
 * Approximates the title for the preview. product-service writes the real one when the wine is
 * saved.
 */
function draftTitle(
  producer: string,
  name: string,
  { vintage, bottleMl = 750, packSize = 1 }: Partial<Wine>,
) {
  const joined = `${producer}\n${name}`.replace(/(^| )(.+)\n\2( |$)/i, "$1$2$3").replace("\n", " ");
  const title = [name.includes(producer) ? name : joined, vintage].join(" ").trim();
  return bottleMl === 750 && packSize === 1 ? title : `${title}, ${sizeOf({ bottleMl, packSize })}`;
}

/** The drawn bottle depends on the English names. */
const translated = (names: string, terms: ByLanguage[] = [], to: Language) =>
  names
    .split(",")
    .map((name) => name.trim())
    .filter(Boolean)
    .map(
      (name) =>
        terms.find((term) =>
          languages.some((it) => term[it]?.toLowerCase() === name.toLowerCase()),
        )?.[to] ?? name,
    )
    .join(", ");
