import type { Api, Wine } from "../../common/api";
import { money } from "../../common/format";
import { localized } from "../../common/language";
import { messages } from "../../messages";
import { savingTexts } from "../../messages/later";

/** Says what a wine costs with each automatic discount, such as a case of twelve. */
export const WineDiscounts = ({ of, wine }: { of: Api["WineDiscount"][]; wine: Wine }) => (
  <>
    {of.map(({ name, percent, price, units }) => (
      <p class="wine-discount">
        {savingTexts.offer({
          name: localized(name),
          units: messages.units({ count: units, pack: wine.packSize }),
          price: money(price),
          percent,
        })}
      </p>
    ))}
  </>
);
