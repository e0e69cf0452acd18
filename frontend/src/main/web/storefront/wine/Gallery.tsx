import { useRef, useState } from "preact/hooks";
import type { Wine } from "../../common/api";
import { sourcesOf } from "../../common/pictures";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { galleryTexts as text } from "../../messages/later";

const STEPS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 };

/** The thumbnails of a wine's photos. Each opens a dialog that pages through all of them. */
export function Gallery({ of: wine }: { of: Wine }) {
  const { photos } = wine;
  const [shown, setShown] = useState<number>();
  const dialog = useRef<HTMLDialogElement>(null);
  const title = messages.photoOf({ wine: titleOf(wine) });
  const altOf = (index: number) => `${title} (${index + 1})`;
  const open = (index: number) => {
    setShown(index);
    dialog.current!.showModal();
  };
  const step = (by = 0) => setShown((shown! + by + photos.length) % photos.length);
  return (
    <div class="gallery">
      <ul class="row">
        {photos.map((src, index) => (
          <li key={src}>
            <button type="button" aria-haspopup="dialog" onClick={() => open(index)}>
              <img loading="lazy" alt={altOf(index)} {...sourcesOf(src, "5rem")} />
            </button>
          </li>
        ))}
      </ul>
      <dialog
        ref={dialog}
        aria-label={title}
        closedby="any"
        onKeyDown={({ key }) => step(STEPS[key])}
      >
        <div class="row">
          <p role="status">{shown !== undefined && `${shown + 1} / ${photos.length}`}</p>
          <button class="button push" type="button" onClick={() => dialog.current!.close()}>
            {text.close}
          </button>
        </div>
        {shown !== undefined && <img alt={altOf(shown)} src={photos[shown]} />}
        <div class="row">
          <button class="button" type="button" onClick={() => step(-1)}>
            {text.previous}
          </button>
          <button class="button push" type="button" onClick={() => step(1)}>
            {text.next}
          </button>
        </div>
      </dialog>
    </div>
  );
}
