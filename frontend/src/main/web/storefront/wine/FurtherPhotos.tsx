import { messages } from "../../messages";
import type { Wine } from "../../common/api";
import { sourcesOf } from "../../common/pictures";
import { titleOf } from "../../common/wineTexts";

/**
 * Shows all photos except the first one, which is already shown in place of the drawn bottle. A
 * click enlarges a photo.
 */
export const FurtherPhotos = ({ of: wine }: { of: Wine }) => (
  <ul class="row further-photos">
    {wine.photos.slice(1).map((src, index) => {
      const id = `photo-${index}`;
      const alt = `${messages.photoOf({ wine: titleOf(wine) })} (${index + 2})`;
      return (
        <li key={src}>
          <button type="button" popovertarget={id}>
            <img loading="lazy" alt={alt} {...sourcesOf(src, "5rem")} />
          </button>
          <button type="button" popovertarget={id} id={id} popover="auto">
            <img loading="lazy" alt={alt} src={src} />
          </button>
        </li>
      );
    })}
  </ul>
);
