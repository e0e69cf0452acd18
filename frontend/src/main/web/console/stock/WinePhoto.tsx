import { announce } from "../../common/announce";
import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Bottle, sourcesOf } from "../../common/pictures";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { scaled } from "../scaled";
import { Section } from "../Section";
import { text } from "../text";
import { FileField } from "./FileField";

/**
 * The shop shows a photo at most 704 pixels high, which takes twice as many on a high-density
 * screen.
 */
const SIDE_MAX = 1408;

/**
 * Shows the wine's pictures as customers see them, which are either the merchant's photos or a
 * drawing.
 */
export function WinePhoto({ wine, reload }: { wine: Wine; reload: () => Promise<void> }) {
  const { isBusy, problem, run } = useAction();
  const path = apiPath("/api/products/{id}/photos", { id: wine.id });
  const { photos } = wine;
  // The address of a photo ends in its hash.
  const keyOf = (photo: string) => ({ id: wine.id, hash: photo.split("/").at(-1)! });
  const putFirst = (photo: string) =>
    run(async () => {
      await call("POST", apiPath("/api/products/{id}/photo/{hash}/first", keyOf(photo)));
      await reload();
      announce(text.saved);
    });
  // Each photo appears as soon as it is stored, so that a failure shows where the upload stopped.
  const upload = (files: File[]) =>
    run(async () => {
      for (const file of files) {
        const body = await scaled(file, SIDE_MAX);
        await call("POST", path, { body, headers: { "Content-Type": body.type } });
        await reload();
      }
      announce(text.saved);
    });

  return (
    <Section title={text.picture} span={5}>
      <div class="wine-photo row" aria-busy={isBusy}>
        <Bottle of={wine} />
        <div class="stack">
          <FileField
            accept="image/*"
            label={text.choosePhoto}
            hint={text.photoHint}
            multiple
            onChoose={(...files) => void upload(files)}
          />
          <Failure of={problem} />
        </div>
      </div>
      <ol class="wine-photos">
        {photos.map((photo, index) => (
          <li class="row" key={photo}>
            <img {...sourcesOf(photo, "4rem")} alt={text.photoNumber({ place: index + 1 })} />
            {index === 0 ? (
              <span class="soft">{text.isFirstPhoto}</span>
            ) : (
              <button
                class="button"
                type="button"
                aria-disabled={isBusy}
                onClick={() => void putFirst(photo)}
              >
                {text.putPhotoFirst}
              </button>
            )}
            <ConfirmButton
              class="push"
              label={text.removePhoto}
              title={text.removePhoto}
              cancelLabel={text.keep}
              action={async () => {
                await call("DELETE", apiPath("/api/products/{id}/photo/{hash}", keyOf(photo)));
                await reload();
              }}
            >
              {photos.length === 1 && <p>{text.removePhotoDetail}</p>}
            </ConfirmButton>
          </li>
        ))}
      </ol>
    </Section>
  );
}
