import { lexer } from "marked";
import { useRef, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import type { ByLanguage } from "../../common/language";
import { CONTENT, Markdown } from "../../common/Markdown";
import { useAction } from "../../common/useAction";
import { FileField } from "../stock/FileField";
import { text } from "../text";
import { uploadPicture } from "../uploadPicture";
import { AllLanguages } from "./controls";
import bounds from "./bounds.json";

const words = text.settings.content;

/** Twice the width of a page's text, for high-density screens. */
const SIDE_MAX = 1408;

/** A Markdown text in each language. Pictures and the preview go with the one that was edited last. */
export function MarkdownFields({ name, value }: { name: string; value: ByLanguage | undefined }) {
  const fields = useRef<HTMLDivElement>(null);
  const edited = useRef<HTMLTextAreaElement | undefined>(undefined);
  const [source, setSource] = useState<string>();
  const { isBusy, problem, run } = useAction();
  const current = () =>
    edited.current ??
    fields.current!.querySelector<HTMLTextAreaElement>("textarea[required], textarea")!;
  const follow = ({ target }: Event) => {
    edited.current = target as HTMLTextAreaElement;
    if (source !== undefined) setSource(edited.current.value);
  };
  const insert = async (file: File) => {
    const path = apiPath("/api/shop/pictures/{name}", {
      name: await uploadPicture(file, SIDE_MAX),
    });
    const area = current();
    const at = edited.current ? area.selectionEnd : area.value.length;
    area.setRangeText(`\n\n![${words.pictureAlt}](${path})\n\n`, at, at, "end");
    area.dispatchEvent(new Event("input", { bubbles: true }));
  };
  return (
    <>
      <div ref={fields} onFocusIn={follow} onInput={follow} aria-busy={isBusy}>
        <AllLanguages
          name={name}
          label={words.text}
          value={value}
          rows={12}
          maxLength={bounds.MarkdownText.en.max}
          isRequired
        />
      </div>
      <FileField
        accept="image/png,image/jpeg,image/webp"
        label={words.addPicture}
        hint={words.pictureHint}
        onChoose={(file) => void run(() => insert(file))}
      />
      <Failure of={problem} />
      <details
        onToggle={({ currentTarget }) =>
          setSource(currentTarget.open ? current().value : undefined)
        }
      >
        <summary>{words.preview}</summary>
        <div class="stack content-preview">
          {source && <Markdown tokens={lexer(source, CONTENT)} label={words.preview} />}
        </div>
      </details>
    </>
  );
}
