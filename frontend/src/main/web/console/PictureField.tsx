import { useEffect, useRef, useState } from "preact/hooks";
import { apiPath } from "../common/apiPath";
import { Failure } from "../common/Failure";
import { useAction } from "../common/useAction";
import { EditButton } from "./settings/controls";
import { FileField } from "./stock/FileField";
import { text } from "./text";
import { uploadPicture } from "./uploadPicture";

type Props = {
  /** The field of the form that gets the picture's name. */
  name: string;
  label: string;
  hint: string;
  remove: string;
  saved: string | undefined;
  sideMax: number;
};

/** Uploads a picture at once. Customers see it when the form is saved. */
export function PictureField({ name, label, hint, remove, saved, sideMax }: Props) {
  const { isBusy, problem, run } = useAction();
  const [file, setFile] = useState(saved);
  const field = useRef<HTMLDivElement>(null);
  // A form that was saved during the upload would lack the picture.
  useEffect(() => {
    field.current!.querySelector("input")!.setCustomValidity(isBusy ? text.story.uploading : "");
  }, [isBusy]);
  const upload = async (chosen: File) => setFile(await uploadPicture(chosen, sideMax));
  return (
    <div ref={field} class="stack" aria-busy={isBusy}>
      <FileField
        accept="image/png,image/jpeg,image/webp"
        label={label}
        hint={hint}
        onChoose={(chosen) => void run(() => upload(chosen))}
      />
      <Failure of={problem} />
      {file && (
        <div class="row">
          <input type="hidden" name={name} value={file} />
          <img
            class="shop-picture"
            src={apiPath("/api/shop/pictures/{name}", { name: file })}
            alt={label}
          />
          <EditButton onClick={() => setFile(undefined)}>{remove}</EditButton>
        </div>
      )}
    </div>
  );
}
