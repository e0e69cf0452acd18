import { Fragment, type ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { titleOf } from "../../common/wineTexts";
import { Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { useWine } from "./useWine";

type Item = { productId: string };

export function WineTitle({ id }: { id: string }) {
  const wine = useWine(id);
  return <>{wine ? titleOf(wine) : text.wine}</>;
}

/** Returns the wine of an offer that the page is about, and a function that chooses another. */
export function useChosenItem<T extends Item>(items: T[]) {
  const [chosen, choose] = useState<string>();
  return [items.find(({ productId }) => productId === chosen) ?? items[0]!, choose] as const;
}

type ActionsProps = { items: Item[]; chosen: Item; children: ComponentChildren };

/** The entries of a sale's menu that change the chosen wine. It is named if there are several. */
export const ItemActions = ({ items, chosen, children }: ActionsProps) => (
  // The key empties the forms, so that nothing that was typed for one wine changes another.
  <Fragment key={chosen.productId}>
    {items.length > 1 && (
      <p class="soft">
        <WineTitle id={chosen.productId} />
      </p>
    )}
    {children}
    <hr />
  </Fragment>
);

type Props<T> = {
  items: T[];
  chosen: T;
  choose: (productId: string) => void;
  stateOf: (item: T) => ComponentChildren;
  figures: (readonly [title: string, of: (item: T) => string])[];
};

/** Shows a row for each wine of an offer, unless it has only one. */
export function ItemTable<T extends Item>({ items, chosen, choose, stateOf, figures }: Props<T>) {
  if (items.length === 1) return null;
  return (
    <Section title={text.offer.wines} aside={<span class="soft">{text.offer.chooseHint}</span>}>
      <Table label={text.offer.wines}>
        <thead>
          <tr>
            <th scope="col">{text.wine}</th>
            <th scope="col">{text.state}</th>
            {figures.map(([title]) => (
              <th scope="col" class="amount">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {items.map((item) => (
            <tr key={item.productId}>
              <td class="wine-title">
                <label class="check">
                  <input
                    type="radio"
                    name="item"
                    checked={item === chosen}
                    onChange={() => choose(item.productId)}
                  />
                  <span>
                    <WineTitle id={item.productId} />
                  </span>
                </label>
              </td>
              <td>{stateOf(item)}</td>
              {figures.map(([, of]) => (
                <td class="amount">{of(item)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}
