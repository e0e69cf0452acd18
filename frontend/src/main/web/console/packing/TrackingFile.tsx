import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { call } from "../../common/session";
import { Head, Table } from "../Board";
import { FileImport, type ChosenFile } from "../FileImport";
import { CarrierField } from "../order/CarrierField";
import { OrderLink } from "../order/OrdersPage";
import { text } from "../text";

/** Ships the orders of a carrier's file, and names the rows that were left out. */
export function TrackingFile() {
  const [imported, setImported] = useState<Api["ImportedShipments"]>();
  const ship = async ({ query, body, headers }: ChosenFile, inputs: Record<string, string>) => {
    const path = apiPath("/api/shipments/imports", { ...query, carrier: inputs.carrier ?? "" });
    setImported(await call("POST", path, { body, headers }));
  };
  return (
    <>
      <FileImport
        columnsPath={(query) => apiPath("/api/shipments/imports/columns", query)}
        label={text.trackingFile}
        hint={text.trackingFileHint}
        fields={text.trackingFields}
        button={text.shipFile}
        action={ship}
        onChange={() => setImported(undefined)}
      >
        <CarrierField label={text.sentWith} />
      </FileImport>
      {imported && <Result {...imported} />}
    </>
  );
}

function Result({ shipped, rows }: Api["ImportedShipments"]) {
  const unchanged = rows.filter((it) => it.result === "UNCHANGED" && !it.delivery).length;
  const delivered = new Set(
    rows.filter((it) => it.delivery === "DELIVERED").map((it) => it.orderId),
  ).size;
  const left = rows.filter(({ result, delivery }) =>
    delivery ? delivery !== "DELIVERED" : result !== "SHIPPED" && result !== "UNCHANGED",
  );
  return (
    <>
      <p class={`notice ${left.length > 0 ? "warning" : "success"}`} role="alert">
        {text.shipped({ count: shipped })}. {unchanged > 0 && text.rowsKnown({ count: unchanged })}{" "}
        {delivered > 0 && `${text.ordersDelivered({ count: delivered })} `}
        {left.length > 0 && text.rowsSkipped({ count: left.length })}
      </p>
      {left.length > 0 && (
        <Table label={text.rowsSkipped({ count: left.length })}>
          <Head titles={[text.fileRow, text.order, text.why]} />
          <tbody>
            {left.map(({ row, order, orderId, orderStatus, result, delivery }) => (
              <tr>
                <td>{row}</td>
                <td>{orderId ? <OrderLink id={orderId} /> : order}</td>
                <td class="destination">
                  {orderStatus === "CANCELLED"
                    ? text.cancelledMeanwhile
                    : delivery && delivery !== "DELIVERED"
                      ? text.deliveryResults[delivery]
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
