import { messages } from "../../messages";
import type { Wine } from "../../common/api";
import { titleOf } from "../../common/wineTexts";

/** The photos after the first one, which stands in the place of the bottle. A click enlarges one. */
export const FurtherPhotos = ({ of: wine }: { of: Wine }) =>
  wine.photos?.[1] ? (
    <ul class="row further-photos">
      {wine.photos.slice(1).map((src, index) => {
        const id = `photo-${index}`;
        const photo = (
          <img src={src} loading="lazy" alt={`${messages.photoOf(titleOf(wine))} (${index + 2})`} />
        );
        return (
          <li key={src}>
            <button type="button" popovertarget={id}>
              {photo}
            </button>
            <button type="button" popovertarget={id} id={id} popover="auto">
              {photo}
            </button>
          </li>
        );
      })}
    </ul>
  ) : null;
