import { apiPath } from "../../common/apiPath";
import type { Fields } from "../../common/Field";
import { day, time } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Section } from "../Section";
import { mayCall } from "../staff";
import { text } from "../text";
import { TextArea } from "../../common/TextArea";

const POLL_MILLIS = 15_000;
const words = text.orderNotes;

/** The notes that staff leave for each other on an order. */
export function Notes({ id, isReadOnly }: { id: string; isReadOnly: boolean }) {
  const path = apiPath("/api/orders/{id}/notes", { id });
  const { data: notes, reload } = useLoaded(path, () => POLL_MILLIS);
  const add = (body: Fields<"text">) => call("POST", path, { body }).then(reload);
  return (
    <Section
      title={words.title}
      aside={
        !isReadOnly &&
        mayCall("POST /api/orders/{id}/notes") && (
          <Action title={words.add} button={words.save} isCumulative action={add}>
            <TextArea
              name="text"
              label={words.note}
              hint={text.customerRecord.noteHint}
              maxLength={2000}
              required
            />
          </Action>
        )
      }
    >
      {notes?.map((note) => (
        <p class="customer-note">
          <span class="soft">{`${day(note.at)}, ${time(note.at)}`}</span> <strong>{note.by}</strong>
          {text.colon} {note.text}
        </p>
      ))}
      {notes?.length === 0 && <p class="soft">{words.none}</p>}
    </Section>
  );
}
