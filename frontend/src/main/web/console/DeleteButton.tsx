import type { PathFor } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { call } from "../common/session";
import { clearCache } from "../common/useLoaded";
import { goWithMessage, showOutcome } from "./Outcome";
import { text } from "./text";

type Props = Record<"name" | "detail", string> & {
  label?: string;
  title?: string;
  /** The page that is shown afterwards. Without it, the current page stays. */
  list?: string;
} & ({ path: PathFor<"DELETE"> } | { action: () => Promise<unknown> });

/**
 * A button that deletes something after a confirmation, with a `DELETE` request to `path` or with
 * another `action`. The API rejects the deletion if other data depends on it.
 */
export const DeleteButton = ({
  name,
  detail,
  label = text.undo.delete,
  title = text.undo.title({ name }),
  list,
  ...how
}: Props) => (
  <ConfirmButton
    label={label}
    title={title}
    cancelLabel={text.keep}
    action={async () => {
      await ("path" in how ? call("DELETE", how.path) : how.action());
      clearCache();
      const done = text.undo.done({ name });
      if (list) goWithMessage(list, done);
      else showOutcome(done);
    }}
  >
    <p>{detail}</p>
  </ConfirmButton>
);
