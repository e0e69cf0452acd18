import type { PathFor } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { call } from "../common/session";
import { clearCache } from "../common/useLoaded";
import { goWithMessage } from "./Outcome";
import { text } from "./text";

type Props = Record<"name" | "detail", string> & {
  path: PathFor<"DELETE">;
  /** The page that is shown afterwards. */
  list: string;
};

/**
 * A button that deletes something that was created by mistake. The API rejects the deletion if
 * other data depends on it.
 */
export const DeleteButton = ({ name, path, detail, list }: Props) => (
  <ConfirmButton
    label={text.undo.delete}
    title={text.undo.title({ name })}
    cancelLabel={text.keep}
    action={async () => {
      await call("DELETE", path);
      clearCache();
      goWithMessage(list, text.undo.done({ name }));
    }}
  >
    <p>{detail}</p>
  </ConfirmButton>
);
