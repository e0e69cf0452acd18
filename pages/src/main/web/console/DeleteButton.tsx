import { ConfirmButton } from "../common/ConfirmButton";
import { call } from "../common/session";
import { forgetAnswers } from "../common/useLoaded";
import { goWith } from "./Outcome";
import { text } from "./text";

type Props = Record<"name" | "path" | "detail", string> & {
  /** The page that is shown afterwards. */
  list: string;
};

/** Deletes what was made by mistake. The API refuses if something depends on it. */
export const DeleteButton = ({ name, path, detail, list }: Props) => (
  <ConfirmButton
    label={text.undo.delete}
    title={text.undo.title(name)}
    keep={text.keep}
    action={async () => {
      await call("DELETE", path);
      forgetAnswers();
      goWith(list, text.undo.done(name));
    }}
  >
    <p>{detail}</p>
  </ConfirmButton>
);
