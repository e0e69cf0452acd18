import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { dayAndTime } from "../../common/format";
import { numberOf } from "../../common/orderFacts";
import { call } from "../../common/session";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { text } from "../text";

type Statement = Api["WithdrawalStatement"];

const words = text.withdrawalStatements;

/** The statements of the public withdrawal form that started no return by themselves. */
export const WithdrawalStatements = () => (
  <Rows
    title={words.title}
    path={apiPath("/api/withdrawal-statements", { size: 50 })}
    idOf={({ id }) => id}
    columns={[
      {
        title: words.sender,
        cell: ({ name, email }) => (
          <>
            {name}
            <br />
            <a href={`${paths.customers}?${new URLSearchParams({ q: email })}`}>{email}</a>
          </>
        ),
      },
      { title: words.orderNumber, cell: (row) => <NamedOrder of={row} /> },
      { title: words.received, cell: ({ receivedAt }) => dayAndTime(receivedAt) },
      {
        title: text.action,
        cell: (row, update, isOver) =>
          row.status === "OPEN" && !isOver ? <Decision on={row} onDone={update} /> : words.settled,
      },
    ]}
    none={words.none}
  />
);

const NamedOrder = ({ of: { orderId, orderNumber, bulk } }: { of: Statement }) => (
  <>
    <a
      href={
        paths.orders + (orderId ? `/${orderId}` : `?${new URLSearchParams({ q: orderNumber })}`)
      }
    >
      {orderNumber}
    </a>
    <p class="soft">{orderId ? words.matched : words.unmatched}</p>
    {bulk && <p class="soft">{words.bulk}</p>}
  </>
);

type Props = { on: Statement; onDone: (settled: Statement) => unknown };

const Decision = ({ on: { id, orderId, orderNumber }, onDone }: Props) => (
  <div class="row">
    <ConfirmButton
      label={words.accept}
      title={words.accept}
      cancelLabel={text.keep}
      action={async (body: Fields<"orderNumber">) =>
        onDone(
          await call("POST", apiPath("/api/withdrawal-statements/{id}/acceptance", { id }), {
            body,
          }),
        )
      }
    >
      <p>{words.acceptDetail}</p>
      <Field
        name="orderNumber"
        label={words.orderNumber}
        defaultValue={orderId ? numberOf({ id: orderId }) : orderNumber}
        maxLength={60}
        required
      />
    </ConfirmButton>
    <ConfirmButton
      label={words.close}
      title={words.close}
      cancelLabel={text.keep}
      action={async () =>
        onDone(await call("POST", apiPath("/api/withdrawal-statements/{id}/closure", { id })))
      }
    >
      <p>{words.closeDetail}</p>
    </ConfirmButton>
  </div>
);
