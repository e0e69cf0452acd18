import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { date, dayAndTime } from "../../common/format";
import { call } from "../../common/session";
import { clearCache } from "../../common/useLoaded";
import { Action } from "../Action";
import { CopyField } from "../CopyField";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { staff } from "../staff";
import { text } from "../text";
import { instantOf, thisMinute } from "../timeInput";

const ROLES = ["CELLAR", "SUPPORT", "ACCOUNTING"] as const;

const when = (at: string) => dayAndTime(at, date);

type Key = Api["ApiKey"];

/** A suspended key can still be adopted or revoked. */
const hasExpired = ({ expiresAt, suspended }: Key) =>
  !suspended && !!expiresAt && Date.parse(expiresAt) <= now();

const Adoption = ({
  of: { id, name, suspended },
  onAdopted,
}: {
  of: Key;
  onAdopted: (key: Key) => void;
}) => (
  <div class="notice warning">
    <p>{suspended ? text.apiKeys.suspended : text.apiKeys.orphaned}</p>
    <ConfirmButton
      label={text.apiKeys.adopt}
      title={text.apiKeys.adoptTitle({ name })}
      cancelLabel={text.keep}
      action={() => call("POST", apiPath("/api/keys/{id}/adoption", { id })).then(onAdopted)}
    >
      <p>{suspended ? text.apiKeys.suspended : text.apiKeys.adoptDetail}</p>
    </ConfirmButton>
  </div>
);

export function Keys() {
  const words = text.apiKeys;
  return (
    <Rows
      title={words.title}
      path={apiPath("/api/keys", { size: 100 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.name, cell: ({ name }) => name },
        { title: text.role, cell: ({ roles }) => roles.map((role) => text.roles[role]).join(", ") },
        {
          title: words.created,
          cell: ({ createdAt, createdBy, adoptedBy }) =>
            [date(createdAt), createdBy, adoptedBy && words.adoptedBy({ name: adoptedBy })]
              .filter(Boolean)
              .join(" · "),
        },
        {
          title: words.validUntil,
          cell: (key, update) => (
            <>
              {key.expiresAt ? when(key.expiresAt) : words.noEnd}
              {key.orphanedAt && !key.revokedBy && !hasExpired(key) && (
                <Adoption of={key} onAdopted={update} />
              )}
            </>
          ),
        },
        {
          title: words.lastUsed,
          cell: (key) => (key.lastUsedAt ? when(key.lastUsedAt) : words.unused),
        },
        {
          title: text.action,
          cell: (key, update) =>
            key.revokedBy ? (
              words.revokedBy({ name: key.revokedBy })
            ) : hasExpired(key) ? (
              words.expired
            ) : (
              <ConfirmButton
                label={words.revoke}
                title={words.revokeTitle({ name: key.name })}
                cancelLabel={text.keep}
                action={async () => {
                  await call("DELETE", apiPath("/api/keys/{id}", { id: key.id }));
                  update({ ...key, revokedBy: staff.get()!.name });
                }}
              >
                <p>{words.revokeDetail}</p>
              </ConfirmButton>
            ),
          isAmount: true,
        },
      ]}
      none={words.none}
      isPaged
    />
  );
}

export const CreateKey = ({ onCreated }: { onCreated: (key: Api["CreatedApiKey"]) => void }) => (
  <Action
    isMain
    title={text.apiKeys.create}
    button={text.apiKeys.createNow}
    successMessage={text.apiKeys.done}
    isCumulative
    action={async ({ name, role, until }: Fields<"name" | "role" | "until">) => {
      const roles = ROLES.filter((each) => role.split(" ").includes(each));
      const body = { name, roles, ...(until && { expiresAt: instantOf(until) }) };
      const created = await call("POST", "/api/keys", { body });
      // The list would otherwise begin with its former rows, and keep the new key waiting.
      clearCache();
      onCreated(created);
    }}
  >
    <Field name="name" label={text.name} hint={text.apiKeys.nameHint} maxLength={100} required />
    <fieldset class="stack roles">
      <legend>{text.role}</legend>
      {ROLES.map((role) => (
        <label class="option">
          <input type="radio" name="role" value={role} required />
          <span>
            <strong>{text.roles[role]}</strong> {text.apiKeys.uses[role]} {text.roleRights[role]}
          </span>
        </label>
      ))}
      <label class="option">
        <input type="radio" name="role" value="CELLAR SUPPORT" required />
        <strong>{text.apiKeys.both}</strong>
      </label>
    </fieldset>
    <Field
      name="until"
      type="datetime-local"
      label={text.apiKeys.validUntil}
      hint={text.apiKeys.validUntilHint}
      min={thisMinute()}
    />
  </Action>
);

/** Shows a new key until the page is left. The shop cannot show it again. */
export function CreatedKey({ of }: { of: Api["CreatedApiKey"] }) {
  const { key: label, copy, copied, copyByHand, shownOnce, keyOf } = text.apiKeys;
  return (
    <Section title={keyOf({ name: of.name })}>
      <CopyField
        key={of.id}
        value={of.key}
        words={{ label, copy, copied, copyByHand, hint: shownOnce }}
      />
    </Section>
  );
}
