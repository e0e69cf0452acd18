import { useMemo } from "preact/hooks";
import { messages } from "../messages";
import type { Wine } from "./api";
import { drawWine } from "./drawWine";
import { volume } from "./format";
import { titleOf } from "./wineTexts";

type Size = Pick<Wine, "bottleMl" | "packSize">;

/** Formats the size of a bottle or a case, such as "750 ml" or "6 × 1.5 l". Goods have none. */
export const sizeOf = ({ bottleMl, packSize }: Size) =>
  packSize > 1 ? `${packSize} × ${volume(bottleMl)}` : packSize ? volume(bottleMl) : "";

/**
 * Lets the browser choose among the sizes of a photo (`PhotoSize`).
 *
 * @param sizes the longer side of the photo's box, because the sizes limit the longer side
 */
export const sourcesOf = (src: string, sizes: string) => ({
  sizes,
  srcset: `${src}?size=SMALL 240w, ${src}?size=MEDIUM 560w, ${src}?size=LARGE 880w, ${src} 1408w`,
  src,
});

/**
 * Returns the merchant's photo, or else a drawing. A drawing has no text alternative, because the
 * text beside it says the same.
 */
const pictureOf = (wine: Wine, sizes: string, view?: "label") =>
  wine.photo
    ? {
        class: "photo",
        alt: messages.photoOf({ wine: titleOf(wine) }),
        ...sourcesOf(wine.photo, sizes),
      }
    : { alt: "", ...drawWine({ ...wine, ...wine.localized.en }, view) };

/** @param isLarge whether this is the main picture of its page, and not one in a list */
export function Bottle({ of, isLarge }: { of: Wine; isLarge?: boolean }) {
  const sizes = isLarge ? "min(92vw, 44rem)" : "clamp(11.5rem, 22vw, 17.5rem)";
  return <img loading="lazy" {...useMemo(() => pictureOf(of, sizes), [of, sizes])} />;
}

export const Label = ({ of }: { of: Wine }) => (
  <img loading="lazy" {...pictureOf(of, "72px", "label")} width={72} height={72} />
);
