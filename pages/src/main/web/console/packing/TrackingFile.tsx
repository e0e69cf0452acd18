import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { Table } from "../Board";
import { CarrierField } from "../order/CarrierField";
import { OrderLink } from "../order/OrdersPage";
import { text } from "../text";

const FILE = { "Content-Type": "application/octet-stream" };

/** Ships the orders of a carrier's file, and names the rows that were left out. */
export function TrackingFile() {
  const [imported, setImported] = useState<Api["ImportedShipments"]>();
  const { isBusy, problem, run } = useAction();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const fields = new FormData(form);
    const query = new URLSearchParams({ carrier: fields.get("carrier") as string });
    const options = { body: fields.get("file"), headers: FILE };
    setImported(undefined);
    void run(async () => {
      setImported(await call("POST", `/api/shipments/imports?${query}`, options));
      form.reset();
    });
  };
  return (
    <>
      <form class="stack" onSubmit={submit}>
        <Field
          type="file"
          name="file"
          label={text.trackingFile}
          hint={text.trackingFileHint}
          accept=".xlsx,.xls,.csv,.txt"
          required
        />
        <CarrierField label={text.sentWith} />
        <div class="row">
          <button class="button" aria-disabled={isBusy}>
            {text.shipFile}
          </button>
        </div>
      </form>
      {problem && [400, 413].includes(problem.status) ? (
        <p class="notice danger" role="alert">
          {text.unreadableTrackingFile}
        </p>
      ) : (
        <Failure of={problem} />
      )}
      {imported && <Result {...imported} />}
    </>
  );
}

function Result({ shipped, rows }: Api["ImportedShipments"]) {
  const unchanged = rows.filter(({ result }) => result === "UNCHANGED").length;
  const left = rows.filter(({ result }) => result !== "SHIPPED" && result !== "UNCHANGED");
  return (
    <>
      <p class={`notice ${left.length > 0 ? "warning" : "success"}`} role="alert">
        {text.shipped(shipped)}. {unchanged > 0 && text.rowsKnown(unchanged)}{" "}
        {left.length > 0 && text.rowsLeftOut(left.length)}
      </p>
      {left.length > 0 && (
        <Table label={text.rowsLeftOut(left.length)}>
          <thead>
            <tr>
              {[text.fileRow, text.order, text.why].map((title) => (
                <th scope="col">{title}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {left.map(({ row, order, orderId, orderStatus, result }) => (
              <tr>
                <td>{row}</td>
                <td>{orderId ? <OrderLink id={orderId} /> : order}</td>
                <td class="destination">
                  {orderStatus === "CANCELLED"
                    ? text.cancelledMeanwhile
                    : text.parcelResults[result]}
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
    </>
  );
}
