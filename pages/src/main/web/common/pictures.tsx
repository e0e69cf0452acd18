import { useMemo } from "preact/hooks";
import { messages } from "../messages";
import type { Wine } from "./api";
import { drawWine } from "./drawWine";
import { volume } from "./format";
import { titleOf } from "./wineTexts";

type Size = Pick<Wine, "bottleMl" | "packSize">;

/** Formats the size of a bottle or a case, such as "750 ml" or "6 × 1.5 l". */
export const sizeOf = ({ bottleMl, packSize }: Size) =>
  packSize > 1 ? `${packSize} × ${volume(bottleMl)}` : volume(bottleMl);

/**
 * Returns the merchant's photo, in the size of the drawing that it replaces. A drawing has no text
 * alternative, because the text beside it says the same.
 */
function pictureOf(wine: Wine, view?: "label") {
  const drawn = drawWine({ ...wine, ...wine.localized.en }, view);
  if (!wine.photo) return { alt: "", loading: "lazy", ...drawn } as const;
  return {
    class: "photo",
    loading: "lazy",
    alt: messages.photoOf({ wine: titleOf(wine) }),
    ...drawn,
    src: wine.photo,
    style: { aspectRatio: `${drawn.width} / ${drawn.height}` },
  } as const;
}

export const Bottle = ({ of }: { of: Wine }) => <img {...useMemo(() => pictureOf(of), [of])} />;

export const Label = ({ of }: { of: Wine }) => (
  <img {...pictureOf(of, "label")} width={72} height={72} />
);
