import { Fragment, type ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Fields } from "../common/Field";
import { Action } from "./Action";
import { text } from "./text";

type Props = { action: (fields: Fields) => Promise<unknown>; children: ComponentChildren };

/** The main action of a list. Its fields start anew afterwards, even those with their own state. */
export function CreateAction({
  action,
  children,
  ...labels
}: Props & Record<"title" | "button", string>) {
  const [created, setCreated] = useState(0);
  return (
    <Action
      isMain
      {...labels}
      successMessage={text.saved}
      action={async (fields) => {
        await action(fields);
        setCreated(created + 1);
      }}
    >
      <Fragment key={created}>{children}</Fragment>
    </Action>
  );
}

/** Edits a row of a list. Its fields load only when it opens, and start with the saved values. */
export function EditAction({ action, children }: Props) {
  const [opened, setOpened] = useState(0);
  return (
    <Action
      title={text.editRow}
      button={text.save}
      successMessage={text.saved}
      onOpen={() => setOpened(opened + 1)}
      action={action}
    >
      {opened > 0 && <Fragment key={opened}>{children}</Fragment>}
    </Action>
  );
}
