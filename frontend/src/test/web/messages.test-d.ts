/** `tsc` fails if one of the wrong uses of a message compiles. */
import { messages } from "../../main/web/messages";

messages.bottles({ count: 2 });

// @ts-expect-error: there is no such key
messages.botles({ count: 2 });

// @ts-expect-error: a placeholder has no value
messages.units({ count: 2 });

// @ts-expect-error: a plural needs a number
messages.bottles({ count: "two" });

// @ts-expect-error: a count must not hide in a plain placeholder
messages.photoOf({ wine: 2 });
