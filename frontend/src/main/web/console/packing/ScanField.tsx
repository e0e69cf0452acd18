import { useEffect, useRef, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { go } from "../../common/router";
import { get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { text } from "../text";
import { orderNumberIn } from "./Barcode";
import { benchOf } from "./orders";

type Props = {
  label: string;
  /** Takes the focus, so that a scanner needs no click. */
  isFocused?: boolean;
  /**
   * Called with each code before the field treats it as the code of a packing slip. It returns the
   * reason if it rejects the code, true if it has used it, and undefined otherwise.
   */
  onCode?: (code: string) => string | true | undefined;
};

/**
 * A field for a barcode scanner, in which staff can also type. The code of a packing slip opens its
 * order.
 */
export function ScanField({ label, isFocused, onCode }: Props) {
  const form = useRef<HTMLFormElement>(null);
  const [rejection, setRejection] = useState("");
  const { problem, run } = useAction();
  useEffect(() => {
    // The delay lets the page focus its heading first, which would otherwise take the focus away.
    const timer = setTimeout(() => isFocused && form.current!.querySelector("input")!.focus());
    return () => clearTimeout(timer);
  }, [isFocused]);

  const openOrder = async (code: string) => {
    const number = orderNumberIn(code);
    const found = number && (await get(apiPath("/api/orders", { scope: "all", q: number })));
    const orders = found ? found.content.filter(({ id }) => id.endsWith(number)) : [];
    const order = orders.find(({ status }) => status === "PREPARING") ?? orders.at(-1);
    if (order) go(benchOf(order));
    else setRejection(onCode ? text.notOfThisOrder({ code }) : text.noOrderUnder({ code }));
  };
  const submit = (event: SubmitEvent) => {
    const code = fieldsOf(event)["code"]!.trim();
    form.current!.reset();
    if (!code) return;
    const used = onCode?.(code);
    setRejection(typeof used === "string" ? used : "");
    if (!used) void run(() => openOrder(code));
  };
  return (
    <form class="stack" ref={form} onSubmit={submit}>
      <Field name="code" label={label} autoComplete="off" enterKeyHint="go" />
      {rejection && (
        <p class="notice danger" role="alert">
          {rejection}
        </p>
      )}
      <Failure of={problem} />
    </form>
  );
}
