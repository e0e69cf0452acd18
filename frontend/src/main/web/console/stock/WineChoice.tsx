import { useState } from "preact/hooks";
import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { text } from "../text";
import { CaseNotice } from "./CaseNotice";
import { useFreeUnits } from "./useFreeUnits";

/**
 * Lets staff choose one of thousands of wines. The list is filtered as they type. No wine is
 * selected until they choose one, and a later search does not change that choice.
 *
 * @param chosen the id of the sale's current wine
 * @param suffix of the ids, if a form has several of these fields
 * @param taken the ids of wines that cannot be chosen
 * @param allowsGoods whether goods can be chosen too
 */
export function WineChoice({
  chosen,
  suffix = "",
  taken = [],
  isOptional,
  allowsGoods,
  onChoose,
}: {
  chosen: string | undefined;
  suffix?: string;
  taken?: string[];
  isOptional?: boolean;
  allowsGoods?: boolean;
  onChoose?: (wine: Wine | undefined) => void;
}) {
  const [words, setWords] = useState("");
  const [picked, setPicked] = useState<Wine>();
  const found = useLoaded(
    apiPath("/api/products", { q: words, status: ["DRAFT", "PUBLISHED"], size: 100 }),
  );
  const chosenWine = useLoaded(chosen && apiPath("/api/products/{id}", { id: chosen })).data;
  const current = picked ?? chosenWine;
  const freeUnitsOf = useFreeUnits([current]);
  if (chosen && !chosenWine) return null;

  const units = current && freeUnitsOf(current);
  const matches = found.data?.content ?? [];
  const total = found.data?.page.totalElements ?? 0;
  const isListed = matches.some(({ id }) => id === current?.id);
  const wines = current && !isListed ? [current, ...matches] : matches;
  return (
    <>
      <Field
        type="search"
        label={text.findWine}
        placeholder={text.wineSearchHint}
        {...(total > matches.length && {
          hint: text.firstOfWines({ shown: matches.length, total }),
        })}
        onInput={({ currentTarget }) => setWords(currentTarget.value)}
        // Otherwise Enter sends the form.
        onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
      />
      <div class="field">
        <label for={`productId${suffix}`}>{text.wine}</label>
        <select
          class="input"
          id={`productId${suffix}`}
          name="productId"
          aria-describedby={`chosen-wine${suffix}`}
          required={!isOptional}
          value={current?.id ?? ""}
          onChange={({ currentTarget }) => {
            const wine = wines.find(({ id }) => id === currentTarget.value);
            setPicked(wine);
            onChoose?.(wine);
          }}
        >
          <option value="" disabled>
            {found.data ? text.chooseWine({ count: total }) : text.checking}
          </option>
          {wines.map((wine) => (
            <option
              key={wine.id}
              value={wine.id}
              disabled={taken.includes(wine.id) || (wine.type === "GOODS" && !allowsGoods)}
            >
              {[titleOf(wine), money(wine.price), wine.sku].filter(Boolean).join(" · ")}
            </option>
          ))}
        </select>
        {/* A narrow list cuts off the end of the title, which has the vintage and the size. */}
        <p class="hint" id={`chosen-wine${suffix}`}>
          {current &&
            [
              titleOf(current),
              money(current.price),
              !current.forSale && messages.shelf.offSale,
              units !== undefined && (current.forSale ? text.forSale : text.freeUnits)({ units }),
            ]
              .filter(Boolean)
              .join(", ")}
        </p>
      </div>
      <CaseNotice of={current} />
    </>
  );
}
