import { useState } from "preact/hooks";
import type { Api, Term, Wine } from "../../common/api";
import { fieldsOf } from "../../common/Field";
import { titleOf } from "../../common/pictures";
import { postOnce } from "../../common/postOnce";
import { ProductCard } from "../../common/ProductCard";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { messages } from "../../messages";
import { Board } from "../Board";
import { FileFailure } from "../FileFailure";
import { goWith } from "../Outcome";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { changesOf, WineFields } from "./WineFields";

type Fields = Record<string, string>;

/** The form for a new wine, beside its card on the shop's shelf. */
export function NewWinePage() {
  const [typed, setTyped] = useState<Fields>({});
  const terms = useLoaded<Api["Terms"]>("/api/products/terms").data;
  const { isBusy, problem, run } = useAction();
  const add = (event: SubmitEvent) => {
    const filled = Object.entries(fieldsOf(event)).filter(([, value]) => value.trim());
    const body = changesOf(Object.fromEntries(filled));
    void run(async () => {
      const wine = await postOnce<Wine>("/api/products", body);
      goWith(`${paths.stock}/${wine.id}`, text.wineAdded(titleOf(wine)));
    });
  };
  return (
    <Board title={text.areas.newWine} aside={<a href={paths.stock}>{text.manyWines}</a>}>
      <Section title={text.wine} span={7}>
        <form
          class="stack"
          onInput={({ currentTarget }) =>
            setTyped(Object.fromEntries(new FormData(currentTarget)) as Fields)
          }
          onSubmit={add}
        >
          <WineFields terms={terms} />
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
        <ul class={`wine-preview ${typed["initialStock"] ? "" : "uncounted"}`} inert>
          <ProductCard wine={draftOf(typed, terms)} release={undefined} Heading="h3" />
        </ul>
      </Section>
    </Board>
  );
}

/** The wine as the API would answer it, with the labels of the fields that are still empty. */
function draftOf(typed: Fields, terms: Api["Terms"] | undefined): Wine {
  const entered = changesOf(typed) as Partial<Wine> & { initialStock?: number };
  const { country = "", region = "", initialStock = 1 } = entered;
  const localized = (to: keyof Term) => ({
    country: translated(country, terms?.countries, to) || messages.shelf.country,
    region: translated(region, terms?.regions, to) || text.region,
    grapes: [],
  });
  return {
    name: text.name,
    producer: text.producer,
    type: "RED",
    price: 0,
    waiting: 0,
    ...entered,
    available: initialStock,
    localized: { en: localized("en"), ko: localized("ko") },
  } as Wine;
}

/** The drawn bottle depends on the English names. */
const translated = (names: string, terms: Term[] = [], to: keyof Term) =>
  names
    .split(",")
    .map((name) => name.trim())
    .filter(Boolean)
    .map(
      (name) =>
        terms.find(({ en, ko }) => ko === name || en.toLowerCase() === name.toLowerCase())?.[to] ??
        name,
    )
    .join(", ");
