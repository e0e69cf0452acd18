import type { ComponentType } from "preact";
import { messages } from "../messages";
import { useLaterPages } from "./useLaterPages";

type Later = typeof import("./laterPages");

/** Returns a component that downloads the later code when it is first shown, and then shows a part
 * of that code. */
export const laterPart =
  <Props extends object>(partOf: (later: Later) => ComponentType<Props>) =>
  (props: Props) => {
    const later = useLaterPages();
    if (later === "failed")
      return (
        <p class="notice danger" role="alert">
          {messages.wine.notLoaded}
        </p>
      );
    const Part = later && partOf(later);
    return Part ? <Part {...props} /> : <progress aria-label={messages.shelf.title} />;
  };
