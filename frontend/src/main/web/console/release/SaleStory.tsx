import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import type { Fields } from "../../common/Field";
import { languages } from "../../common/language";
import { call } from "../../common/session";
import { Story } from "../../common/Story";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { PictureField } from "../PictureField";
import { Section } from "../Section";
import { AllLanguages } from "../settings/controls";
import { text } from "../text";
import { textOf } from "../textOf";

const words = text.story;
const LENGTH_MAX = 2000;
/** Link previews need this width, and more would waste bandwidth in a traffic spike. */
const SIDE_MAX = 1200;

/** Reads the fields of `StoryFields`. It returns undefined if all are empty. */
export function storyOf(fields: Fields) {
  const story = { text: textOf(fields, "story"), picture: fields["picture"] };
  return story.text || story.picture ? story : undefined;
}

const StoryFields = ({ saved = {} }: { saved?: Api["SaleStory"] }) => (
  <div class="stack story-fields">
    <AllLanguages
      name="story"
      label={words.text}
      value={saved.text}
      rows={5}
      maxLength={LENGTH_MAX}
    />
    {languages.length > 1 && <p class="soft">{words.textHint}</p>}
    <PictureField
      name="picture"
      label={words.picture}
      hint={text.settings.pictureHints.picture}
      remove={text.settings.removePicture.picture}
      saved={saved.picture}
      sideMax={SIDE_MAX}
    />
  </div>
);

/** The story in the form that plans a sale. */
export const NewStory = ({ isAllocation = false }) => (
  <details>
    <summary>{words.addStory}</summary>
    <div class="stack">
      <p class="soft">{words.shownWhere({ isAllocation })}</p>
      <StoryFields />
    </div>
  </details>
);

/** Shows the story of a sale, which can change at any time. */
export function SaleStory({
  of: id,
  isAllocation = false,
}: {
  of: string;
  isAllocation?: boolean;
}) {
  const path = apiPath("/api/sales/{id}/story", { id });
  const { data, problem, reload } = useLoaded(
    isAllocation ? apiPath("/api/allocations/{id}/story", { id }) : path,
  );
  const save = async (fields: Fields) => {
    await call("PUT", path, { body: storyOf(fields) ?? {} });
    await reload();
  };
  return (
    <Section title={words.title}>
      <Failure of={problem} />
      {data && (
        <div class="stack">
          <Story of={data} />
          <p class="soft">{words.shownWhere({ isAllocation })}</p>
          <Action
            title={data.text || data.picture ? words.change : words.write}
            button={words.save}
            successMessage={text.saved}
            action={save}
            isWide
          >
            <StoryFields key={JSON.stringify(data)} saved={data} />
          </Action>
        </div>
      )}
    </Section>
  );
}
