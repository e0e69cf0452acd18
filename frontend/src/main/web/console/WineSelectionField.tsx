import { useId, useState } from "preact/hooks";
import type { WineSelection, WineType } from "../common/api";
import type { Fields } from "../common/Field";
import { titleOf } from "../common/wineTexts";
import { messages } from "../messages";
import { useWine } from "./release/useWine";
import { listOf } from "./settings/controls";
import { WineChoice } from "./stock/WineChoice";
import { text } from "./text";

const words = text.wineSelection;

const ALL: WineSelection = { types: [], productIds: [] };

const isLimited = ({ types, productIds }: WineSelection) => types.length + productIds.length > 0;

/** Reads the values of [WineSelectionField]. */
export const wineSelectionIn = ({ wineTypes, wineIds }: Fields) => ({
  types: listOf(wineTypes) as WineType[],
  productIds: listOf(wineIds),
});

/** Describes a selection in a list, such as "Red, 2 wines". */
export const describeSelection = ({ types, productIds }: WineSelection = ALL) =>
  [
    ...types.map((type) => messages.types[type as WineType]),
    ...(productIds.length > 0 ? [words.count({ count: productIds.length })] : []),
  ].join(", ") || words.all;

/** The wines to which a discount applies: all, or some types and individual wines. */
export function WineSelectionField({ saved = ALL }: { saved?: WineSelection | undefined }) {
  const [isAll, setAll] = useState(!isLimited(saved));
  return (
    <>
      <fieldset class="row">
        <legend>{words.label}</legend>
        {[true, false].map((all) => (
          <label class="chip">
            <input
              type="radio"
              name="wineScope"
              checked={all === isAll}
              onChange={() => setAll(all)}
            />
            <span>{all ? words.all : words.some}</span>
          </label>
        ))}
      </fieldset>
      {!isAll && <SomeWines saved={saved} />}
    </>
  );
}

function SomeWines({ saved }: { saved: WineSelection }) {
  const [types, setTypes] = useState<string[]>(saved.types);
  const [ids, setIds] = useState<string[]>(saved.productIds);
  const [removals, setRemovals] = useState(0);
  const suffix = useId();
  const toggle = (type: string) =>
    setTypes(types.includes(type) ? types.filter((it) => it !== type) : [...types, type]);
  const remove = (id: string) => {
    setIds(ids.filter((it) => it !== id));
    setRemovals(removals + 1);
  };
  return (
    <>
      <input type="hidden" name="wineTypes" value={types.join()} />
      <input type="hidden" name="wineIds" value={ids.join()} />
      <p class="soft">{words.hint}</p>
      <fieldset class="row">
        <legend>{words.types}</legend>
        {Object.entries(messages.types).map(([type, label]) => (
          <label class="check">
            <input type="checkbox" checked={types.includes(type)} onChange={() => toggle(type)} />
            <span>{label}</span>
          </label>
        ))}
      </fieldset>
      {/* An empty selection would mean all wines, so the list is then required, and emptied. */}
      <WineChoice
        key={removals}
        chosen={undefined}
        suffix={suffix}
        isOptional={types.length + ids.length > 0}
        onChoose={(wine) => wine && setIds([...new Set([...ids, wine.id])])}
      />
      {ids.length > 0 && (
        <ul class="stack" aria-label={words.chosen}>
          {ids.map((id) => (
            <ChosenWine key={id} id={id} onRemove={() => remove(id)} />
          ))}
        </ul>
      )}
    </>
  );
}

function ChosenWine({ id, onRemove }: { id: string; onRemove: () => void }) {
  const wine = useWine(id);
  const titleId = useId();
  return (
    <li class="row">
      <span id={titleId}>{wine ? titleOf(wine) : text.wine}</span>
      <button class="link push" type="button" aria-describedby={titleId} onClick={onRemove}>
        {text.remove}
      </button>
    </li>
  );
}
