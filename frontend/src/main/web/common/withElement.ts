import type { ComponentChildren } from "preact";

/** No text contains this character. */
const MARK = "\0";

/** Formats a message with an element, such as a link, in the place of one of its placeholders. */
export const withElement = (element: ComponentChildren, format: (mark: string) => string) =>
  format(MARK)
    .split(MARK)
    .flatMap((words, index) => (index > 0 ? [element, words] : [words]));
