import type { Api } from "../common/api";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Field, type Fields } from "../common/Field";

import { call } from "../common/session";
import { Action } from "./Action";
import { Rows } from "./Rows";
import { Since } from "./Since";
import { areasOf, staff } from "./staff";
import { text } from "./text";
import { Board } from "./Board";

const PATH = "/api/staff";
const ROLES = ["CELLAR", "SUPPORT", "ACCOUNTING", "ADMIN"] as const;

/** Lists the staff with their roles, and the history of role changes. */
export function StaffPage() {
  return (
    <Board title={text.areas.staff} action={<Invite />}>
      <Rows
        title={text.staffMembers}

        path={apiPath("/api/staff", { size: 100 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.name, cell: ({ name }) => name },
          { title: text.address, cell: ({ email }) => email },
          {
            title: text.role,
            cell: ({ role, status }) => (
              <>
                {text.roles[role]}{" "}
                {status === "INVITED" && <span class="badge warning">{text.invited}</span>}
              </>
            ),
          },
          {
            title: text.twoFactor.title,
            cell: (colleague, update) => (
              <>
                {colleague.twoFactor ? text.twoFactor.on : text.twoFactor.off}
                {colleague.twoFactor && colleague.id !== staff.get()?.id && (
                  <ConfirmButton
                    label={text.twoFactor.reset}
                    title={text.twoFactor.resetTitle({ email: colleague.email })}
                    cancelLabel={text.keep}
                    action={async () => {
                      await call(
                        "DELETE",
                        apiPath("/api/staff/{id}/two-factor", { id: colleague.id }),
                      );
                      update({ ...colleague, twoFactor: false });
                    }}
                  >
                    <p>{text.twoFactor.resetDetail}</p>
                  </ConfirmButton>
                )}
              </>
            ),
          },
          {
            title: text.action,
            cell: (colleague, update) =>
              colleague.role !== "CUSTOMER" && (
                <ConfirmButton
                  label={text.remove}
                  title={text.removeTitle({ email: colleague.email })}
                  cancelLabel={text.keep}
                  action={async () => {
                    await call("DELETE", apiPath("/api/staff/{id}", { id: colleague.id }));
                    update({ ...colleague, role: "CUSTOMER", status: "ACTIVE" });
                  }}
                >
                  <p>{text.removeDetail}</p>
                </ConfirmButton>
              ),
            isAmount: true,
          },
        ]}
        none={text.noStaffMembers}
      />
      <Rows
        title={text.roleChanges}
        path={apiPath("/api/staff/changes", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.address, cell: ({ email }) => email ?? text.hasLeft },
          { title: text.role, cell: ({ from, to }) => `${text.roles[from]} → ${text.roles[to]}` },
          { title: text.changedBy, cell: (change) => change.changedByEmail ?? text.hasLeft },
          { title: text.since, cell: ({ at }) => <Since at={at} />, isAmount: true },
        ]}
        none={text.noRoleChanges}
        isPaged
      />
    </Board>
  );
}

const Invite = () => (
  <Action
    isMain
    title={text.invite}
    button={text.giveRole}
    successMessage={text.roleGiven}
    isCumulative
    action={({ email, role }: Fields<"email" | "role">) =>
      call("POST", PATH, { body: { email, role: role as Api["Invitation"]["role"] } })
    }
  >
    <Field name="email" type="email" label={text.address} hint={text.inviteHint} required />
    <fieldset class="stack roles">
      <legend>{text.role}</legend>
      {ROLES.map((role) => (
        <label class="option">
          <input type="radio" name="role" value={role} required />
          <span>
            <strong>{text.roles[role]}</strong> {text.roleRights[role]}{" "}
            {role !== "ADMIN" && (
              <span class="soft">
                {text.rolePages({
                  pages: areasOf(role)
                    .map((area) => text.areas[area])
                    .join(", "),
                })}
              </span>
            )}
          </span>
        </label>
      ))}
    </fieldset>
  </Action>
);
